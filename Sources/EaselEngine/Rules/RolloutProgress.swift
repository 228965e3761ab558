internal import EaselModel

/// How far the clusters of one rollout are, and whose turn it is.
struct RolloutProgress: Sendable {
  struct Member: Equatable {
    /// A stopped cluster can still be retried. A deferred one cannot be reached, and holds nobody up.
    enum State { case pending, deferred, healthy, stopped, failed }

    let name: String
    let wave: RolloutWave
    let state: State

    /// - Parameter operation: the rollout's, unless it has ended.
    init(_ cluster: Cluster, wave: RolloutWave, operation: Operation?, profiles: Objects<Profile>) {
      (name, self.wave) = (cluster.name, wave)
      if let operation {
        state =
          operation.status.phase == .stopped
          ? .stopped : wave.hasStarted == nil && !cluster.isReachable ? .deferred : .pending
        return
      }
      let phases = AddOn.of(cluster, profile: profiles.composed(for: cluster.spec)).map(\.status.phase)
      if !cluster.spec.profiles.contains(wave.profile) || phases.contains(.failed) {
        state = .failed
      } else {
        state = phases.allSatisfy { $0 == .healthy } ? .healthy : cluster.isReachable ? .pending : .deferred
      }
    }
  }

  enum Verdict { case start, wait(String), abort(String) }

  private var members: [UID: Member] = [:]

  /// - Returns: the clusters whose turn may have come. Waking all would take quadratic time.
  mutating func update(_ uid: UID, to member: Member?) -> [UID] {
    let old = members[uid]
    guard old != member else { return [] }
    members[uid] = member
    let concernsAll = [old, member].contains { $0?.state == .stopped || $0?.state == .failed }
    let front = members.values.lazy.filter { $0.state == .pending }.map(\.wave.index).min() ?? .max
    return members.filter { $0.value.wave.hasStarted == nil && (concernsAll || $0.value.wave.index <= front) }.map(
      \.key)
  }

  func verdict(for wave: RolloutWave) -> Verdict {
    // A deferred cluster also respects the failures of those that have overtaken it.
    let failures = members.values.filter {
      [.stopped, .failed].contains($0.state) && ($0.wave.index < wave.index || $0.wave.hasStarted == true)
    }
    if failures.count > wave.maxFailures {
      let names = failures.sorted { ($0.wave.index, $0.name) < ($1.wave.index, $1.name) }.prefix(
        min(wave.maxFailures, 7) + 1
      ).map(\.name).joined(separator: ", ")
      return failures.count { $0.state == .failed } > wave.maxFailures
        ? .abort("the rollout has failed at \(names)") : .wait("the rollout has stopped at \(names)")
    }
    let earlier = Set(members.values.lazy.filter { $0.wave.index < wave.index }.map(\.state))
    if earlier.contains(.pending) { return .wait("waits until the clusters before it are healthy") }
    // Otherwise a large wave would be the first to try the version.
    if wave.labels != nil, earlier.contains(.deferred), !earlier.contains(.healthy) {
      return .wait("waits until a cluster of an earlier wave can be reached")
    }
    return .start
  }
}

extension Cluster {
  var isReachable: Bool { status.observed?.apiHealthy == true }
}
