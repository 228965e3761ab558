internal import EaselModel

/// The templates of a poll's kubectl commands, and their parsers. Each prints a line of tab-separated fields per object.
enum KubectlOutput {
  private static func template(_ fields: [String]) -> String {
    "jsonpath={range .items[*]}" + fields.map { "{\($0)}" }.joined(separator: #"{"\t"}"#) + #"{"\n"}{end}"#
  }

  private static func condition(_ type: String, _ field: String = "status") -> String {
    ".status.conditions[?(@.type==\"\(type)\")].\(field)"
  }

  private static func rows(_ text: String?, fields: Int) -> [[String]] {
    (text ?? "").split(separator: "\n").map {
      $0.split(separator: "\t", omittingEmptySubsequences: false).map(ProbeOutput.plain)
    }
    .filter { $0.count == fields && !$0[0].isEmpty }
  }

  static let nodesTemplate = template([
    ".metadata.name", ".spec.unschedulable", ".status.nodeInfo.kubeletVersion", condition("Ready"),
    ".status.nodeInfo.bootID",
    condition("DiskPressure"),
  ])

  static func nodes(_ text: String?) -> [ClusterObservation.Node] {
    rows(text, fields: 6).map { fields in
      var node = ClusterObservation.Node(
        name: fields[0], ready: fields[3] == "True", cordoned: fields[1] == "true", kubeletVersion: fields[2],
        bootID: fields[4].isEmpty ? nil : fields[4])
      if fields[5] == "True" { node.diskPressure = true }
      return node
    }.sorted { $0.name < $1.name }
  }

  static let dnsTemplate = template([
    ".kind", ".metadata.name", condition("Ready"), ".status.containerStatuses[*].restartCount",
    ".status.containerStatuses[*].state.waiting.reason", condition("PodScheduled", "message"),
  ])

  /// Nil without the Service and without pods: that cluster was created without CoreDNS.
  static func dns(_ text: String?) -> ClusterObservation.DNS? {
    let objects = rows(text, fields: 6)
    guard objects.contains(where: { $0[0] == "Service" }) else {
      return objects.isEmpty ? nil : ClusterObservation.DNS(ready: 0, problem: "the Service kube-dns is missing")
    }
    let pods = objects.filter { $0[0] == "Pod" }
    let ready = pods.count { $0[2] == "True" }
    guard ready == 0 else { return ClusterObservation.DNS(ready: ready) }
    let problems = pods.lazy.compactMap { pod -> String? in
      if !pod[5].isEmpty { return "pod \(pod[1]) cannot be scheduled: \(pod[5])" }
      if pullFailures.contains(pod[4]) { return "pod \(pod[1]) cannot pull its image" }
      return pod[4] == "CrashLoopBackOff" || Int(pod[3]) ?? 0 > 1 ? "pod \(pod[1]) keeps crashing" : nil
    }
    return ClusterObservation.DNS(ready: 0, problem: pods.isEmpty ? "CoreDNS has no pods" : problems.first)
  }

  private static let pullFailures: Set<String> = [
    "ErrImagePull", "ImagePullBackOff", "ErrImageNeverPull", "InvalidImageName",
  ]

  /// A line for each pod, then one for each of its containers.
  static let pendingTemplate =
    #"jsonpath={range .items[*]}{"pod\t"}{.metadata.namespace}{"/"}{.metadata.name}{"\t"}{.spec.nodeName}{"\t\n"}"#
    + ["initContainerStatuses", "containerStatuses"].map { list in
      #"{range .status.\#(list)[*]}{"container\t"}{.image}{"\t"}{.state.waiting.reason}{"\t"}{.state.waiting.message}{"\n"}{end}"#
    }.joined() + "{end}"

  /// The first pod of each image, for at most 20 images.
  static func failedPulls(_ text: String?) -> [ClusterObservation.FailedPull]? {
    var pod: [String]?
    var found: [ClusterObservation.FailedPull] = []
    for row in rows(text, fields: 4) where found.count < 20 {
      if row[0] == "pod" { pod = row }
      guard row[0] == "container", let pod, pullFailures.contains(row[2]),
        !found.contains(where: { $0.image == row[1] })
      else { continue }
      found.append(.init(image: row[1], pod: pod[1], node: pod[2], message: row[3].isEmpty ? row[2] : row[3]))
    }
    return found.isEmpty ? nil : found
  }
}
