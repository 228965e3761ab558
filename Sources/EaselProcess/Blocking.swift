import CSys
import Synchronization

/// Runs asynchronous work to its end on the calling thread: for the main thread of commands. Must never be called from a task,
/// whose thread Swift needs for others.
package func blocking<T: Sendable>(_ work: @escaping @Sendable () async throws -> T) throws -> T {
  let box = ResultBox<T>()
  let wakeup = Wakeup()
  Task.detached {
    let value: Result<T, any Error>
    do { value = .success(try await work()) } catch { value = .failure(error) }
    box.result.withLock { $0 = value }
    wakeup.signal()
  }
  while true {
    if let value = box.result.withLock({ $0 }) { return try value.get() }
    wakeup.wait(milliseconds: 1000)
  }
}

/// Runs work on a new thread, which ends with it.
package func onOwnThread(_ work: @escaping @Sendable () -> Void) {
  final class Box: Sendable {
    let work: @Sendable () -> Void
    init(_ work: @escaping @Sendable () -> Void) { self.work = work }
  }
  let context = Unmanaged.passRetained(Box(work)).toOpaque()
  let failed = csys_thread_start(
    "work",
    { raw in
      guard let raw else { return }
      Unmanaged<Box>.fromOpaque(raw).takeRetainedValue().work()
    }, context)
  // Without threads the work is done here, late but not never.
  if failed != 0 { Unmanaged<Box>.fromOpaque(context).takeRetainedValue().work() }
}

/// Runs work that blocks on a thread of its own and suspends until it is done.
package func onOwnThread<T: Sendable>(_ work: @escaping @Sendable () throws -> T) async throws -> T {
  try await withCheckedThrowingContinuation { continuation in
    onOwnThread { () -> Void in continuation.resume(with: Result { try work() }) }
  }
}

private final class ResultBox<T: Sendable>: Sendable {
  let result = Mutex<Result<T, any Error>?>(nil)
}
