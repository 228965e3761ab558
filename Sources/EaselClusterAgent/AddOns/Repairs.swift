/// How often each object had to be restored. One that is changed back again and again has a conflict with another controller,
/// and is left alone for longer each time.
struct Repairs {
  /// The repairs in a row that make a conflict.
  static let conflictCount = 3
  /// Seconds without drift after a pause until the count starts over.
  private static let quietSeconds = 600.0

  private struct Record {
    var count: Int
    var next: ContinuousClock.Instant
    var manager: String?
  }

  private var records: [Place: Record] = [:]

  /// Seconds until the object may be restored; zero or less: now.
  func pause(for place: Place, at now: ContinuousClock.Instant = .now) -> Double {
    records[place].map { now.duration(to: $0.next).seconds } ?? 0
  }

  /// - Parameter manager: who had changed it, if that is known.
  mutating func note(_ place: Place, changedBy manager: String?, at now: ContinuousClock.Instant = .now) {
    expire(at: now)
    let count = (records[place]?.count ?? 0) + 1
    let seconds = count < Self.conflictCount ? count : min(3600, 60 << min(count - Self.conflictCount, 6))
    records[place] = Record(count: count, next: now + .seconds(seconds), manager: manager)
  }

  mutating func forget(_ place: Place) { records[place] = nil }

  mutating func expire(at now: ContinuousClock.Instant = .now) {
    records = records.filter { $0.value.next.duration(to: now).seconds < Self.quietSeconds }
  }

  /// In order, each as a sentence.
  func conflicts(among places: some Sequence<Place>) -> [String] {
    guard !records.isEmpty else { return [] }
    return places.filter { records[$0]?.count ?? 0 >= Self.conflictCount }.sorted().map { place in
      "\(records[place]?.manager ?? "another controller") keeps changing \(place)"
    }
  }
}
