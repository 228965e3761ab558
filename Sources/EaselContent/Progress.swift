internal import CSys
internal import EaselModel
internal import Synchronization

/// The progress of a transfer.
package final class Progress: Sendable {
  package struct State: Sendable {
    /// Bytes.
    package fileprivate(set) var total: Int64 = 0
    package fileprivate(set) var done: Int64 = 0
    /// The part of `done` that existed before; not included in the rate.
    package fileprivate(set) var found: Int64 = 0
    /// Files that are complete, of those that were asked for.
    package fileprivate(set) var files = (done: 0, total: 0)
    /// The files being transferred, in order.
    package fileprivate(set) var current: [String] = []
    /// Messages that were not printed yet: completed files, pauses after failures.
    fileprivate var news: [String] = []
    /// Milliseconds and bytes, the oldest first: the rate of the last looks.
    fileprivate var samples: [(time: Int64, bytes: Int64)] = []
    fileprivate var isStopped = false
  }

  private let state = Mutex(State())

  package init() {}

  package var now: State { state.withLock { $0 } }

  /// How it goes, in a line: `120 MB of 430 MB  12 MB/s  25s left  kubelet v1.35.6 amd64`. For who looks a few times a second.
  package func line() -> String {
    state.withLock { state in
      state.samples.append((csys_boot_milliseconds(), state.done - state.found))
      if state.samples.count > 50 { state.samples.removeFirst() }
      guard state.total > 0 else { return "asking what is needed" }
      var parts = ["\(megabytes(state.done)) of \(megabytes(max(state.total, state.done)))"]
      if let first = state.samples.first, let last = state.samples.last, last.time > first.time,
        last.bytes > first.bytes
      {
        let rate = Double(last.bytes - first.bytes) / Double(last.time - first.time) * 1000
        parts.append("\(megabytes(Int64(rate)))/s")
        if state.total > state.done { parts.append("\((Double(state.total - state.done) / rate).asDuration) left") }
      }
      return (parts + (state.current.isEmpty ? [] : [state.current.joined(separator: ", ")])).joined(separator: "  ")
    }
  }

  /// The new messages since the last call.
  package func takeNews() -> [String] {
    state.withLock { state in
      defer { state.news = [] }
      return state.news
    }
  }

  /// Ends the transfer as soon as its next bytes come; what is there stays for the next one.
  package func stop() { state.withLock { $0.isStopped = true } }

  /// - Throws: `TransferStopped` (interrupted) when it was told to stop.
  func check() throws {
    guard state.withLock({ $0.isStopped }) else { return }
    throw EaselError(
      .interrupted, .transferStopped, "the transfer was stopped", advice: "repeat it to resume")
  }

  func expect(_ bytes: Int64, files: Int = 0) {
    state.withLock { state in
      state.total += bytes
      state.files.total += files
    }
  }

  func add(_ bytes: Int64, found: Bool = false) {
    state.withLock { state in
      state.done += bytes
      if found { state.found += bytes }
    }
  }

  func begin(_ name: String) { state.withLock { $0.current.append(name) } }

  func end(_ name: String) {
    state.withLock { state in
      if let index = state.current.firstIndex(of: name) { state.current.remove(at: index) }
      state.files.done += 1
    }
  }

  func tell(_ line: String) { state.withLock { $0.news.append(line) } }
}
