import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

/// A host of the site, through its agent.
struct HostDestination: CopyDestination, Sendable {
  private static let folder = CopyRetention.hostFolder
  private static let contentStore = "/var/lib/easel-agent/content"

  let client: AgentClient
  let fence: Fence

  func list() throws -> [String] {
    try read(#"test ! -d "$1" || ls -1 "$1""#, Self.folder).split(separator: "\n").map(String.init)
  }

  /// The file is there twice for a moment. A kubelet evicts pods when less than 15 % are free.
  func upload(_ copy: OutgoingCopy) throws {
    let spare = try read(#"df -Pk "$1" | awk 'NR == 2 {printf "%.0f", $4 - $2 * 0.15}'"#, Self.contentStore)
    guard Int64(spare.trimmed) ?? 0 > 2 * copy.size >> 10 else {
      throw EaselError(.failed, .diskFull, "its disk would have less than 15 % free")
    }
    let file = ContentReference(sha256: copy.sha256, size: copy.size, name: copy.name)
    _ = try blocking { try await ContentPush(client).push([ContentPush.File(file, path: copy.path)]) }
    defer { _ = try? run("Remove the received file", .remove(["\(Self.contentStore)/\(copy.sha256)"])) }
    try run("Store a copy of the site", .place(file, path: "\(Self.folder)/\(copy.name)", mode: 0o600))
  }

  func digest(of copy: OutgoingCopy) throws -> String {
    String(
      try read(#"dd if="$1" iflag=nocache count=0 2>/dev/null; sha256sum "$1""#, "\(Self.folder)/\(copy.name)").prefix(
        64))
  }

  func remove(_ name: String) throws { try run("Remove a copy of the site", .remove(["\(Self.folder)/\(name)"])) }

  private func read(_ script: String, _ path: String) throws -> String {
    try run(
      "Read the copies of the site",
      .capture(.reading(["sh", "-c", script, "sh", path]), output: "text", secret: false))
  }

  @discardableResult
  private func run(_ title: String, _ action: StepAction) throws -> String {
    let plan = try HostPlan(
      title: title, readOnly: !action.changesHost, steps: [PlanStep("copy", title, action, timeLimitSeconds: 600)])
    let request = RunRequest(key: "copy-site/\(UID.fresh())", digest: try plan.digest(), fence: fence, plan: plan)
    let report = try blocking {
      try await plan.readOnly ? client.query(plan, fence: fence) : client.run(request, retry: .never)
    }
    guard report.state == .succeeded else {
      throw EaselError(.failed, .copyFailed, report.failure?.message ?? "its agent was restarted")
    }
    return report.outputs["text"] ?? ""
  }
}
