import EaselModel
import EaselProcess

/// Holds the store's lease, or waits for it.
///
/// The lease is a row with an epoch; each change of leader raises it, and every commit of an engine names it, so a leader that
/// slept past its lease fails at its next commit whatever it believes. A follower takes over at once where the holder's process has
/// ended, which the kernel tells (`EngineLock`). One that lives and does not renew its lease loses it when that ends in real time, or,
/// should the wall clock be wrong, when the row was watched unchanged for the whole length on the monotonic clock.
package final class Leadership {
  /// How long a lease holds without being renewed.
  package static let leaseMilliseconds: Int64 = 10_000
  /// How often its holder renews it.
  package static let renewMilliseconds: Int64 = 3_000

  private let store: any SiteStore
  private let directory: StateDirectory
  private let holder: String
  private let renewMilliseconds: Int64
  private var lock: EngineLock?
  private var watched: Lease?
  private var watchedSince: Int64 = 0
  private var renewedAt: Int64 = 0
  /// The epoch that this process leads under; nil while it does not lead.
  package private(set) var epoch: Int64?

  package init(
    store: any SiteStore, directory: StateDirectory, holder: String = LeaseHolder.current().description,
    renewMilliseconds: Int64 = Leadership.renewMilliseconds
  ) {
    (self.store, self.directory, self.holder) = (store, directory, holder)
    self.renewMilliseconds = renewMilliseconds
  }

  /// What stood in the way at the last try: somebody else's lease.
  package var other: Lease? { epoch == nil ? watched : nil }

  /// Takes the lease if it is free.
  ///
  /// - Returns: whether this process leads now.
  package func acquire() throws -> Bool {
    if epoch != nil { return true }
    let seen = try store.read { try $0.lease() }
    guard isFree(seen), let lock = try EngineLock(directory, epoch: seen.epoch + 1) else { return false }
    let isTaken = try store.write(epoch: nil) { writer in
      guard try writer.lease() == seen else { return false }
      try writer.setLease(Self.lease(seen.epoch + 1, holder))
      return true
    }
    guard isTaken else { return false }
    (epoch, self.lock) = (seen.epoch + 1, lock)
    renewedAt = MonotonicClock.milliseconds()
    return true
  }

  /// Renews the lease when it is time to.
  ///
  /// - Throws: `LeadershipLost` when another process leads.
  package func renewIfDue() throws {
    if renewIn == 0 { try renew() }
  }

  /// Renews the lease, whether it is time to or not; nothing happens while this process does not lead.
  func renew() throws {
    guard let epoch else { return }
    try store.write(epoch: epoch) { try $0.setLease(Self.lease(epoch, holder)) }
    renewedAt = MonotonicClock.milliseconds()
  }

  /// Runs `body`, which may take longer than the lease holds, and renews that meanwhile.
  package func renewing<T>(during body: () throws -> T) throws -> T {
    guard let epoch else { return try body() }
    // Whether somebody else leads is found out by the next renewal, or commit, after it.
    let result = try LeaseRenewal.during(body, every: renewMilliseconds) { [store, holder] in
      _ = try? store.write(epoch: epoch) { try $0.setLease(Self.lease(epoch, holder)) }
    }
    try renewIfDue()
    return result
  }

  /// Milliseconds until the lease must be renewed; 0 when that is due.
  package var renewIn: Int64 { max(0, renewMilliseconds - (MonotonicClock.milliseconds() - renewedAt)) }

  /// Gives the lease back, if nobody has written anything since `version`: whoever commits after that finds it free and starts
  /// an engine, and whoever committed before is seen by this check. So no intent is left without an engine.
  ///
  /// - Returns: whether the lease was given back.
  package func release(ifStillAt version: Int64?) throws -> Bool {
    guard let epoch else { return true }
    let released = try store.write(epoch: epoch) { writer in
      if let version, try writer.latestVersion() != version { return false }
      // When it ended tells until when hosts were looked at.
      try writer.setLease(Lease(epoch: epoch, holder: "", expiresAt: .wallClock()))
      return true
    }
    if released { forget() }
    return released
  }

  /// Forgets a lease that somebody else has taken.
  package func forget() { (epoch, lock) = (nil, nil) }

  private func isFree(_ lease: Lease) -> Bool {
    let now = MonotonicClock.milliseconds()
    if watched != lease { (watched, watchedSince) = (lease, now) }
    return !lease.isHeld(at: .wallClock()) || !EngineLock.isHeld(directory, epoch: lease.epoch)
      || now - watchedSince > Self.leaseMilliseconds
  }

  /// From now on.
  private static func lease(_ epoch: Int64, _ holder: String) -> Lease {
    let end = Timestamp.wallClock().adding(seconds: Double(leaseMilliseconds) / 1000)
    return Lease(epoch: epoch, holder: holder, expiresAt: end)
  }
}
