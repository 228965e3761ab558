import EaselModel

/// Runs the command that a claim names in a pod that mounts it. It goes through containerd, as a node may not ask the API for that.
struct ClaimCommand {
  private static let timeoutSeconds: Int64 = 3600
  /// So that `dump | gzip` fails with the dump. Some shells lack the option, and would exit.
  private static let strictPipes = "(set -o pipefail) 2>/dev/null && set -o pipefail; "

  let claim: String

  /// - Returns: false if no pod uses the claim.
  func run() async throws -> Bool {
    let api = NodeAPI()
    let pods = try await api.pods(of: claim, on: api.nodeName())
    guard !pods.isEmpty else { return false }
    let path = claim.replacing("/", with: "/persistentvolumeclaims/")
    let settings = try await api.get("/api/v1/namespaces/\(path)").backupSettings
    let id = try container(among: pods, named: settings[Volume.Annotation.container])
    let exec = ["ctr", "-n", "k8s.io", "tasks", "exec", "--exec-id", "easel-\(Files.randomName())", id]
    do {
      try await Subprocess.require(
        exec + Self.arguments(of: settings[Volume.Annotation.command] ?? ""), seconds: Self.timeoutSeconds)
    } catch let failure as StepFailure {
      throw StepFailure(failure.code, "its command failed: \(failure.message)")
    }
    return true
  }

  /// A list in JSON needs no shell in the image.
  static func arguments(of command: String) throws -> [String] {
    guard !command.trimmed.isEmpty else { throw StepFailure("BadCommand", "it is empty") }
    if let list = try? [String](json: Array(command.utf8)), !list.isEmpty { return list }
    // A shell would print it, with any password in it. Its own tests begin with "[ " or "[[ ".
    guard command.trimmed.prefixMatch(of: #/\[([^\s\[]|\s*("[^"]*"|'[^']*')\s*,)/#) == nil else {
      throw StepFailure("BadCommand", "it is not a valid list of strings in JSON")
    }
    return ["/bin/sh", "-c", strictPipes + command]
  }

  /// The ID of the named container, or else of the first one that mounts the claim.
  func container(among pods: [JSON], named name: String?) throws -> String {
    for pod in pods {
      let mounts = pod.volumeNames(of: claim)
      let first = pod.spec.containers.array?.first { container in
        container.volumeMounts.array?.contains { mounts.contains($0.name) } == true
      }
      let status = pod.status.containerStatuses.array?.first { $0.name.string == name ?? first?.name.string }
      if let status, status.state.running != .null, let id = status.containerID.orEmpty.split(separator: "/").last {
        return String(id)
      }
    }
    let container = name.map { "container \"\($0)\"" } ?? "container"
    throw StepFailure("NotRunning", "its command cannot run: pod \(pods[0].qualifiedName) has no running \(container)")
  }
}
