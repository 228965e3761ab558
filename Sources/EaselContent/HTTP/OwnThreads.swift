internal import CSys
internal import EaselModel
internal import Glibc
internal import Synchronization

/// Runs blocking work on a few threads, and reports progress.
package struct OwnThreads: Sendable {
  var count: Int
  /// Called a few times a second, on the thread that waits.
  var tick: @Sendable () -> Void

  package init(count: Int = 4, tick: @escaping @Sendable () -> Void = {}) { (self.count, self.tick) = (count, tick) }

  /// The results for each value, in order. One failure does not stop the others.
  ///
  /// - Throws: everything that failed, as one error.
  package func map<Value: Sendable, Result: Sendable>(
    _ values: [Value], _ work: @escaping @Sendable (Value) throws -> Result
  ) throws -> [Result] {
    let batch = Batch(values.count) { index in try work(values[index]) }
    try batch.run(threads: min(count, values.count), tick)
    return try batch.results()
  }
}

private final class Batch<Result: Sendable>: Sendable {
  private struct State {
    var next = 0
    var running = 0
    var results: [Swift.Result<Result, any Error>?]
  }

  private let state: Mutex<State>
  private let ended = csys_eventfd(true)
  private let count: Int
  private let work: @Sendable (Int) throws -> Result

  init(_ count: Int, _ work: @escaping @Sendable (Int) throws -> Result) {
    (self.count, self.work) = (count, work)
    state = Mutex(State(results: Array(repeating: nil, count: count)))
  }

  deinit { _ = close(ended) }

  func run(threads: Int, _ tick: () -> Void) throws {
    for _ in 0..<threads {
      state.withLock { $0.running += 1 }
      let context = Unmanaged.passRetained(Thread(body: loop)).toOpaque()
      let error = csys_thread_start(
        "content",
        { context in
          guard let context else { return }
          Unmanaged<Thread>.fromOpaque(context).takeRetainedValue().body()
        }, context)
      guard error != 0 else { continue }
      Unmanaged<Thread>.fromOpaque(context).release()
      state.withLock { $0.running -= 1 }
      throw EaselError(.failed, .outOfMemory, "starting a thread: \(String(cString: strerror(error)))")
    }
    while state.withLock({ $0.running > 0 }) {
      _ = csys_poll(ended, Int32(CSYS_READABLE), 200)
      tick()
    }
  }

  func results() throws -> [Result] {
    let all = state.withLock { $0.results }
    let problems = all.compactMap { result -> EaselError? in
      guard case .failure(let error)? = result else { return nil }
      return error as? EaselError ?? EaselError(.failed, .unexpected, "\(error)")
    }
    if let error = EaselError.all(problems) { throw error }
    return try all.compactMap { try $0?.get() }
  }

  private func loop() {
    while let index = state.withLock({ state -> Int? in
      guard state.next < count else { return nil }
      defer { state.next += 1 }
      return state.next
    }) {
      let result = Swift.Result { try work(index) }
      state.withLock { state in
        state.results[index] = result
        // The others would fail in the same way.
        if case .failure(let error as EaselError) = result,
          error.is(.contentDiskFull, .contentMediumGone, .transferStopped)
        {
          state.next = count
        }
      }
    }
    state.withLock { $0.running -= 1 }
    _ = csys_eventfd_signal(ended)
  }
}

private final class Thread {
  let body: () -> Void
  init(body: @escaping () -> Void) { self.body = body }
}
