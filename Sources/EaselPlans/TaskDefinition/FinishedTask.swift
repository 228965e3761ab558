package import EaselModel

/// A task that has succeeded, for what follows from it.
struct FinishedTask<Input, Output> {
  let context: TaskContext?
  /// Nil, like `result`, if the stored task has none of this type.
  let input: Input?
  let result: Output?
  let host: HostObservation?
  let endedAt: Timestamp
  let hasOperation: Bool
}

/// Where a task's success is written: the statuses of the objects that it is about.
package protocol StatusWriter {
  /// The machine that the task is about; nil for a free host.
  var machine: Machine? { get }
  func updateMachine(_ change: (inout Machine) -> Void)
  func updateHost(_ change: (inout Host) -> Void)
  func updateCluster(_ change: (inout Cluster) -> Void)
  func add(_ record: Record)
  func delete(_ kind: Kind, _ uid: UID)
  /// Tells of something that happened in the cluster, whatever the task is about.
  func clusterEvent(_ reason: String, _ message: String)
  /// Tells of something that happened to the machine or the cluster that the task is about.
  func event(_ reason: String, _ message: String)
  /// The same about the host that the task ran on.
  func hostEvent(_ reason: String, _ message: (_ host: String) -> String)
}

extension StatusWriter {
  /// New ones are created when they are needed.
  func forgetJoinSecrets() {
    updateCluster { cluster in
      for name in KubeadmDistribution().joinSecrets(for: .controlPlane) { cluster.status.secrets[name] = nil }
    }
  }

  func forgetJoinSecrets(after failure: DurableTask.Failure) {
    if ["SecretsExpired", "SecretsLost", "NeedsSecrets"].contains(failure.code) { forgetJoinSecrets() }
  }

  func notePruned(_ bytes: Quoted<Int64>?) {
    guard let bytes else { return }
    hostEvent("ContentPruned") { "freed \(bytes.value >> 20) MiB on \($0): content that is no longer needed" }
  }
}

extension Host {
  /// What a host says of itself when its agent was installed or taken over.
  mutating func takeIn(_ task: FinishedTask<some Any, some Any>) {
    status.phase = .ready
    status.conditions.set("Reachable", .yes, reason: "Answers", at: task.endedAt)
    status.lastSeen = max(status.lastSeen ?? .zero, task.endedAt)
    guard let seen = task.host else { return }
    status.bootID = seen.bootID
    if status.absence?.bootID != seen.bootID { status.absence = nil }
    status.agentVersion = seen.agentVersion
    status.agentCapabilities = seen.agentCapabilities
    status.inventory = seen.inventory
  }
}

extension Machine {
  mutating func join(_ task: FinishedTask<some Any, some Any>) {
    status.joinedAt = task.endedAt
    status.componentVersion = task.context?.version
    status.kubeletVersion = task.context?.version
    status.settings = task.context?.settings?.digests(for: spec.role)
    status.phase = .running
  }
}

extension TaskContext {
  /// The node that the plan runs on.
  var here: String { member.nodeName }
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
      if member.link?.tunnel == true { mix("tunnel") }
    }
    return String(hash, radix: 16)
  }
}
