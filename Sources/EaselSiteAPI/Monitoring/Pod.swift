package import EaselModel

/// What an operator wants to know of a pod. Status, readiness and restarts are those that `kubectl get pods` prints.
package struct Pod: Codable, Sendable, Hashable {
  /// Seconds that a pod may take to become ready, and for which a crash is remembered.
  package static let graceSeconds = 120.0
  private static let startingStates: Set = ["Pending", "ContainerCreating", "PodInitializing", "Running", "NotReady"]

  package var namespace: String
  package var name: String
  package var node = ""
  /// `Running`, `CrashLoopBackOff`, `Init:0/2` and so on.
  package var status = ""
  package var readyContainers = 0
  package var containerCount = 0
  package var restarts = 0
  package var createdAt = Timestamp.zero
  /// The one that fails comes first.
  package var containers: [String] = []
  /// Why it does not run, or how its last run ended.
  package var reason = ""
  /// Since when it has not been ready; nil if it is.
  package var unreadySince: Timestamp?
  /// When a container that has restarted more than once last failed.
  package var crashedAt: Timestamp?
  package var claims: [String] = []

  package init(namespace: String, name: String) { (self.namespace, self.name) = (namespace, name) }

  /// `namespace/name`
  package var id: String { "\(namespace)/\(name)" }

  /// Whether it needs a person. A pod that is starting, has completed or is being deleted does not.
  package func isFailing(at now: Timestamp) -> Bool {
    if ["Completed", "Succeeded", "Terminating", "SchedulingGated"].contains(status) { return false }
    if let crashedAt, now.seconds(since: crashedAt) < Self.graceSeconds { return true }
    let isStarting = Self.startingStates.contains(status) || status.hasPrefix("Init:") && status.contains("/")
    return !isStarting || unreadySince.map { now.seconds(since: $0) > Self.graceSeconds } == true
  }
}

extension Pod {
  /// Reads an object of the Kubernetes API.
  package init(_ pod: JSON) {
    self.init(namespace: pod.metadata.namespace.string ?? "", name: pod.metadata.name.string ?? "")
    let (spec, state) = (pod.spec, pod.status)
    func condition(_ type: String) -> JSON { state.conditions.array?.first { $0.type.string == type } ?? .null }
    node = spec.nodeName.string ?? ""
    createdAt = pod.metadata.creationTimestamp.time ?? .zero
    claims = (spec.volumes.array ?? []).compactMap { $0.persistentVolumeClaim.claimName.string }
    containers = ((spec.containers.array ?? []) + (spec.initContainers.array ?? [])).compactMap { $0.name.string }
    if condition("Ready").status != "True" { unreadySince = condition("Ready").lastTransitionTime.time ?? createdAt }
    status =
      condition("PodScheduled").reason == "SchedulingGated"
      ? "SchedulingGated" : state.reason.string ?? state.phase.string ?? ""
    reason = state.message.string ?? condition("PodScheduled").message.string ?? ""
    readStates(of: pod, isInitialized: condition("Initialized").status == "True")
    if pod.metadata.deletionTimestamp != .null {
      if state.reason == "NodeLost" {
        status = "Unknown"
      } else if state.phase != "Succeeded", state.phase != "Failed" {
        status = "Terminating"
      }
    }
    readCause(among: (state.initContainerStatuses.array ?? []) + (state.containerStatuses.array ?? []))
  }

  /// The rules of the API server's table for pods.
  private mutating func readStates(of pod: JSON, isInitialized: Bool) {
    let declared = pod.spec.initContainers.array ?? []
    let sidecars = Set(declared.filter { $0.restartPolicy == "Always" }.map { $0.name })
    containerCount = (pod.spec.containers.array?.count ?? 0) + sidecars.count
    var (isInitializing, sidecarRestarts) = (false, 0)
    for (index, container) in (pod.status.initContainerStatuses.array ?? []).enumerated() {
      let (count, isSidecar) = (container.restartCount.int ?? 0, sidecars.contains(container.name))
      (restarts, sidecarRestarts) = (restarts + count, sidecarRestarts + (isSidecar ? count : 0))
      if container.state.terminated.exitCode == 0 { continue }
      if isSidecar, container.started == true {
        if container.ready == true { readyContainers += 1 }
        continue
      }
      status =
        "Init:" + (container.stateWord.flatMap { $0 == "PodInitializing" ? nil : $0 } ?? "\(index)/\(declared.count)")
      isInitializing = true
      break
    }
    guard !isInitializing || isInitialized else { return }
    let all = pod.status.containerStatuses.array ?? []
    let running = all.count { $0.stateWord == nil && $0.ready == true && $0.state.running != .null }
    restarts = all.reduce(sidecarRestarts) { $0 + ($1.restartCount.int ?? 0) }
    readyContainers += running
    status = all.lazy.compactMap(\.stateWord).first ?? status
    guard status == "Completed" else { return }
    let failed = all.first { $0.state.terminated.exitCode.int ?? 0 != 0 }?.stateWord
    status = running > 0 && unreadySince == nil ? "Running" : failed ?? (running > 0 ? "NotReady" : status)
  }

  /// Takes the reason from the container that fails.
  private mutating func readCause(among all: [JSON]) {
    func failure(_ container: JSON) -> JSON? {
      // After a reboot of the node, each container has ended for an unknown reason.
      [container.state.terminated, container.lastState.terminated].first {
        $0.exitCode.int ?? 0 != 0 && $0.reason != "Unknown"
      }
    }
    crashedAt = all.filter { $0.restartCount.int ?? 0 > 1 && $0.state.terminated.exitCode != 0 }.compactMap {
      failure($0)?.finishedAt.time
    }.max()
    let suspects = all.filter {
      $0.state.terminated.exitCode != 0 && (failure($0) != nil || $0.state.waiting.message != .null)
    }
    guard let container = suspects.first(where: { $0.ready != true }) ?? suspects.first,
      let name = container.name.string
    else { return }
    containers = [name] + containers.filter { $0 != name }
    let end = failure(container).map {
      "\(name) exited with status \($0.exitCode.int ?? 0) (\($0.reason.string ?? "Error"))"
    }
    let waiting = container.state.waiting
    reason = String(
      ((waiting.reason == "CrashLoopBackOff" ? end : nil) ?? waiting.message.string ?? end ?? "").prefix(1000))
  }
}

extension JSON {
  var time: Timestamp? { string.flatMap { Timestamp($0) } }

  /// Of a container's status: why it waits or has ended; nil if it runs.
  fileprivate var stateWord: String? {
    if let reason = self.state.waiting.reason.string, !reason.isEmpty { return reason }
    let end = self.state.terminated
    guard end != .null else { return nil }
    if let reason = end.reason.string, !reason.isEmpty { return reason }
    return end.signal.int ?? 0 != 0 ? "Signal:\(end.signal.int ?? 0)" : "ExitCode:\(end.exitCode.int ?? 0)"
  }
}

extension Pod {
  /// For example `1/2`.
  package var readiness: String { "\(readyContainers)/\(containerCount)" }
}
