/// kubeadm's ClusterConfiguration of an adopted cluster, in any of its formats.
///
/// The definition takes over the flags, the API server's volumes and the names of its certificate, as far as it can express them.
/// Everything else stays in the configuration, and survives when the definition's values are written back.
package struct ClusterConfiguration: Sendable {
  package typealias Flag = (name: String, value: String)

  package static let components: [NodeSettings.Part] = [.apiServer, .controllerManager, .scheduler, .etcd]

  package private(set) var json: JSON

  package init(_ json: JSON) { self.json = json }

  private var hasListsOfFlags: Bool {
    !["v1beta2", "v1beta3"].contains { json.apiVersion.string?.hasSuffix($0) == true }
  }

  private subscript(part: NodeSettings.Part) -> JSON {
    get { part == .etcd ? json.etcd.local : json[part.rawValue] }
    set { if part == .etcd { json.etcd.local = newValue } else { json[part.rawValue] = newValue } }
  }

  package func flags(of part: NodeSettings.Part) -> [Flag] {
    let flags = self[part].extraArgs
    if let list = flags.array { return list.map { ($0["name"].string ?? "", $0["value"].string ?? "") } }
    return (flags.object ?? [:]).map { ($0, $1.string ?? $1.text) }.sorted { $0.name < $1.name }
  }

  /// Whether a definition can have this flag. It would escape a `$`, which the kubelet expands.
  package static func isSetting(_ flag: Flag, of part: NodeSettings.Part) -> Bool {
    var settings = NodeSettings()
    settings.values[flagsOf: part] = [flag.name: flag.value]
    return !flag.value.contains("$") && SettingsValidation.check(settings).isEmpty
  }

  private func splitFlags(of part: NodeSettings.Part) -> (settings: [Flag], others: [Flag]) {
    let all = flags(of: part)
    func isSetting(_ flag: Flag) -> Bool {
      Self.isSetting(flag, of: part) && all.count { $0.name == flag.name } == 1
    }
    return (all.filter(isSetting), all.filter { !isSetting($0) })
  }

  /// What the definition takes over.
  package var settings: Cluster.Settings {
    var settings = Cluster.Settings()
    for part in Self.components {
      for flag in splitFlags(of: part).settings { settings[flagsOf: part][flag.name] = flag.value }
    }
    settings.apiServer.certSANs = (json.apiServer.certSANs.array ?? []).compactMap(\.string)
    settings.apiServer.extraVolumes = (json.apiServer.extraVolumes.array ?? []).map { entry in
      var volume = Cluster.Settings.Volume(
        name: entry["name"].string ?? "", hostPath: entry.hostPath.string ?? "",
        mountPath: entry.mountPath.string ?? "")
      volume.readOnly = entry.readOnly == true
      volume.pathType = entry.pathType.string
      return volume
    }
    return settings
  }

  /// The same with the definition's values of some components.
  ///
  /// - Parameter own: Easel's rendering of the definition. The result has its format, and its version if it names one.
  package func updating(_ parts: [NodeSettings.Part], from own: ClusterConfiguration) -> ClusterConfiguration {
    var result = self
    for key in ["apiVersion", "kubernetesVersion"] where own.json[key] != .null { result.json[key] = own.json[key] }
    for part in Self.components {
      var flags = self.flags(of: part)
      if parts.contains(part) {
        let given = own.flags(of: part)
        flags = splitFlags(of: part).others.filter { flag in !given.contains { $0.name == flag.name } } + given
      }
      if !flags.isEmpty || self[part].extraArgs != .null { result[part].extraArgs = result.format(flags) }
    }
    if parts.contains(.apiServer) {
      for key in ["certSANs", "extraVolumes"] { result.json.apiServer[key] = own.json.apiServer[key] }
    }
    // The later formats do not have these.
    if result.hasListsOfFlags, result.json.apiServer != .null { result.json.apiServer.timeoutForControlPlane = .null }
    if result.json.apiVersion != json.apiVersion, result.json.dns != .null { result.json.dns.type = .null }
    return result
  }

  private func format(_ flags: [Flag]) -> JSON {
    if flags.isEmpty { return .null }
    if hasListsOfFlags { return .array(flags.map { ["name": .string($0.name), "value": .string($0.value)] }) }
    return .object(Dictionary(flags.map { ($0.name, .string($0.value)) }) { _, last in last })
  }
}

extension Cluster.Settings {
  /// The flags of a static pod, or of the kubelet.
  package subscript(flagsOf part: NodeSettings.Part) -> [String: String] {
    get {
      switch part {
      case .apiServer: apiServer.extraArgs
      case .controllerManager: controllerManager.extraArgs
      case .scheduler: scheduler.extraArgs
      case .etcd: etcd.extraArgs
      default: kubelet.extraArgs
      }
    }
    set {
      switch part {
      case .apiServer: apiServer.extraArgs = newValue
      case .controllerManager: controllerManager.extraArgs = newValue
      case .scheduler: scheduler.extraArgs = newValue
      case .etcd: etcd.extraArgs = newValue
      default: kubelet.extraArgs = newValue
      }
    }
  }
}
