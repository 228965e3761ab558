import EaselKube
import EaselModel

extension ClusterMove {
  /// Waits until the controllers of a side have written on each object that it is paused, or no longer paused.
  ///
  /// - Throws: `NotAcknowledged` with the objects that are left when patience ends.
  func wait(for objects: [KubeObject], on side: ManagementCluster, paused: Bool) async throws {
    let acknowledging = Set(objects.filter { $0.pausedCondition != nil }.map(\.kind))
    // On the target they are other objects of the same names.
    let waiting = objects.filter {
      side.uid != source.uid || !$0.isSettled(paused: paused, acknowledges: acknowledging.contains($0.kind))
    }
    guard !waiting.isEmpty else { return }
    let left = try await withThrowingTaskGroup(of: [String]?.self) { group in
      for (kind, members) in Dictionary(grouping: waiting, by: \.kind) {
        group.addTask {
          try await unsettled(Set(members.map(\.name)), of: kind, on: side) {
            $0.isSettled(paused: paused, acknowledges: acknowledging.contains(kind))
          }
        }
      }
      group.addTask {
        let end = ContinuousClock.now + .seconds(patience)
        var pause = wakeDelay
        while (try? await Task.sleep(until: min(end, .now + pause))) != nil, ContinuousClock.now < end {
          try? await wake(waiting, on: side) {
            $0.isSettled(paused: paused, acknowledges: acknowledging.contains($0.kind))
          }
          pause = min(pause * 2, .seconds(30))
        }
        return nil
      }
      var left: [String] = []
      var kinds = Set(waiting.map(\.kind)).count
      while kinds > 0, let result = try await group.next() {
        if let result { (kinds, left) = (kinds - 1, left + result) } else { group.cancelAll() }
      }
      group.cancelAll()
      return left
    }
    guard !left.isEmpty else { return }
    throw EaselError(
      .failed, .notAcknowledged,
      "the controllers of \(side.name) have not acknowledged in \(Int(patience)) s that \(name) is "
        + "\(paused ? "paused" : "active"): \(left.sorted().joined(separator: ", "))",
      advice: "check that the providers run on \(side.name)")
  }

  /// Changes the objects that have not answered, and changes them back. Some controllers do not watch the Cluster, and would notice its
  /// pause only at their resync, every ten minutes.
  private func wake(_ objects: [KubeObject], on side: ManagementCluster, isSettled: (KubeObject) -> Bool) async throws {
    let names = Set(objects.map(\.description))
    let current = try await inParallel(Array(Set(objects.map(\.kind)))) {
      try await side.client.list($0, in: namespace).objects
    }
    let silent = current.joined().filter { names.contains($0.description) && !isSettled($0) }
    // Not cancelled in between: the answer to the first change is what ends the wait.
    _ = try await Task {
      try await inParallel(silent) { object in
        for value: JSON in ["", .null] {
          try await side.client.patch(
            object.kind, object.name, in: namespace, ["metadata": ["annotations": [MoveLabel.wake: value]]])
        }
      }
    }.value
  }

  /// - Returns: what is left when the task is cancelled.
  private func unsettled(
    _ names: Set<String>, of kind: KubeKind, on side: ManagementCluster, isSettled: (KubeObject) -> Bool
  ) async throws -> [String] {
    var names = names
    do {
      for try await event in side.client.watch(kind, in: namespace) {
        switch event {
        case .changed(let object) where isSettled(object): names.remove(object.name)
        case .deleted(let object): names.remove(object.name)
        default: continue
        }
        if names.isEmpty { break }
      }
    } catch is CancellationError {}
    return names.map { "\(kind) \($0)" }
  }
}

extension KubeObject {
  var pausedCondition: JSON? { conditions.first { $0.type == "Paused" } }

  /// - Parameter acknowledges: whether the controller of its kind writes the condition at all.
  func isSettled(paused: Bool, acknowledges: Bool) -> Bool {
    guard paused else { return pausedCondition?.status != "True" }
    return json.metadata.annotations[MoveLabel.blocked] == .null && (!acknowledges || pausedCondition?.status == "True")
  }
}
