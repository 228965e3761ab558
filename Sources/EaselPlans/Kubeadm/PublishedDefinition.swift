internal import EaselHostPlan
internal import EaselModel

/// Reads a cluster's definition from the cluster, for a site that adopts it.
enum PublishedDefinition {
  /// Nothing is known about the cluster yet except that the host reports to be a member.
  static func steps(_ layout: InstallLayout) -> [PlanStep] {
    func ask(_ name: String, _ title: String, _ words: [String]) -> PlanStep {
      PlanStep(
        "read-\(name)", title,
        .capture(
          Command(["timeout", "30"] + words, successStatuses: Array(0...127), changesHost: false), output: name,
          secret: false), timeLimitSeconds: 40)
    }
    return [
      ask(
        "definition", "Read the cluster's definition",
        layout.kubectlHere([
          "-n", "easel-system", "get", "configmap", "easel-cluster", "-o",
          #"jsonpath={.data.definition\.json}"#,
        ])),
      ask("nodes", "List the nodes", layout.kubectlHere(["get", "nodes", "-o", "name"])),
      ask("kept", "Read the host's copy of the definition", ["cat", Paths.definition]),
    ]
  }

  /// The definition in a ConfigMap manifest; empty if it is missing.
  private static func kept(_ file: String) -> String {
    struct List: Decodable {
      struct Item: Decodable { var data: [String: String]? }
      var items: [Item]
    }
    let list = try? List(json: Array(file.utf8))
    return list?.items.lazy.compactMap { $0.data?["definition.json"] }.first ?? ""
  }

  static func read(_ outputs: [String: String], host: String) throws -> ReadDefinition {
    let published = outputs["definition"] ?? ""
    let text = published.isEmpty ? kept(outputs["kept"] ?? "") : published
    guard !text.isEmpty else {
      throw EaselError(
        .failed, .definitionUnreadable,
        "reading the cluster's definition through \(host): its API does not respond or has none, and the host has no copy",
        advice: "add other control-plane hosts with --via: one whose API server responds or that has a copy")
    }
    let cluster: PublishedCluster
    do { cluster = try PublishedCluster(json: Array(text.utf8)) } catch {
      throw EaselError(
        .failed, .definitionUnreadable, "reading the cluster's definition through \(host): \(error)",
        advice: "it was written by another version of Easel, or edited; any change by its owner writes it again")
    }
    guard cluster.apiVersion == PublishedCluster.apiVersion else {
      throw EaselError(
        .refused, .unknownVersion, "the cluster's definition has the version \"\(cluster.apiVersion.prefix(40))\"",
        advice: "this Easel reads \(PublishedCluster.apiVersion); use the one that wrote it")
    }
    let nodes = (outputs["nodes"] ?? "").split(separator: "\n").map { line in
      String(line.hasPrefix("node/") ? line.dropFirst(5) : line)
    }
    return ReadDefinition(cluster: cluster, nodes: nodes, isKept: published.isEmpty)
  }
}
