import EaselModel
import EaselYAML

extension KubeconfigText {
  /// The addresses of the control planes that served at the last poll, and those of the others.
  package static func servers(
    among planes: [(node: String, address: String)], observed: ClusterObservation?
  ) -> (serving: [String], others: [String]) {
    let serving = planes.filter { observed?.probe(of: $0.node)?.isServing == true }.map(\.address)
    return (serving, planes.map(\.address).filter { !serving.contains($0) })
  }

  /// The same with a further context for each API server, named after its machine. The current context stays.
  package static func text(
    _ text: String, addingContextsFor servers: [(name: String, address: String)], port: UInt16 = 6443
  ) throws
    -> String
  {
    var config =
      try YAMLReader.documents(bytes: Array(text.utf8), file: "the stored kubeconfig").first?.root.json ?? .null
    guard var clusters = config.clusters.array, var contexts = config.contexts.array, let cluster = clusters.first,
      let context = contexts.first, let url = cluster.cluster.server.string
    else { return text }
    let checkedName =
      cluster.cluster["tls-server-name"].string ?? Endpoint(String(url.dropFirst("https://".count)))?.host
    for (name, address) in servers {
      var (cluster, context) = (cluster, context)
      cluster.name = .string(name)
      cluster.cluster.server = "https://\(address.contains(":") ? "[\(address)]" : address):\(port)"
      cluster.cluster["tls-server-name"] = checkedName.map(JSON.string) ?? .null
      context.name = .string(name)
      context.context.cluster = .string(name)
      clusters.append(cluster)
      contexts.append(context)
    }
    (config.clusters, config.contexts) = (.array(clusters), .array(contexts))
    return try ManifestWriter.yaml(value: config)
  }
}

extension KubeconfigText {
  /// The servers and contexts of a kubeconfig for another user. Only fields that are known to hold no secret are copied.
  package static func text(_ text: String, for user: String, with credentials: JSON) throws -> String {
    let config =
      try YAMLReader.documents(bytes: Array(text.utf8), file: "the stored kubeconfig").first?.root.json ?? .null
    let clusters = (config.clusters.array ?? []).map { entry -> JSON in
      var cluster: JSON = [:]
      for field in ["server", "tls-server-name", "certificate-authority-data", "insecure-skip-tls-verify"] {
        cluster[field] = entry.cluster[field]
      }
      return ["name": entry.name, "cluster": cluster]
    }
    let contexts = (config.contexts.array ?? []).map { entry -> JSON in
      [
        "name": entry.name == config["current-context"] ? .string(user) : entry.name,
        "context": ["cluster": entry.context.cluster, "user": .string(user)],
      ]
    }
    let result: JSON = [
      "apiVersion": "v1", "kind": "Config", "clusters": .array(clusters), "contexts": .array(contexts),
      "current-context": .string(user),
      "users": [["name": .string(user), "user": credentials]],
    ]
    return try ManifestWriter.yaml(value: result)
  }
}
