import EaselModel

/// Limits how many clusters are polled for the first time at once. A first poll opens connections and reads everything, so at a fixed
/// rate they would pile up on a slow machine, and the memory of that peak would stay in use.
struct FirstPollQueue {
  static let limit = 20
  /// A cluster that does not respond gives up its slot after this time.
  static let slotTimeout = Duration.seconds(1)

  private var waiting: ArraySlice<UID> = []
  private var startedAt: [UID: ContinuousClock.Instant] = [:]

  mutating func add(_ uid: UID) { waiting.append(uid) }

  /// Takes a cluster out of the queue, or frees its slot.
  mutating func remove(_ uid: UID) {
    if startedAt.removeValue(forKey: uid) == nil { waiting.removeAll { $0 == uid } }
  }

  /// The clusters that may start now.
  mutating func admit(at now: ContinuousClock.Instant) -> [UID] {
    startedAt = startedAt.filter { $0.value.duration(to: now) < Self.slotTimeout }
    let admitted = Array(waiting.prefix(Self.limit - startedAt.count))
    waiting.removeFirst(admitted.count)
    for uid in admitted { startedAt[uid] = now }
    return admitted
  }
}
