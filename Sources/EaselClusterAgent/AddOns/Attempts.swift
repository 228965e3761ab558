/// How often something had to be done again, and when it may be done next: later and later, and not at the same moment everywhere.
struct Attempts {
  private(set) var error: String?
  private var count = 0
  private var next = ContinuousClock.now

  /// Seconds until the next attempt; zero or less: now.
  var rest: Double { ContinuousClock.now.duration(to: next).seconds }

  mutating func fail(_ error: String) {
    self.error = error
    wait(first: 5)
  }

  /// For what may work in a moment without a change.
  mutating func poll() { wait(first: 1, longest: count < 60 ? 10 : 60) }

  private mutating func wait(first: Double, longest: Double = 300) {
    // Long after the last time it is the first time again.
    if rest < -600 { count = 0 }
    next = .now + .seconds(min(longest, first * Double(1 << min(count, 16))) * Double.random(in: 0.75...1))
    count += 1
  }
}
