package import EaselModel

/// A task that has succeeded, for what follows from it.
package struct FinishedTask {
  package let context: TaskContext?
  package let outcome: DurableTask.Outcome?
  package let endedAt: Timestamp

  package init(_ task: DurableTask, endedAt: Timestamp) {
    (context, outcome, self.endedAt) = (task.spec.context, task.status.outcome, endedAt)
  }
}

/// Where a task's success is written: the statuses of the objects that it is about.
package protocol StatusWriter {
  /// The machine that the task is about; nil for a free host.
  var machine: Machine? { get }
  func updateMachine(_ change: (inout Machine) -> Void)
  func updateHost(_ change: (inout Host) -> Void)
  func updateCluster(_ change: (inout Cluster) -> Void)
  func add(_ backup: Backup)
  /// Tells of something that happened to the machine or the cluster that the task is about.
  func event(_ reason: String, _ message: String)
}

extension Host {
  /// What a host says of itself when its agent was installed or taken over.
  mutating func takeIn(_ task: FinishedTask) {
    status.phase = .ready
    status.conditions.set("Reachable", .yes, reason: "Answers", at: task.endedAt)
    status.lastSeen = max(status.lastSeen ?? .zero, task.endedAt)
    if let key = task.outcome?.facts["siteKey"] {
      status.conditions.set(Host.siteKeyInstalled, .yes, reason: "Installed", message: key, at: task.endedAt)
    }
    guard let seen = task.outcome?.host else { return }
    status.bootID = seen.bootID
    if status.absence?.bootID != seen.bootID { status.absence = nil }
    status.agentVersion = seen.agentVersion
    status.agentCapabilities = seen.agentCapabilities
    status.inventory = seen.inventory
  }
}

extension Machine {
  mutating func join(_ task: FinishedTask) {
    status.joinedAt = task.endedAt
    status.componentVersion = task.context?.version
    status.kubeletVersion = task.context?.version
    status.phase = .running
  }
}

extension TaskContext {
  /// The node that the plan runs on.
  var here: String { member.nodeName }
  /// The node that it is about.
  var subjectNode: String { subject?.nodeName ?? here }
  /// What the host knows of the cluster's members once the task is done.
  var membersDigest: String { Self.membersDigest(others: others, endpointAddress: endpointAddress) }

  /// FNV-1a over a member list; only ever compared with another of its kind.
  package static func membersDigest(others: [Member], endpointAddress: String) -> String {
    var hash: UInt64 = 0xcbf2_9ce4_8422_2325
    func mix(_ text: String) {
      for byte in text.utf8 { hash = (hash ^ UInt64(byte)) &* 0x100_0000_01b3 }
      hash = (hash ^ 0x0a) &* 0x100_0000_01b3
    }
    mix(endpointAddress)
    for member in others {
      mix(member.address)
      mix(member.podCIDR)
    }
    return String(hash, radix: 16)
  }
}
