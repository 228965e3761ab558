import CSys
import EaselProcess
import Glibc

/// Does something again and again on a thread of its own: renews a lease while its holder is busy with something long.
final class LeaseRenewal: Sendable {
  private let interval: Int64
  private let renew: @Sendable () -> Void
  private let isOver = Flag()
  private let wakeup = Wakeup()
  private let ended = csys_eventfd(false)

  private init(_ interval: Int64, _ renew: @escaping @Sendable () -> Void) {
    (self.interval, self.renew) = (interval, renew)
  }

  deinit { close(ended) }

  /// Runs `body` and calls `renew` meanwhile, each time after so many milliseconds.
  static func during<T>(
    _ body: () throws -> T, every interval: Int64, _ renew: @escaping @Sendable () -> Void
  ) rethrows -> T {
    let renewal = LeaseRenewal(interval, renew)
    let own = Unmanaged.passRetained(renewal)
    let failed = csys_thread_start(
      "renew",
      { raw in
        guard let raw else { return }
        Unmanaged<LeaseRenewal>.fromOpaque(raw).takeRetainedValue().run()
      }, own.toOpaque())
    if failed != 0 { own.release() }
    defer {
      renewal.isOver.raise()
      renewal.wakeup.signal()
      if failed == 0 { _ = csys_eventfd_wait(renewal.ended) }
    }
    return try body()
  }

  private func run() {
    while true {
      wakeup.wait(milliseconds: interval)
      if isOver.isRaised { break }
      renew()
    }
    _ = csys_eventfd_signal(ended)
  }
}
