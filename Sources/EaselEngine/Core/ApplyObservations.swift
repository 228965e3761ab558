internal import EaselModel

/// Takes what executors observed into the statuses that the engine alone writes.
extension DecisionState {
  func applyObservations() {
    applyHostObservations()
    if let cluster, let seen = before.observations[cluster.uid] {
      for observation in seen {
        guard case .cluster(let value) = observation.value else { continue }
        if let known = self.cluster?.status.observedAt, known >= observation.observedAt { continue }
        apply(value, at: observation.observedAt)
      }
    }
    for name in before.tasks.keys.sorted() {
      guard let task = before.tasks[name], !task.status.state.isFinal, let seen = before.observations[task.uid] else {
        continue
      }
      for observation in seen {
        if case .task(let status) = observation.value { apply(status, into: task) }
      }
    }
  }

  private func apply(_ status: DurableTask.Status, into task: DurableTask) {
    guard status != task.status, status.state != .pending else { return }
    var status = status
    if status.startedAt == nil { status.startedAt = task.status.startedAt }
    if status.state.isFinal, status.finishedAt == nil { status.finishedAt = now }
    updateTask(task.name) { $0.status = status }
    guard status.state.isFinal, let ended = tasks[task.name] else { return }
    if status.state == .succeeded {
      decision.reasons.append("\(task.spec.item): \(task.spec.step) is done")
      noteAnswer(ended)
      TaskEffects.apply(ended, in: self)
    } else if let failure = status.failure {
      event(
        .warning, failure.code, "\(task.spec.step) of \(task.spec.item) failed: \(failure.message)",
        about: subject(of: task))
      TaskEffects.note(failure, of: ended, in: self)
    }
  }

  /// A poll that brings no news is not written, so this engine has observed the cluster later than its status says.
  private func lastObserved(_ cluster: Cluster, before time: Timestamp) -> Timestamp {
    let written = cluster.status.observedAt ?? .zero
    guard watcher != nil, cluster.status.observedBy == watcher else { return written }
    return max(written, time.adding(seconds: -SiteSnapshot.noticeSeconds))
  }

  func apply(_ seen: ClusterObservation, at time: Timestamp) {
    var seen = seen
    // A member that has never started has no name yet, only the address of its machine.
    for index in seen.etcd.indices where seen.etcd[index].name.hasPrefix("https://") {
      let machine = machines.values.first { seen.etcd[index].name == etcdPeerURL(at: $0.address) }
      if let machine { seen.etcd[index].name = machine.spec.nodeName }
    }
    if cluster?.spec.has(.hosts) == true {
      compareRevision(in: &seen)
      compareVersions(in: &seen)
    }
    updateCluster { cluster in
      let previous = cluster.status.observed
      cluster.status.observed = previous.map { seen.keeping($0, of: lastObserved(cluster, before: time)) } ?? seen
      cluster.status.observedAt = time
      cluster.status.observedBy = watcher
    }
    if seen.hasPivotedUnnoticed == true { updateCluster { $0.status.pivotedAt = $0.status.pivotedAt ?? time } }
    if let machines = seen.machines { follow(machines, at: time, isUp: seen.apiHealthy) }
  }
}
