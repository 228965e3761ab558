import EaselHostPlan
import EaselModel
import FoundationEssentials
import Glibc

/// The objects of kubeadm and of the cluster's agent, as Easel has written them or a person has accepted them.
///
/// The API server records who wrote each object, so kubeadm's need no list of names. The copies are in a Secret of the cluster: they follow
/// a restore of etcd, and every control plane has the same.
struct ObjectBaseline {
  private static let namespace = "/api/v1/namespaces/easel-system"
  private static let secret = "\(namespace)/secrets/easel-baseline"
  private static let definition = "\(namespace)/configmaps/easel-cluster"
  private static let system = "/namespaces/kube-system"
  private static let rbac = "/apis/rbac.authorization.k8s.io/v1"
  private static let serviceAccounts = "/api/v1\(system)/serviceaccounts"
  /// In the order in which they are restored.
  private static let collections =
    [serviceAccounts, "\(rbac)/clusterroles", "\(rbac)/clusterrolebindings"]
    + [system, "/namespaces/kube-public"].flatMap {
      ["\(rbac)\($0)/roles", "\(rbac)\($0)/rolebindings", "/api/v1\($0)/configmaps"]
    }
    + ["/api/v1\(system)/services", "/apis/apps/v1\(system)/daemonsets", "/apis/apps/v1\(system)/deployments"]
  /// Not the EaselCluster: an older copy would count as a request to change the cluster.
  private static let own =
    [definition]
    + [
      "\(namespace)/serviceaccounts", "\(rbac)/clusterroles", "\(rbac)/clusterrolebindings",
      "/apis/apps/v1/namespaces/easel-system/deployments",
    ]
    .map { "\($0)/easel-agent" }
  private static let allCollections = collections + own.map(Files.parent).filter { !collections.contains($0) }

  private let api: APIClient
  private let stored: JSON?
  /// By path.
  private let objects: [String: JSON]

  init(_ api: APIClient) throws {
    self.api = api
    stored = try api.get(Self.secret)
    let bytes = Data(base64Encoded: stored?.data.objects.string ?? "").map(Array.init) ?? []
    objects = ((try? JSON(parsing: bytes))?.object ?? [:]).filter { path, _ in
      Self.allCollections.contains(Files.parent(of: path)) && path.utf8.allSatisfy { $0 > 32 }
    }
  }

  var hasDNS: Bool { objects["/api/v1\(Self.system)/services/kube-dns"] != nil }

  func defects() throws -> [Defect] {
    // From the API server's cache, which spares etcd.
    var found = try comparisons(query: "?resourceVersion=0").compactMap(\.comparison.defect)
    if objects[Self.definition] == nil, try api.get(Self.definition) == nil {
      found.append(Defect(.missing, "ConfigMap easel-system/easel-cluster"))
    }
    return found
  }

  /// Records what Easel has written. Only the first baseline takes the objects of any kubeadm.
  func record() throws {
    var next = objects
    for (path, comparison) in try comparisons() { next[path] = comparison.expected }
    var paths = Self.own
    let managers = [MemberDeclaration.fieldManager] + (stored == nil ? ["kubeadm"] : [])
    for collection in Self.collections.dropFirst() {
      for item in try api.list(collection, isMetadata: true)
      where item.metadata.managedFields.array?.contains(where: { managers.contains($0.manager.orEmpty) }) == true {
        paths.append("\(collection)/\(item.metadata.name.orEmpty)")
      }
    }
    func add(_ paths: [String]) throws {
      for path in paths where next[path] == nil { next[path] = try api.get(path).map(ObjectComparison.copy) }
    }
    try add(paths)
    // A service account has no fields, and so no record of who wrote it.
    try add(
      next.values.compactMap(\.spec.template.spec.serviceAccountName.string).map { "\(Self.serviceAccounts)/\($0)" })
    try store(next)
  }

  func accept(_ selection: ItemSelection) throws {
    var next = objects
    for (path, comparison) in try chosen(by: selection.toAccept) {
      next[path] = comparison.current.map(ObjectComparison.copy)
    }
    try store(next)
  }

  /// - Returns: a line for each change.
  func restore(_ selection: ItemSelection) throws -> [String] {
    let manager = "?fieldManager=\(MemberDeclaration.fieldManager)"
    var lines: [String] = []
    var next = objects
    for (path, comparison) in try chosen(by: selection.toRestore) {
      var object = comparison.expected
      for field in ["uid", "generation", "managedFields", "resourceVersion"] { object.metadata[field] = .null }
      var written: JSON?
      if let current = comparison.current {
        lines.append("saved \(comparison.title) as \(try SavedCopies().save(Array(current.text.utf8), of: path))")
        if current.spec.replicas != .null { object.spec.replicas = current.spec.replicas }
        var update = object
        update.metadata = current.metadata
        let response = try api.request("PUT", path + manager, body: update)
        // 422: a field that cannot be changed differs, such as a Service's address.
        if response.status == 422 { try api.request("DELETE", path).value() } else { written = try response.value() }
      }
      next[path] = ObjectComparison.copy(
        try written ?? api.request("POST", Files.parent(of: path) + manager, body: object).value())
      lines.append("restored \(comparison.title)")
    }
    try store(next)
    return lines
  }

  private typealias Entry = (path: String, comparison: ObjectComparison)

  private func comparisons(query: String = "") throws -> [Entry] {
    let paths = Dictionary(grouping: objects.keys.sorted(), by: Files.parent)
    return try Self.allCollections.flatMap { paths[$0] ?? [] }.map {
      ($0, ObjectComparison(recorded: objects[$0] ?? .null, current: try api.get($0 + query)))
    }
  }

  private func chosen(by choose: ([Defect]) throws -> [Defect]) throws -> [Entry] {
    let all = try comparisons()
    let subjects = try choose(all.compactMap(\.comparison.defect)).map(\.subject)
    return all.filter { subjects.contains($0.comparison.title) }
  }

  private func store(_ next: [String: JSON]) throws {
    guard next != objects else { return }
    for (path, earlier) in objects where next[path].map(ObjectComparison.content) != ObjectComparison.content(earlier) {
      try SavedCopies().archive(Array(earlier.text.utf8), of: path)
    }
    var secret =
      stored ?? ["metadata": ["name": "easel-baseline", "labels": ["app.kubernetes.io/managed-by": "easel"]]]
    secret.data = ["objects": .string(Data(JSON.object(next).text.utf8).base64EncodedString())]
    try api.request(
      stored == nil ? "POST" : "PUT", stored == nil ? Files.parent(of: Self.secret) : Self.secret, body: secret
    ).value()
    // The API server notes a write's time in whole seconds. Easel's next write must have a later one, or it counts as a person's.
    let second = Timestamp.wallClock().description.prefix(19)
    if next.values.contains(where: { $0.metadata.managedFields.orEmpty.hasPrefix(second) }) { sleep(1) }
  }
}
