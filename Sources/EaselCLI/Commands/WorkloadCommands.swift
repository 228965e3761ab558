import EaselModel
import EaselSiteAPI

/// The types of `easel get` that are read from a cluster, by the words for them.
enum WorkloadType: String, CaseIterable {
  case pods, claims, warnings

  init?(word: String) {
    let aliases: [String: WorkloadType] = ["po": .pods, "pvc": .claims]
    guard
      let type = aliases[word.lowercased()] ?? Self(rawValue: word.lowercased())
        ?? Self(rawValue: word.lowercased() + "s")
    else { return nil }
    self = type
  }
}

let workloadOptions: [OptionDefinition] = [
  .value(
    "namespace", "NAME", "Of pods, claims and warnings: only those in this namespace", short: "n",
    field: FormField("Namespace", example: "shop")),
  .flag(
    "all-namespaces", "Of pods, claims and warnings: those in all namespaces, which is the default", short: "A",
    field: FormField("All namespaces")),
  .value("node", "NAME", "Of pods: only those on this node", field: FormField("Node", example: "node1")),
]

/// Prints what the console's Workloads tab lists, in its order.
func printWorkloads(_ type: WorkloadType, named names: [String], _ invocation: Invocation) throws {
  if invocation.has("selector") {
    throw invocation.usage("\(type.rawValue) take no --selector: use --namespace or --node, or kubectl")
  }
  let site = try invocation.snapshot
  guard let cluster = invocation.value("cluster") ?? (site.clusters.count == 1 ? site.clusters[0].name : nil) else {
    throw invocation.usage("easel get \(type.rawValue) needs --cluster NAME")
  }
  let workloads = try invocation.site.send(ListWorkloads(cluster: cluster))
  let onlyNamespace = invocation.has("all-namespaces") ? nil : invocation.value("namespace")
  func isShown(_ namespace: String, _ name: String) -> Bool {
    onlyNamespace ?? namespace == namespace && (names.isEmpty || names.contains(name))
  }
  func age(_ time: Timestamp) -> String { max(0, site.now.seconds(since: time)).asDuration }
  func print<Item: Encodable>(_ items: [Item], _ headings: [String], _ row: (Item) -> [String]) throws {
    try invocation.print(ItemList(items: items)) {
      var table = Table(["NAMESPACE", "NAME"] + headings)
      table.rows = items.map(row)
      if items.isEmpty { return Terminal.err("No \(type.rawValue) match.") }
      Terminal.out(
        invocation.format == .name ? table.rows.map { "\($0[0])/\($0[1])" }.joined(separator: "\n") : table.text())
    }
  }
  switch type {
  case .pods:
    let pods = workloads.pods.filter {
      isShown($0.namespace, $0.name) && invocation.value("node") ?? $0.node == $0.node
    }
    try print(pods, ["READY", "STATUS", "RESTARTS", "AGE", "NODE", "REASON"]) {
      [
        $0.namespace, $0.name, $0.readiness, $0.status, "\($0.restarts)",
        age($0.createdAt), $0.node, $0.isFailing(at: site.now) ? $0.reason : "",
      ]
    }
  case .claims:
    try print(workloads.claims.filter { isShown($0.namespace, $0.name) }, ["STATUS", "SIZE", "CLASS"]) {
      [$0.namespace, $0.name, $0.status, $0.size, $0.storageClass]
    }
  case .warnings:
    try print(
      workloads.warnings.filter { isShown($0.namespace, $0.name) }, ["KIND", "LAST", "COUNT", "REASON", "MESSAGE"]
    ) {
      [$0.namespace, $0.name, $0.kind, age($0.lastAt), "\($0.count)", $0.reason, $0.message]
    }
  }
}

/// - Parameter path: `NAMESPACE/POD`, or the same with `/CONTAINER`.
func printPodLog(_ path: [String], of cluster: String, _ invocation: Invocation) throws {
  let id = path.prefix(2).joined(separator: "/")
  guard let pod = try invocation.site.send(ListWorkloads(cluster: cluster)).pods.first(where: { $0.id == id }) else {
    throw EaselError(
      .notFound, .noSuchLog, "cluster \(cluster) has no pod \(id)",
      advice: "list them with: \(easel: "get pods --cluster \(cluster)")")
  }
  try printLog(of: id, on: cluster, invocation, everyMilliseconds: 1000) { cursor, lines in
    var request = GetPodLog(cluster: cluster, pod: pod, container: path.dropFirst(2).first)
    (request.previous, request.cursor, request.lines) = (invocation.has("previous"), cursor, lines)
    return try invocation.site.send(request)
  }
}
