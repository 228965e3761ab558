/// Everything in a cluster's definition that is configured on its nodes and can be changed later.
package struct NodeSettings: Codable, Sendable, Hashable {
  /// What is applied separately. The raw values are stored in `status.settings` of machines.
  package enum Part: String, Codable, Sendable, Hashable, CaseIterable {
    case containerd, logins, images, kubelet, dns, certificate, apiServer, virtualIP, scheduling
    case files, controllerManager, scheduler, etcd, kubeProxy
    /// The API server can read encrypted Secrets, and it writes them.
    case encryptionKey, encryption
    /// The modes and owners of a hardened cluster's files.
    case permissions

    package func applies(to role: Machine.Role) -> Bool {
      role == .controlPlane || [.containerd, .logins, .images, .kubelet, .dns, .files, .permissions].contains(self)
    }
  }

  package static let kubeVIPImage = "ghcr.io/kube-vip/kube-vip:v1.0.3"

  package var values = Cluster.Settings()
  package var schedulable = false
  package var virtualIP: String?

  package init() {}

  package init(_ spec: Cluster.Spec) {
    (values, virtualIP) = (spec.settings, spec.controlPlane.virtualIP)
    schedulable = spec.controlPlane.schedulable == true
  }

  /// The full names of the images that a node gets from the content beside those of Kubernetes, sorted.
  package func images(for role: Machine.Role = .controlPlane) -> [String] {
    let own = virtualIP != nil && role == .controlPlane ? [Self.kubeVIPImage] : []
    return Set(values.images.compactMap { try? ImageReference($0).description } + own).sorted()
  }

  /// The names in the API servers' certificate beside kubeadm's own.
  package var certificateNames: [String] { values.apiServer.certSANs + [virtualIP].compactMap(\.self) }

  /// A digest of each part that differs from the default, by the part's name; nil if none does.
  package func digests(for role: Machine.Role) -> [String: String]? {
    let standard = NodeSettings()
    guard self != standard else { return nil }
    var digests: [String: String] = [:]
    for part in Part.allCases where part.applies(to: role) {
      let value = value(of: part, for: role)
      guard value != standard.value(of: part, for: role) else { continue }
      digests[part.rawValue] = Self.digest(value.text)
    }
    return digests.isEmpty ? nil : digests
  }

  /// FNV-1a.
  static func digest(_ text: String) -> String {
    String(text.utf8.reduce(UInt64(0xcbf2_9ce4_8422_2325)) { ($0 ^ UInt64($1)) &* 0x100_0000_01b3 }, radix: 16)
  }

  /// The parts that a node with the given digests lacks.
  package func parts(differingFrom applied: [String: String]?, for role: Machine.Role) -> [Part] {
    let desired = digests(for: role)
    return desired == applied ? [] : Part.allCases.filter { desired?[$0.rawValue] != applied?[$0.rawValue] }
  }

  /// Stored digests depend on it: after a change here, nodes get that part again.
  private func value(of part: Part, for role: Machine.Role) -> JSON {
    func list(_ texts: [String]) -> JSON { .array(texts.map(JSON.string)) }
    func flags(_ flags: [String: String]) -> JSON { .object(flags.mapValues(JSON.string)) }
    switch part {
    case .containerd:
      let registries = values.registries.map { list([$0.host, $0.ca, "\($0.plainHTTP)"] + $0.mirrors) }
      let proxy = list([values.proxy.http, values.proxy.https] + values.proxy.noProxy)
      return [.array(registries), proxy, .object(values.containerd.config)]
    case .logins: return list(values.logins.map { "\($0.host) \($0.loginRevision)" })
    case .images: return list(images(for: role))
    case .kubelet:
      let named = files(for: role).filter { values.kubelet.extraArgs.values.contains($0.path) }.map {
        JSON.string($0.content)
      }
      return .array([.object(kubeletConfig), flags(values.kubelet.extraArgs)] + named)
    case .dns: return list(values.dns.upstreams)
    case .certificate: return list(certificateNames)
    case .apiServer, .controllerManager, .scheduler, .etcd:
      let component = component(part)
      let volumes = component.extraVolumes.map {
        list([$0.name, $0.hostPath, $0.mountPath, "\($0.readOnly)"] + [$0.pathType].compactMap(\.self))
      }
      return [flags(component.extraArgs), .array(volumes)]
    case .encryptionKey, .encryption: return .bool(encryptsSecrets)
    case .permissions: return .bool(values.hardened)
    case .kubeProxy: return .object(values.kubeProxy.config)
    case .files: return .array(files(for: role).map { list([$0.path, $0.content, "\($0.permissions ?? 0)"]) })
    case .virtualIP: return .string(virtualIP ?? "")
    case .scheduling: return .bool(schedulable)
    }
  }
}

extension Machine {
  /// The parts of the settings that a member has not been given.
  package func missingParts(of settings: NodeSettings) -> [NodeSettings.Part] {
    guard status.joinedAt != nil, status.phase != .deleting else { return [] }
    return settings.parts(differingFrom: status.settings, for: spec.role)
  }
}

extension SiteSnapshot {
  /// The members that lack some of their cluster's settings, for example after a skip.
  package func lackingSettings(_ cluster: Cluster) -> [Machine] {
    // Cluster API gives its machines their settings, which are not recorded.
    guard cluster.spec.has(.hosts) else { return [] }
    let settings = NodeSettings(cluster.spec)
    return machines.filter { $0.spec.cluster.uid == cluster.uid && !$0.missingParts(of: settings).isEmpty }
  }
}

extension Cluster.Spec {
  /// Takes everything that `NodeSettings` covers from another spec.
  package mutating func takeNodeSettings(of other: Cluster.Spec) {
    settings = other.settings
    controlPlane.schedulable = other.controlPlane.schedulable
    controlPlane.virtualIP = other.controlPlane.virtualIP
  }
}
