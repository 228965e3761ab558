import EaselModel

extension KubeClient {
  /// - Throws: `NotFound` when there is none.
  package func get(_ kind: KubeKind, _ name: String, in namespace: String? = nil) async throws -> KubeObject {
    KubeObject(
      try await json(
        Request(path: try await path(kind, name, in: namespace)),
        "reading \(KubeObject.description(kind, name, namespace))"))
  }

  /// Whether objects of a kind belong to namespaces.
  ///
  /// - Throws: `UnknownKind` when the cluster does not define it.
  package func isNamespaced(_ kind: KubeKind) async throws -> Bool { try await resource(kind).isNamespaced }

  /// Whether the preferred version of its group has a resource, which is named `PLURAL.GROUP`.
  package func serves(resource name: String) async throws -> Bool {
    let plural = String(name.prefix { $0 != "." })
    do {
      let group = try await json(Request(path: "/apis/\(name.dropFirst(plural.count + 1))"), "looking up \(name)")
      _ = try await resource(KubeKind(group.preferredVersion.groupVersion.string ?? "", ""), below: plural)
      return true
    } catch let error as EaselError where error.category == .notFound { return false }
  }

  /// A kind in the most preferred version of its group that serves it; nil if none does.
  package func kind(named name: String, inGroup group: String) async throws -> KubeKind? {
    do {
      for version in try await json(Request(path: "/apis/\(group)"), "looking up \(name)").versions.array ?? [] {
        do { return try await resource(KubeKind(version.groupVersion.string ?? "", name)).kind } catch let error
          as EaselError
          where error.is(.unknownKind)
        {}
      }
    } catch let error as EaselError where error.is(.notFound) {}
    return nil
  }

  /// All objects of a kind, read page by page while somebody goes through them.
  ///
  /// - Parameters:
  ///   - namespace: nil means all.
  ///   - labels: a selector, such as `app=web,tier!=cache`.
  ///   - fields: a selector, such as `spec.nodeName=n1`.
  package func list(
    _ kind: KubeKind, in namespace: String? = nil, labels: String? = nil, fields: String? = nil
  ) -> ObjectList {
    ObjectList(client: self, selection: Selection(kind: kind, namespace: namespace, labels: labels, fields: fields))
  }

  /// Tells of every change of the objects of a kind, beginning with those that are there. Parameters as for `list`.
  ///
  /// - Parameters:
  ///   - metadataOnly: the server leaves out all other fields.
  ///   - omitsManagedFields: the first list leaves them empty, which halves the work of reading it.
  package func watch(
    _ kind: KubeKind, in namespace: String? = nil, labels: String? = nil, fields: String? = nil, pageSize: Int = 250,
    metadataOnly: Bool = false, omitsManagedFields: Bool = false
  ) -> Watch {
    Watch(
      client: self,
      selection: Selection(
        kind: kind, namespace: namespace, labels: labels, fields: fields, pageSize: pageSize,
        metadataOnly: metadataOnly, omitsManagedFields: omitsManagedFields
      ))
  }

  /// The lines that a container has written.
  ///
  /// - Parameters:
  ///   - container: needed when the pod has several.
  ///   - last: how many lines at most; nil means all that are kept.
  ///   - follow: goes on with new ones until the container ends.
  ///   - previous: those of the container that ran before the present one.
  package func logs(
    of pod: String, in namespace: String? = nil, container: String? = nil, last: Int? = nil, follow: Bool = false,
    previous: Bool = false, timestamps: Bool = false, since: String? = nil
  ) async throws -> Lines {
    let path = try await path(
      .pod, pod, in: namespace, below: "log",
      [
        "container": container, "tailLines": last.map(String.init), "follow": follow ? "true" : nil,
        "previous": previous ? "true" : nil, "timestamps": timestamps ? "true" : nil, "sinceTime": since,
      ])
    return Lines(
      try await send(
        Request(path: path, patience: follow ? 0 : 60),
        "reading the log of \(KubeObject.description(.pod, pod, namespace))"))
  }
}

/// Which objects are meant.
struct Selection: Sendable {
  var kind: KubeKind
  var namespace: String?
  var labels: String?
  var fields: String?
  var pageSize = 250
  var metadataOnly = false
  var omitsManagedFields = false

  func headers(forList isList: Bool) -> [String] {
    metadataOnly ? ["Accept: application/json;as=PartialObjectMetadata\(isList ? "List" : "");g=meta.k8s.io;v=v1"] : []
  }

  /// Items of a list and partial objects do not say what they are.
  func object(_ item: JSON) -> KubeObject {
    var item = item
    (item.apiVersion, item.kind) = (.string(kind.apiVersion), .string(kind.name))
    return KubeObject(item)
  }
}

/// Objects that are read from the server while somebody goes through them; a page of them is in memory at a time.
package struct ObjectList: AsyncSequence, Sendable {
  let client: KubeClient
  let selection: Selection

  package func makeAsyncIterator() -> Iterator { Iterator(client: client, selection: selection) }

  /// All of them at once.
  package var objects: [KubeObject] {
    get async throws { try await reduce(into: []) { $0.append($1) } }
  }

  package struct Iterator: AsyncIteratorProtocol {
    let client: KubeClient
    let selection: Selection
    /// The state of the cluster that the list shows; known after the first page.
    private(set) var resourceVersion = ""
    private var page: [JSON] = []
    /// Where the next page begins; nil after the last one.
    private var rest: String? = ""

    init(client: KubeClient, selection: Selection) { (self.client, self.selection) = (client, selection) }

    /// - Throws: `Expired` when it took so long that the server has forgotten the list's state: begin again.
    package mutating func next() async throws -> KubeObject? {
      while page.isEmpty {
        guard let rest else { return nil }
        let path = try await client.path(
          selection.kind, in: selection.namespace,
          [
            "limit": String(selection.pageSize), "continue": rest.isEmpty ? nil : rest,
            "labelSelector": selection.labels,
            "fieldSelector": selection.fields,
          ])
        let list = try await client.json(
          Request(path: path, headers: selection.headers(forList: true)), "listing \(selection.kind)s",
          preparing: selection.omitsManagedFields ? ManagedFields.emptied : { $0 })
        resourceVersion = list.metadata.resourceVersion.string ?? ""
        self.rest = list.metadata["continue"].string.flatMap { $0.isEmpty ? nil : $0 }
        page = (list.items.array ?? []).reversed()
      }
      return page.popLast().map(selection.object)
    }
  }
}

extension KubeClient {
  /// What a node's kubelet reports of its CPUs, memory and file systems: its Summary API, which needs no metrics server.
  package func statistics(ofNode name: String) async throws -> JSON {
    try await json(
      Request(path: path(.node, name, below: "proxy/stats/summary"), patience: 10), "reading the load of node \(name)")
  }
}
