package import EaselEngine
package import EaselModel

/// Hands tasks to the simulated world, whose clock is the site's. Where the world is kept in the store, it is written in the same
/// transactions as what was seen in it: so separate processes, one after the other, live in one world.
package final class SimulatedExecutor: Executor {
  /// Real time, for a world that people watch.
  package struct Pace {
    /// How many times faster than real time the world's clock runs; nil is as fast as possible.
    package var times: Double?
    /// In milliseconds.
    package var clock: () -> Int64
    package var wait: (_ milliseconds: Int64) -> Void

    package init(times: Double?, clock: @escaping () -> Int64, wait: @escaping (_ milliseconds: Int64) -> Void) {
      (self.times, self.clock, self.wait) = (times, clock, wait)
    }
  }

  /// Milliseconds of virtual time that are played at once when nobody watches: what happens within goes into one commit.
  private static let stride: Int64 = 1000

  package var world: SimulatedWorld
  package private(set) var now: Timestamp
  /// In whose name tasks are handed out.
  package var sender: HostOwner
  /// Nil where somebody else moves the clock, and keeps the world.
  private let pace: Pace?
  private var seen: [ObservationWithSecrets] = []
  /// Changed and not yet on disk; nil for a part that is gone.
  private var parts: [String: [UInt8]?] = [:]
  private var savedNow: Timestamp
  /// Where virtual and real time were tied together, when there is a pace.
  private var anchor: (virtual: Timestamp, real: Int64)
  /// The time that the clock is waiting to leap to; nil right after a leap.
  private var awaited: Timestamp?

  package init(_ world: SimulatedWorld, now: Timestamp, sender: HostOwner, pace: Pace? = nil) {
    (self.world, self.now, self.sender, self.pace) = (world, now, sender, pace)
    savedNow = now
    anchor = (now, pace?.clock() ?? 0)
  }

  package func update(_ site: Site) {}

  package func watch(_ hosts: [Host]) {
    notice(hosts)
    // A world that is not kept here may be another site's too.
    guard pace != nil, world.hosts.count > hosts.count else { return }
    let known = Set(hosts.map(\.uid))
    for uid in world.hosts.keys where !known.contains(uid) { world.forgetHost(uid) }
  }

  package func notice(_ hosts: [Host]) { for host in hosts { world.ensureHost(host) } }

  package func start(_ tasks: [DurableTask]) { for task in tasks { world.start(task, from: sender, now: now) } }
  package func recover(_ tasks: [DurableTask]) { for task in tasks { world.ask(task, from: sender, now: now) } }
  package func cancel(_ tasks: [DurableTask]) { for task in tasks { world.cancel(task.uid, now: now) } }
  package func look(_ looks: [ObservationRequest]) { for look in looks { world.look(look, now: now) } }

  package func take() -> [ObservationWithSecrets] {
    defer { seen = [] }
    return seen
  }

  package func save(in writer: any StoreWriter) throws {
    guard pace != nil else { return }
    for (key, bytes) in world.takeChangedParts() { parts.updateValue(bytes, forKey: key) }
    for (key, bytes) in parts { try writer.setWorldPart(key, bytes) }
    guard now != savedNow, var site = try writer.object(Site.self, uid: sender.site) else { return }
    site.status.simulatedNow = now
    try writer.put(site, expecting: nil)
  }

  package func saved() {
    parts = [:]
    savedNow = now
  }

  package func idle(until deadline: Timestamp?, milliseconds: Int64) -> Bool {
    let next = [world.nextEvent(), deadline].compactMap { $0 }.min()
    let comesSoon = next.map { $0.seconds(since: now) < SimulatedWorld.longestLeap } ?? false
    guard let pace else { return comesSoon }
    // New work starts at the time at which the clock has stood. It must not be charged with the pause.
    if let next, let awaited, next < awaited { anchor = (now, pace.clock()) }
    awaited = next ?? .never
    if let next, let times = pace.times {
      let elapsed = Double(pace.clock() - anchor.real) * times
      let virtual = anchor.virtual.adding(seconds: elapsed / 1000)
      if next <= virtual {
        awaited = nil
        advance(to: virtual)
        return true
      }
      pace.wait(min(milliseconds, Int64(Double(next.milliseconds - virtual.milliseconds) / times) + 1))
    } else if let next, comesSoon {
      advance(to: Timestamp(milliseconds: (next.milliseconds / Self.stride + 1) * Self.stride))
    } else {
      pace.wait(milliseconds)
    }
    return comesSoon
  }

  /// Whether something was seen that the engine has not taken yet.
  var hasNews: Bool { !seen.isEmpty }

  package var isUnderWay: Bool { world.nextEvent() != nil }

  /// Lets the world go on to a time. Returns what was seen on the way, which the engine takes next.
  @discardableResult
  package func advance(to time: Timestamp) -> [Observation] {
    let new = world.advance(to: time)
    hear(new, now: time)
    return new
  }

  /// Takes in what was seen in the world by others.
  package func hear(_ new: [Observation], now time: Timestamp) {
    now = max(now, time)
    seen += new.map { ObservationWithSecrets(observation: $0) }
  }

  package func end() {}
}
