import EaselKube
import EaselModel

/// What a cluster consists of in its management cluster.
struct ClusterObjects: Sendable {
  /// What belongs to this cluster alone, by depth of ownership: first the Cluster, then what it owns, then what that owns.
  let waves: [[KubeObject]]
  /// What it uses together with others, such as a ClusterClass or an identity; owners first.
  let shared: [[KubeObject]]

  var cluster: KubeObject { waves[0][0] }
  var own: [KubeObject] { waves.flatMap { $0 } }
  var uids: Set<String> { Set(own.map(\.uid)) }

  /// - Parameters:
  ///   - objects: all of its namespace, and what has none.
  ///   - alwaysCopied: kinds of which all objects are copied.
  /// - Returns: nil when there is no such cluster.
  init?(of name: String, in objects: [KubeObject], alwaysCopied: Set<KubeKind> = []) {
    guard let cluster = objects.first(where: { $0.isCluster && $0.name == name }) else { return nil }
    var own: [String: KubeObject] = [cluster.uid: cluster]
    Self.grow(&own, from: objects) { object, own in
      guard !object.isCluster, object.namespace == cluster.namespace else { return false }
      if let named = object.clusterName { return named == name }
      return !object.owners.isEmpty && object.owners.allSatisfy { own[$0.uid.string ?? ""] != nil }
    }
    var shared: [String: KubeObject] = [:]
    var references = ObjectReferences(namespace: cluster.namespace)
    for object in own.values { references.add(from: object) }
    // Only the owners of its own objects: those of a shared object can belong to other clusters.
    let owners = Set(own.values.flatMap(\.owners).compactMap(\.uid.string))
    Self.grow(&shared, from: objects) { object, shared in
      guard own[object.uid] == nil, !object.isCluster, object.clusterName == nil else { return false }
      let isLabelled = alwaysCopied.contains(object.kind) || object.metadata.labels[MoveLabel.move] != .null
      let isUsed =
        references.contains(object) || owners.contains(object.uid)
        || (isLabelled && (!object.isCredential || references.containsName(of: object)))
        || object.owners.contains { own[$0.uid.string ?? ""] != nil || shared[$0.uid.string ?? ""] != nil }
      if isUsed { references.add(from: object) }
      return isUsed
    }
    own[cluster.uid] = nil
    waves = [[cluster]] + Self.waves(own)
    self.shared = Self.waves(shared)
  }

  /// Adds objects until no other one belongs to them.
  private static func grow(
    _ found: inout [String: KubeObject], from objects: [KubeObject],
    _ belongs: (KubeObject, [String: KubeObject]) -> Bool
  ) {
    var count = -1
    while count != found.count {
      count = found.count
      for object in objects where found[object.uid] == nil && belongs(object, found) { found[object.uid] = object }
    }
  }

  /// Owners before what they own.
  private static func waves(_ objects: [String: KubeObject]) -> [[KubeObject]] {
    var (left, waves) = (objects, [[KubeObject]]())
    while !left.isEmpty {
      let free = left.values.filter { object in object.owners.allSatisfy { left[$0.uid.string ?? ""] == nil } }
      // Owners in a circle exist only by mistake.
      let wave = (free.isEmpty ? Array(left.values) : free).sorted { $0.description < $1.description }
      for object in wave { left[object.uid] = nil }
      waves.append(wave)
    }
    return waves
  }
}

extension KubeObject {
  var isCluster: Bool { MovableKind(kind).isCluster }
  var owners: [JSON] { json.metadata.ownerReferences.array ?? [] }
  var reference: String { "\(kind.name) \(name)" }
  var isCredential: Bool { kind == .secret || kind.name.hasSuffix("Identity") }

  /// The cluster that it says it belongs to. Certificates that users supply are found by their names.
  var clusterName: String? {
    if let name = json.metadata.labels[MoveLabel.cluster].string ?? json.spec.clusterName.string { return name }
    guard json.type == "cluster.x-k8s.io/secret" else { return nil }
    let suffix = ["-ca", "-etcd", "-proxy", "-sa", "-kubeconfig", "-apiserver-etcd-client"].first(where: name.hasSuffix)
    return suffix.map { String(name.dropLast($0.count)) }
  }
}
