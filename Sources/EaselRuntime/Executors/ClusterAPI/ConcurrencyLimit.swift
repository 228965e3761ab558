/// Lets a few tasks work at a time, in the order in which they come.
actor ConcurrencyLimit {
  /// For what all clusters of a site can need at the same moment.
  static let background = ConcurrencyLimit(2)

  private var free: Int
  private var queue: [CheckedContinuation<Void, Never>] = []

  init(_ count: Int) { free = count }

  func run<Result: Sendable>(_ work: @Sendable () async throws -> Result) async rethrows -> Result {
    if free > 0 { free -= 1 } else { await withCheckedContinuation { queue.append($0) } }
    defer { if queue.isEmpty { free += 1 } else { queue.removeFirst().resume() } }
    return try await work()
  }
}
