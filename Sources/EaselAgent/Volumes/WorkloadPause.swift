import CSys
import EaselAgentProtocol
import EaselModel
import EaselProcess
import Glibc

/// Keeps the pods of a claim stopped while its volume is copied.
///
/// It cordons the node and deletes the pods. Their controller creates new ones, which the volume ties to this node, so they wait until
/// it is uncordoned. Scaling the workload instead would be undone by autoscalers, operators and the cluster's agent.
///
/// The node needs nobody else to end a pause. A file names the node from before the cordon until after its end, and is locked by the
/// process that pauses. The runner ends the pause of a file that is not locked, as after a kill or a power cut.
package struct WorkloadPause: Sendable {
  private let state: StateFolder
  private var marker: String { state.path + "/paused" }

  package init(state: StateFolder) { self.state = state }

  /// The runner's part.
  package func resumeAbandoned() async throws {
    while true {
      if Files.status(marker) != nil, let lock = try? lock() {
        try? await resume()
        lock.release()
      }
      try await Task.sleep(for: .seconds(10))
    }
  }

  /// Prints a line when the pods have stopped, and starts them again when standard input ends.
  ///
  /// - Throws: also if a container has used the volume meanwhile.
  func run(claim: String, users: VolumeUsers) async throws {
    let lock = try await waitForLock()
    defer { lock.release() }
    try await resume()
    do {
      try await stop(claim, users)
      try Files.write(1, [10], "standard output")
      try await onOwnThread { try Self.waitForEnd(watching: users) }
    } catch {
      try? await resume()
      throw error
    }
    do { try await resume() } catch {
      throw StepFailure("NotResumed", "its node is still cordoned, and keeps trying to end that: \(error)")
    }
  }

  private func stop(_ claim: String, _ users: VolumeUsers) async throws {
    let api = NodeAPI()
    let name = try await api.nodeName()
    let pods = try await api.pods(of: claim, on: name)
    if !pods.isEmpty {
      let node = try await api.get("/api/v1/nodes/\(name)")
      if let obstacle = pods.lazy.compactMap({ Self.obstacle(toStopping: $0, on: node) }).first {
        throw StepFailure("CannotStop", "its workload was not stopped: \(obstacle)")
      }
      try Files.replace(marker, mode: 0o600, bytes: Array(name.utf8))
      try await patch(name, isPaused: true)
      let selection = ["-n", pods[0].metadata.namespace.orEmpty] + pods.map(\.metadata.name.orEmpty)
      try await api.kubectl(["delete", "pod", "--ignore-not-found", "--wait=false"] + selection)
    }
    let grace = pods.map { $0.spec.terminationGracePeriodSeconds.int ?? 30 }.max() ?? 0
    guard await users.waitUntilGone(seconds: pods.isEmpty ? 0 : Int64(min(grace, 3600)) + 30) else {
      throw StepFailure("CannotStop", "a container still uses it")
    }
  }

  /// Why a pod would not start again, or would start too early; nil if it can be stopped.
  static func obstacle(toStopping pod: JSON, on node: JSON) -> String? {
    func tolerates(_ taint: JSON) -> Bool {
      (pod.spec.tolerations.array ?? []).contains { toleration in
        ["", taint.key.orEmpty].contains(toleration.key.orEmpty)
          && ["", taint.effect.orEmpty].contains(toleration.effect.orEmpty)
          && (toleration["operator"] == "Exists" || toleration.value.orEmpty == taint.value.orEmpty)
      }
    }
    let name = "pod \(pod.qualifiedName)"
    guard let owner = pod.metadata.ownerReferences.array?.first(where: { $0.controller == true }) else {
      return "\(name) has no controller that would start it again"
    }
    if owner.kind == "Job" { return "\(name) belongs to a Job, which would count as failed" }
    if (pod.spec.volumes.array ?? []).contains(where: { $0.ephemeral != .null }) {
      return "\(name) has an ephemeral volume, which would be deleted with it"
    }
    if node.spec.unschedulable == true { return "its node is cordoned, so \(name) would not start again" }
    if let taint = node.spec.taints.array?.first(where: { $0.effect != "PreferNoSchedule" && !tolerates($0) }) {
      return "its node has the taint \(taint.key.orEmpty), so \(name) would not start again"
    }
    return tolerates(["key": "node.kubernetes.io/unschedulable", "effect": "NoSchedule"])
      ? "\(name) tolerates a cordoned node, so it would start again at once" : nil
  }

  private static func waitForEnd(watching users: VolumeUsers) throws {
    var heardAt = csys_boot_milliseconds()
    while csys_boot_milliseconds() - heardAt < VolumeRequest.silenceSeconds * 1000 {
      var input = pollfd(fd: 0, events: Int16(POLLIN), revents: 0)
      let isReadable = poll(&input, 1, 1000) > 0
      guard users.containers.isEmpty else {
        throw StepFailure("CannotStop", "a container has started to use it during the copy")
      }
      guard isReadable else { continue }
      if try Files.readPiece(0, "standard input", 100).isEmpty { return }
      heardAt = csys_boot_milliseconds()
    }
    throw StepFailure("SiteSilent", "its workload was started again, because the site was silent")
  }

  /// Someone who has removed the annotation keeps the cordon.
  private func resume() async throws {
    guard let name = Files.text(marker) else { return }
    if Files.status(NodeAPI.kubeconfig) != nil,
      try await NodeAPI().get("/api/v1/nodes/\(name)").metadata.annotations[Volume.pauseAnnotation] != .null
    {
      try await patch(name, isPaused: false)
    }
    unlink(marker)
  }

  private func patch(_ node: String, isPaused: Bool) async throws {
    let patch: JSON = [
      "metadata": ["annotations": [Volume.pauseAnnotation: isPaused ? "true" : .null]],
      "spec": ["unschedulable": isPaused ? true : .null],
    ]
    try await NodeAPI().kubectl(["patch", "node", node, "--type=merge", "-p", patch.text])
  }

  private func lock() throws -> FileLock {
    let path = marker + ".lock"
    guard let lock = try FileLock.tryAcquire(csys_open_append(path, 0o600), path: path) else {
      throw StepFailure("Busy", "another copy has paused a workload on its node")
    }
    return lock
  }

  /// A copy that was cancelled may still be ending.
  private func waitForLock() async throws -> FileLock {
    for _ in 0..<2 * VolumeRequest.silenceSeconds {
      if let file = try? lock() { return file }
      try await Task.sleep(for: .seconds(1))
    }
    return try lock()
  }
}
