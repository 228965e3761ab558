extension ClusterObservation {
  /// Something that differs from what Easel made, or that was observed not to work.
  package struct Defect: Codable, Sendable, Hashable {
    package enum Kind: String, Codable, Sendable, Hashable, CaseIterable {
      /// A file or image of a host, or an object of the cluster.
      case missing = "Missing"
      case changed = "Changed"
      /// A missing file that cannot be restored.
      case lost = "Lost"
      case etcdDataMissing = "EtcdDataMissing"
      /// A kernel parameter, a packet filter rule, or the unit that keeps them.
      case networkSetting = "NetworkSetting"
      /// A network setting that the host has restored recently.
      case restored = "Restored"
      /// A label or taint that a node lacks.
      case nodeMark = "NodeMark"
      /// A second manifest of one of kubeadm's static pods.
      case duplicateManifest = "DuplicateManifest"
      /// The manifest of a static pod that Easel did not write.
      case foreignManifest = "ForeignManifest"
      /// A file whose keys are not the same on all control planes.
      case keysDiffer = "KeysDiffer"
      /// A file or a name that a service would fail with at its next start.
      case unusable = "Unusable"
      case readOnly = "ReadOnly"
      case addressesExhausted = "AddressesExhausted"
      case componentDown = "ComponentDown"
      case leaseStalled = "LeaseStalled"
      case writeRefused = "WriteRefused"
      case sandboxFails = "SandboxFails"
      /// A webhook without a server, whose failure refuses requests.
      case deadWebhook = "DeadWebhook"
      /// The same with `failurePolicy: Ignore`, or an APIService that is not available.
      case deadExtension = "DeadExtension"
      /// All pods of a Deployment run on this node, although another one could run some.
      case onOneNode = "OnOneNode"
      /// A component whose kubeconfig was written after it had started. It reads that file only once.
      case oldCertificate = "OldCertificate"
      /// The server in a kubeconfig of an adopted cluster's node, to which that node cannot connect.
      case deadEndpoint = "DeadEndpoint"

      /// Whether it is a difference from a baseline or from the definition, which a repair undoes.
      package var isDrift: Bool { [.missing, .changed, .duplicateManifest, .networkSetting, .nodeMark].contains(self) }

      /// Whether the cluster, or a node, cannot start new pods.
      package var stopsPods: Bool {
        [.readOnly, .addressesExhausted, .leaseStalled, .writeRefused, .sandboxFails].contains(self)
      }
    }

    package var kind: Kind
    /// Nil for the cluster as a whole.
    package var node: String?
    /// A path, or a kind and a name: `DaemonSet kube-system/kube-proxy`.
    package var subject: String
    package var detail: String?
    /// Identifies the present state of a file or an object. Nil if it is missing, and from agents before 1.0.0.
    package var digest: String?
    /// What someone has written: removed lines begin with `-`, added ones with `+`. A missing item has it if it was edited before.
    package var difference: [String]?
    package var mismatch: Mismatch?
    /// The file that has taken the place of a missing one.
    package var successor: String?
    /// True for a changed file that is empty or malformed.
    package var isDamaged: Bool?

    package init(_ kind: Kind, _ subject: String, on node: String? = nil, detail: String? = nil) {
      (self.kind, self.subject, self.node, self.detail) = (kind, subject, node, detail)
    }

    /// One line, without the node.
    package var text: String {
      let words =
        switch kind {
        case .missing, .etcdDataMissing, .nodeMark: "\(subject) is missing"
        case .changed: "\(subject) was changed"
        case .lost: "\(subject) is missing, and cannot be restored"
        case .networkSetting: "\(subject) is not in effect"
        case .restored: "\(subject) was lost, and has been restored"
        case .duplicateManifest: "\(subject) is a second manifest of a static pod"
        case .foreignManifest: "\(subject) is a static pod that Easel did not write"
        case .keysDiffer: "the control planes have different keys in \(subject)"
        case .unusable: "a restart would fail with \(subject)"
        case .readOnly: "\(subject) is on a read-only file system"
        case .addressesExhausted: "no pod address is free in \(subject)"
        case .componentDown: "\(subject) does not run"
        case .leaseStalled: "no \(subject) renews its lease"
        case .writeRefused: "the API server cannot create a \(subject)"
        case .sandboxFails: "pod \(subject) gets no sandbox"
        case .deadWebhook, .deadExtension: "\(subject) has no server"
        case .oldCertificate: "\(subject) has not been restarted since its certificate was renewed"
        case .deadEndpoint: "the endpoint \(subject) does not respond"
        case .onOneNode: "all pods of \(subject) run on one node"
        }
      return words + ((mismatch?.message ?? detail).map { ": \($0)" } ?? "")
    }

    /// Short enough for a row of the overview: of a path, only the file's name.
    package var shortSubject: String {
      if subject.contains(".wants/") { return "the boot link of \(subject.split(separator: "/").last ?? "")" }
      if subject.hasPrefix("packet filter rule") { return "a packet filter rule" }
      return subject.hasPrefix("/") ? String(subject.split(separator: "/").last ?? "") : subject
    }

    /// What `--item` takes: `n1:/etc/containerd/config.toml`, or `ConfigMap/kube-system/coredns`.
    package var item: String {
      if let node { return "\(node):\(subject)" }
      return subject.first?.isUppercase == true ? subject.replacing(" ", with: "/") : subject
    }

    /// The same with the node.
    package var sentence: String { (node.map { "\($0): " } ?? "") + text }
  }

  /// What a service may still run with, but would not start with.
  package var obstaclesToRestart: [Defect] { defects?.filter { $0.kind == .unusable || $0.isDamaged == true } ?? [] }

  package func defects(_ kinds: Defect.Kind...) -> [Defect] { defects?.filter { kinds.contains($0.kind) } ?? [] }
}
