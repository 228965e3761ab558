import EaselKube
import EaselModel
import Synchronization

/// Makes one of several agents act: the holder of the Lease `easel-agent`.
///
/// A holder renews it every `renewal` and stops at two thirds of `duration` without success; another takes it after the whole of
/// `duration` without a change, by its own clock. So clocks need not agree, and two never act at once.
struct Leadership: Sendable {
  static let name = "easel-agent"

  let cluster: KubeClient
  let identity: String
  var duration = 45.0
  var renewal = 15.0
  let log: @Sendable (String) -> Void

  /// Waits for the lease, does the work while it is held, and cancels the work when it is lost.
  ///
  /// - Throws: `LeaseLost`, or what the work throws.
  func lead(_ work: @escaping @Sendable () async throws -> Void) async throws {
    let lease = try await acquire()
    log("\(identity) leads")
    defer { log("\(identity) leads no more") }
    try await withThrowingTaskGroup(of: Void.self) { group in
      group.addTask { try await work() }
      group.addTask { try await keep(lease) }
      defer { group.cancelAll() }
      do { try await group.next() } catch let error as CancellationError {
        group.cancelAll()
        // The work has ended: the next one need not wait. A task of its own, because this one is cancelled.
        while (try? await group.next()) != nil {}
        await Task { await release() }.value
        throw error
      }
    }
  }

  private func release() async {
    _ = try? await within(seconds: 3) {
      var lease = try await cluster.get(.lease, Self.name, in: ClusterResource.namespace)
      guard lease.spec.holderIdentity.string == identity else { return }
      lease.spec.holderIdentity = ""
      try await cluster.replace(lease)
    }
  }

  private func acquire() async throws -> KubeObject {
    let bell = Bell()
    let followed = Followed(
      cluster.watch(.lease, in: ClusterResource.namespace, fields: "metadata.name=\(Self.name)"), bell: bell, log: log
    ) { $0 }
    var known = ""
    var changed = ContinuousClock.now
    while true {
      try Task.checkCancellation()
      var isFree = false
      if followed.isCurrent {
        let lease = followed.values.first?.value
        if lease?.resourceVersion ?? "" != known { (known, changed) = (lease?.resourceVersion ?? "", .now) }
        let holder = lease?.spec.holderIdentity.string ?? ""
        isFree = holder.isEmpty || holder == identity || changed.duration(to: .now) >= .seconds(duration)
        if isFree, let taken = try await take(lease) { return taken }
      }
      let rest = max(1, duration - changed.duration(to: .now).seconds)
      await bell.wait(seconds: isFree ? Double.random(in: 2...5) : rest)
    }
  }

  /// - Returns: nil if another one was faster, or the server does not respond.
  private func take(_ lease: KubeObject?) async throws -> KubeObject? {
    do {
      guard let lease else {
        return try await cluster.create(
          renewed(KubeObject(.lease, Self.name, in: ClusterResource.namespace, ["spec": ["leaseTransitions": 0]])))
      }
      var mine = renewed(lease)
      mine.spec.leaseTransitions = .int((lease.spec.leaseTransitions.int ?? 0) + 1)
      return try await cluster.replace(mine)
    } catch let error as EaselError {
      if error.category != .conflict { log(error.description) }
      return nil
    }
  }

  private func keep(_ lease: KubeObject) async throws {
    var lease = lease
    var renewedAt = ContinuousClock.now
    while true {
      try await Task.sleep(for: .seconds(renewal * Double.random(in: 0.9...1)))
      let start = ContinuousClock.now
      let rest = duration * 2 / 3 - renewedAt.duration(to: start).seconds
      let next = renewed(lease)
      // A request that nobody answers must not outlast the lease.
      let answer = try await within(seconds: rest) {
        while true {
          do { return try await cluster.replace(next) } catch let error as EaselError where error.category != .conflict
          {
            log(error.description)
            try await Task.sleep(for: .seconds(1))
          }
        }
      }
      guard let answer else {
        throw EaselError(.conflict, .leaseLost, "the lease was not renewed in time")
      }
      (lease, renewedAt) = (answer, start)
    }
  }

  private func renewed(_ lease: KubeObject) -> KubeObject {
    var lease = lease
    lease.spec.holderIdentity = .string(identity)
    lease.spec.leaseDurationSeconds = .int(Int(duration.rounded(.up)))
    // Kubernetes wants microseconds here.
    lease.spec.renewTime = .string(Timestamp.wallClock().description.dropLast() + "000Z")
    return lease
  }
}

/// The result of an operation, or nil if it takes longer.
func within<T: Sendable>(seconds: Double, _ operation: @escaping @Sendable () async throws -> T) async throws -> T? {
  try await withThrowingTaskGroup(of: T?.self) { group in
    group.addTask { try await operation() }
    group.addTask {
      try await Task.sleep(for: .seconds(max(0, seconds)))
      return nil
    }
    defer { group.cancelAll() }
    return try await group.next() ?? nil
  }
}

extension Bell {
  /// Waits until it rings, at most so long.
  package func wait(seconds: Double) async { _ = try? await within(seconds: seconds) { try await self.wait() } }
}

extension Duration {
  var seconds: Double { Double(components.seconds) + Double(components.attoseconds) / 1e18 }
}
