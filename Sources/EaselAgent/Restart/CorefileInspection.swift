import CSys
import EaselModel

/// A running CoreDNS keeps its last good configuration, and only logs that it cannot load a new one.
struct CorefileInspection {
  private static let namespace = "/api/v1/namespaces/kube-system"

  let api: APIClient
  /// Those of CoreDNS.
  let pods: [JSON]

  /// Nil also if that is unknown.
  var defect: Defect? {
    guard let pod = pods.first(where: { $0.condition("Ready").status == "True" }),
      let writers = try? api.get("\(Self.namespace)/configmaps/coredns")?.metadata.managedFields.array,
      let changedAt = writers.map(\.time.orEmpty).max(),
      let startedAt = pod.status.containerStatuses.array?.first?.state.running.startedAt.string, changedAt > startedAt
    else { return nil }
    // CoreDNS exits with 1 for its configuration.
    let failing = pods.first {
      let exit = $0.status.containerStatuses.array?.first?.lastState.terminated ?? .null
      return $0.condition("Ready").status != "True" && exit.exitCode == 1 && exit.startedAt.orEmpty > changedAt
    }
    if let failing { return Self.defect(shownBy: failing) }
    // The pod's node may be dead.
    let deadline = api.deadline
    api.deadline = min(deadline, csys_boot_milliseconds() + 2000)
    defer { api.deadline = deadline }
    let query = "sinceTime=\(changedAt.percentEncoded)&timestamps=true&tailLines=200"
    guard let log = try? api.request("GET", "\(Self.namespace)/pods/\(pod.metadata.name.orEmpty)/log?\(query)"),
      Self.hasFailed(log: String(decoding: log.body, as: UTF8.self), now: .wallClock())
    else { return nil }
    return Self.defect(shownBy: pod)
  }

  private static func defect(shownBy pod: JSON) -> Defect {
    Defect(
      .unusable, "ConfigMap kube-system/coredns",
      detail: "CoreDNS cannot load it; the log of the pod \(pod.qualifiedName) says why")
  }

  /// A failed reload is logged once, and a syntax error at least every 45 seconds.
  static func hasFailed(log: String, now: Timestamp) -> Bool {
    for line in log.split(separator: "\n").reversed() {
      if line.contains("Reloading complete") { return false }
      if line.contains("Corefile changed but reload failed") { return true }
      if line.contains("Corefile parse failed") { return Timestamp(line.prefix(19) + "Z").map(now.seconds) ?? 0 < 60 }
    }
    return false
  }
}
