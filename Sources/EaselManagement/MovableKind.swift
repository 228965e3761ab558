import EaselKube
import EaselModel

/// A kind whose objects a move takes along. The definitions of Cluster API and its providers carry a label of clusterctl.
struct MovableKind: Sendable {
  /// In the version that is stored: a conversion could lose fields.
  var kind: KubeKind
  var isNamespaced = true
  /// Whether the status has its own path, so that nobody can set it while creating an object.
  var hasStatus = false
  /// Whether all objects of a namespace are copied, even those to which no cluster refers.
  var isAlwaysCopied = false
  /// The versions in which it can be read and written.
  var served: Set<String> = []
  /// The provider that defines it, such as `infrastructure-aws`.
  var provider: String?

  func serves(_ kind: KubeKind) -> Bool { kind.name == self.kind.name && served.contains(kind.apiVersion) }

  var isCluster: Bool { kind.name == "Cluster" && kind.apiVersion.hasPrefix("cluster.x-k8s.io/") }

  /// A kind of Kubernetes itself.
  init(_ kind: KubeKind) {
    self.kind = kind
    served = [kind.apiVersion]
  }

  /// - Returns: nil for the inventory of clusterctl, which describes a management cluster and stays there.
  init?(_ definition: KubeObject) {
    let spec = definition.spec
    guard let group = spec.group.string, group != "clusterctl.cluster.x-k8s.io", let name = spec.names.kind.string,
      let stored = spec.versions.array?.first(where: { $0.storage == true }), let version = stored.name.string
    else { return nil }
    kind = KubeKind("\(group)/\(version)", name)
    isNamespaced = spec.scope == "Namespaced"
    provider = definition.provider
    hasStatus = stored.subresources.status != .null
    isAlwaysCopied = isNamespaced && definition.metadata.labels[MoveLabel.move] != .null
    served = Set(
      (spec.versions.array ?? []).filter { $0.served == true }.compactMap { $0.name.string.map { "\(group)/\($0)" } })
  }
}

/// Labels and annotations that Cluster API defines for moves.
enum MoveLabel {
  /// On a definition or an object: it is copied even if no cluster refers to it, unless it is a credential.
  static let move = "clusterctl.cluster.x-k8s.io/move"
  /// Its controller is not yet ready for a move.
  static let blocked = "clusterctl.cluster.x-k8s.io/block-move"
  /// It is deleted because it has moved: webhooks permit that, and address pools keep its addresses.
  static let deleted = "clusterctl.cluster.x-k8s.io/delete-for-move"
  static let cluster = "cluster.x-k8s.io/cluster-name"
  /// Easel's own: it means nothing, but its change makes a controller reconcile the object.
  static let wake = "easel.dev/wake"
  /// One object alone is paused, by its user.
  static let paused = "cluster.x-k8s.io/paused"
}
