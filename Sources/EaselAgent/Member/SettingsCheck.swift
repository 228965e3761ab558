import CTLS
import EaselModel
import EaselYAML

/// Tests that kubeadm would write the definition's settings. It takes them from its ConfigMap and then applies the patches, and
/// people can change both.
enum SettingsCheck {
  enum Setting: Equatable {
    case flag(String, value: String, pod: String)
    case volume(String)
    case name(String)

    /// Without a flag's value, which can be secret.
    var words: String {
      switch self {
      case .flag(let name, _, let pod): "--\(name) of \(pod)"
      case .volume(let path): "the volume \(path)"
      case .name(let name): "the name \(name)"
      }
    }
  }

  /// The settings that this control plane has, and that the ConfigMap lacks.
  ///
  /// - Parameter text: a ClusterConfiguration with the definition's settings.
  static func unstored(_ text: String) async throws -> [String] {
    let layout = try ControlPlaneLayout.required()
    guard let wanted = JSON(yaml: Array(text.utf8)), let stored = try await storedConfiguration(layout) else {
      throw APIError("the ConfigMap is missing or damaged")
    }
    let certificate = layout.server.hostPath(of: "tls-cert-file").flatMap(Files.text) ?? ""
    return settings(of: ClusterConfiguration(wanted), missingFrom: ClusterConfiguration(stored)) { setting in
      switch setting {
      case .flag(let name, let value, let pod): PodManifest(pod: pod)?.value(of: name) == value
      case .volume(let path): layout.server.hostPaths.values.contains(path)
      case .name(let name): ctls_has_name(certificate, name)
      }
    }
  }

  /// While this host's API server is down, kubeadm still reads it through the endpoint.
  private static func storedConfiguration(_ layout: ControlPlaneLayout) async throws -> JSON? {
    func read(_ api: APIClient) throws -> JSON? {
      try ClusterDiscovery.configuration(api)
    }
    do { return try read(layout.api()) } catch {
      guard let kubeconfig = Kubeconfig(at: APIClient.adminConfig) else { throw error }
      return try await read(kubeconfig.client())
    }
  }

  /// - Parameter path: of the documents from which kubeadm is about to write the component's manifest.
  static func requireUnpatched(_ component: String, in path: String, node: String) async throws {
    let patches = KeptPatches.installed
    guard !patches.isEmpty, let configuration = KeptPatches.documents(in: try Files.read(path)).first else { return }
    let manifests = try await KeptPatches.render(configuration, with: patches, node: node, .required())
    let overridden = flags(of: ClusterConfiguration(configuration), overriddenIn: manifests) {
      $0.rawValue == component
    }
    guard overridden.isEmpty else { throw APIError(overridden.joined(separator: ", ")) }
  }

  /// - Parameter isInEffect: a cluster of an earlier release can lack settings that this one derives from its definition.
  static func settings(
    of wanted: ClusterConfiguration, missingFrom stored: ClusterConfiguration, where isInEffect: (Setting) -> Bool
  ) -> [String] {
    var missing: [Setting] = []
    for (pod, part) in KeptPatches.pods {
      let present = stored.flags(of: part)
      for flag in wanted.flags(of: part) where present.last(where: { $0.name == flag.name })?.value != flag.value {
        missing.append(.flag(flag.name, value: flag.value, pod: pod))
      }
    }
    let (own, other) = (wanted.settings.apiServer, stored.settings.apiServer)
    missing += Set(own.extraVolumes.map(\.hostPath)).subtracting(other.extraVolumes.map(\.hostPath)).map(Setting.volume)
    missing += Set(own.certSANs).subtracting(other.certSANs).map(Setting.name)
    return missing.filter(isInEffect).map(\.words).sorted()
  }

  /// The last value on a command line counts.
  static func flags(
    of configuration: ClusterConfiguration, overriddenIn manifests: [JSON],
    among isChosen: (NodeSettings.Part) -> Bool = { _ in true }
  ) -> [String] {
    KeptPatches.pods.filter { isChosen($0.part) }.flatMap { name, part -> [String] in
      guard let container = manifests.first(where: { $0.metadata.name.string == name })?.spec.containers.array?.first
      else { return [] }
      let actual = ManifestDifference.flags(of: container)
      let overridden = configuration.settings[flagsOf: part].filter { actual[$0]?.last != $1 }
      return overridden.map { Setting.flag($0, value: $1, pod: name).words }.sorted()
    }
  }
}
