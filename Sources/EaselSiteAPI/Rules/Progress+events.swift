package import EaselContent

extension Progress {
  /// Runs a transfer, and reports its progress to an observer, which can stop it.
  package func reporting<T>(
    to observer: @escaping RequestObserver, _ run: (_ tick: @escaping @Sendable () -> Void) throws -> T
  ) rethrows -> T {
    @Sendable func report(_ line: String) {
      for text in takeNews() { _ = observer(.message(text: text)) }
      if observer(.progress(line: line)) == false { stop() }
    }
    defer { report("") }
    return try run { report(self.line()) }
  }
}

extension Pull {
  package func run(to folder: String, observer: @escaping RequestObserver) throws -> Result {
    try progress.reporting(to: observer) { tick in
      var pull = self
      pull.tick = tick
      return try pull.run(to: folder)
    }
  }
}
