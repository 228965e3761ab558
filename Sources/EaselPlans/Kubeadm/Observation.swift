internal import EaselHostPlan
internal import EaselModel
internal import FoundationEssentials

/// Observes a cluster from a control-plane host, read-only. Each query can fail independently; its part of the
/// observation is then missing.
enum KubeadmObservation {
  static func steps(_ plan: KubeadmPlan, hasAgent: Bool) -> [PlanStep] {
    func ask(_ name: String, _ title: String, _ arguments: [String], limit: Int = 40) -> PlanStep {
      PlanStep(
        "read-\(name)", title,
        .capture(
          Command(["timeout", "\(limit - 10)"] + arguments, successStatuses: Array(0...127), changesHost: false),
          output: name, secret: false),
        timeLimitSeconds: limit)
    }
    let agent =
      !hasAgent
      ? []
      : [
        ask(
          "agent", "Read what the cluster's agent reports",
          kubectl(
            plan,
            ["-n", ClusterResource.namespace, "get", "easelclusters", plan.context.clusterName, "-o", "json"]))
      ]
    return [
      ask("api", "Check that the API server is ready", kubectl(plan, ["get", "--raw", "/readyz"])),
      ask(
        "nodes", "List the nodes",
        kubectl(
          plan,
          [
            "get", "nodes", "-o",
            "jsonpath={range .items[*]}{.metadata.name}{\"\\t\"}{.spec.unschedulable}{\"\\t\"}"
              + "{.status.nodeInfo.kubeletVersion}{\"\\t\"}{.status.conditions[?(@.type==\"Ready\")].status}{\"\\t\"}"
              + "{.status.nodeInfo.bootID}{\"\\n\"}{end}",
          ])),
      ask("etcd-members", "List the etcd members", plan.layout.etcdctl(["member", "list", "-w", "json"])),
      ask("etcd-health", "Check the health of each etcd member", etcdOfAll(plan, ["endpoint", "health"])),
      ask("etcd-status", "Read the status of each etcd member", etcdOfAll(plan, ["endpoint", "status"])),
      ask(
        "certificates", "Read when the certificates expire",
        [plan.layout.program("kubeadm"), "certs", "check-expiration"], limit: 60),
    ] + agent
  }

  private static func kubectl(_ plan: KubeadmPlan, _ arguments: [String]) -> [String] {
    plan.layout.kubectl(arguments, at: plan.member.address, timeoutSeconds: 10)
  }

  private static func etcdOfAll(_ plan: KubeadmPlan, _ arguments: [String]) -> [String] {
    plan.layout.etcdctl(arguments + ["--cluster", "-w", "json"], commandTimeoutSeconds: 5)
  }

  // MARK: - Reading

  private struct Members: Decodable {
    struct Member: Decodable {
      var identity: UInt64
      var name: String?
      var clientURLs: [String]?
      var peerURLs: [String]?
      var isLearner: Bool?

      enum CodingKeys: String, CodingKey {
        case identity = "ID"
        case name, clientURLs, peerURLs, isLearner
      }
    }
    var members: [Member]?
  }

  private struct Health: Decodable {
    var endpoint: String
    var health: Bool
  }

  private struct Answer: Decodable {
    struct State: Decodable {
      var dbSize: Int64?
      var leader: UInt64?
    }
    var endpoint: String
    var state: State

    enum CodingKeys: String, CodingKey {
      case endpoint = "Endpoint"
      case state = "Status"
    }
  }

  static func read(_ outputs: [String: String], node: String) -> ClusterObservation {
    let answer = outputs["api"].map { Substring($0).trimmed() } ?? ""
    let healthy = answer == "ok"
    let resource = decode(ClusterResource.Reading.self, outputs["agent"])
    var observation = ClusterObservation(
      apiHealthy: healthy,
      message: healthy
        ? "" : answer.isEmpty ? "the API server did not respond" : "the API server is not ready: \(answer.prefix(300))",
      nodes: nodes(outputs["nodes"] ?? ""),
      etcd: members(outputs),
      certificates: KubeadmOutput.certificates(outputs["certificates"] ?? "", node: node))
    observation.addOns = resource?.addOns
    observation.definition = resource?.spec
    return observation
  }

  private static func nodes(_ text: String) -> [ClusterObservation.Node] {
    text.split(separator: "\n").compactMap { line in
      let fields = line.split(separator: "\t", omittingEmptySubsequences: false).map(String.init)
      guard fields.count == 5, !fields[0].isEmpty else { return nil }
      return ClusterObservation.Node(
        name: fields[0], ready: fields[3] == "True", cordoned: fields[1] == "true", kubeletVersion: fields[2],
        bootID: fields[4].isEmpty ? nil : fields[4])
    }.sorted { $0.name < $1.name }
  }

  /// A member that does not respond is unhealthy; without the list of members nothing is reported.
  private static func members(_ outputs: [String: String]) -> [ClusterObservation.EtcdMember] {
    guard let list = decode(Members.self, outputs["etcd-members"]) else { return [] }
    let healthy = Set((decode([Health].self, outputs["etcd-health"]) ?? []).filter(\.health).map(\.endpoint))
    let states = decode([Answer].self, outputs["etcd-status"]) ?? []
    return (list.members ?? []).map { member in
      let urls = Set(member.clientURLs ?? [])
      let state = states.first { urls.contains($0.endpoint) }?.state
      let name = member.name.flatMap { $0.isEmpty ? nil : $0 }
      return ClusterObservation.EtcdMember(
        name: name ?? member.peerURLs?.first ?? "", id: String(member.identity, radix: 16),
        voting: name != nil && member.isLearner != true, healthy: !urls.isDisjoint(with: healthy),
        leader: state?.leader == member.identity, databaseBytes: state?.dbSize ?? 0)
    }.sorted { $0.name < $1.name }
  }

  private static func decode<T: Decodable>(_ type: T.Type, _ text: String?) -> T? {
    guard let text, !text.isEmpty else { return nil }
    return try? JSONDecoder().decode(type, from: Data(text.utf8))
  }
}
