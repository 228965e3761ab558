import EaselModel
import FoundationEssentials

/// The objects of kubeadm and of the cluster's agent, as they were when their installer last wrote them.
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

  func defects() throws -> [ClusterObservation.Defect] {
    var found = try objects.sorted { $0.key < $1.key }.compactMap { path, recorded in
      // From the API server's cache, which spares etcd.
      Self.difference(try api.get(path + "?resourceVersion=0"), recorded).map {
        ClusterObservation.Defect($0, Self.title(recorded))
      }
    }
    if objects[Self.definition] == nil, try api.get(Self.definition) == nil {
      found.append(.init(.missing, "ConfigMap easel-system/easel-cluster"))
    }
    return found
  }

  /// Records new objects, and those that kubeadm has written again.
  ///
  /// - Parameter acceptsChanges: whether what others have changed or deleted is recorded too.
  func record(acceptsChanges: Bool) throws {
    var paths = Set(objects.keys).union(Self.own)
    for collection in Self.collections.dropFirst() {
      for item in try api.list(collection, isMetadata: true) {
        guard item.metadata.managedFields.array?.contains(where: { $0.manager == "kubeadm" }) == true else { continue }
        paths.insert("\(collection)/\(item.metadata.name.orEmpty)")
      }
    }
    var next = objects
    func take(_ path: String) throws {
      let current = try api.get(path)
      guard acceptsChanges || objects[path].flatMap({ Self.difference(current, $0) }) == nil else { return }
      next[path] = current.map(Self.copy)
    }
    for path in paths { try take(path) }
    // A service account has no fields, and so no record of who wrote it.
    for name in next.values.compactMap(\.spec.template.spec.serviceAccountName.string) {
      try take("\(Self.serviceAccounts)/\(name)")
    }
    guard next != objects else { return }
    var secret =
      stored ?? ["metadata": ["name": "easel-baseline", "labels": ["app.kubernetes.io/managed-by": "easel"]]]
    secret.data = ["objects": .string(Data(JSON.object(next).text.utf8).base64EncodedString())]
    try api.request(
      stored == nil ? "POST" : "PUT", stored == nil ? Files.parent(of: Self.secret) : Self.secret, body: secret
    ).value()
  }

  /// - Returns: a line for each change.
  func restore(saving copies: SavedCopies = SavedCopies()) throws -> [String] {
    var lines: [String] = []
    for collection in Self.allCollections {
      for (path, recorded) in objects.sorted(by: { $0.key < $1.key }) where Files.parent(of: path) == collection {
        let current = try api.get(path)
        guard Self.difference(current, recorded) != nil else { continue }
        var object = recorded
        (object.metadata.uid, object.metadata.generation, object.metadata.managedFields) = (.null, .null, .null)
        object.metadata.resourceVersion = current?.metadata.resourceVersion ?? .null
        var isReplaced = false
        if let current {
          lines.append("saved \(Self.title(recorded)) as \(try copies.save(Array(current.text.utf8), of: path))")
          if current.spec.replicas != .null { object.spec.replicas = current.spec.replicas }
          let response = try api.request("PUT", path + "?fieldManager=kubeadm", body: object)
          // 422: a field that cannot be changed differs, such as a Service's address.
          isReplaced = response.status != 422
          try (isReplaced ? response : api.request("DELETE", path)).value()
          object.metadata.resourceVersion = .null
        }
        if !isReplaced { try api.request("POST", collection + "?fieldManager=kubeadm", body: object).value() }
        lines.append("restored \(Self.title(recorded))")
      }
    }
    return lines
  }

  // MARK: Rules

  static func difference(_ current: JSON?, _ recorded: JSON) -> ClusterObservation.Defect.Kind? {
    guard let current = current.map(copy) else { return .missing }
    // A newer API server adds defaults to an object that nobody has written.
    let isUnwritten = current.metadata.uid == recorded.metadata.uid && version(current) == version(recorded)
    let isRewritten = current.metadata.managedFields.orEmpty > recorded.metadata.managedFields.orEmpty
    return isUnwritten || isRewritten || content(current) == content(recorded) ? nil : .changed
  }

  /// What is stored of an object. `managedFields` becomes the time when kubeadm, Easel or an add-on's Helm last wrote it.
  static func copy(_ object: JSON) -> JSON {
    var copy = object
    let writes = (object.metadata.managedFields.array ?? []).filter { entry in
      ["kubeadm", "easel", "helm"].contains(where: entry.manager.orEmpty.hasPrefix)
    }
    (copy.status, copy.metadata) = (.null, [:])
    for field in ["name", "namespace", "labels", "annotations", "uid", "generation"] {
      copy.metadata[field] = object.metadata[field]
    }
    if copy.metadata.generation == .null { copy.metadata.resourceVersion = object.metadata.resourceVersion }
    copy.metadata.managedFields = writes.map(\.time.orEmpty).max().map(JSON.string) ?? .null
    return copy
  }

  private static func version(_ copy: JSON) -> [JSON] { [copy.metadata.generation, copy.metadata.resourceVersion] }

  /// Without what changes in normal use: scaling, restarts, and the tokens that controllers add.
  private static func content(_ copy: JSON) -> JSON {
    var content = copy
    (content.metadata, content.secrets) = (.null, .null)
    content.spec.replicas = .null
    content.spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"] = .null
    content.data = .object((copy.data.object ?? [:]).filter { !$0.key.hasPrefix("jws-kubeconfig-") })
    return content.omittingEmpty
  }

  private static func title(_ object: JSON) -> String { "\(object.kind.orEmpty) \(object.qualifiedName)" }
}
