import EaselContent
import EaselRuntime

/// How a transfer goes, on standard error: on a terminal in one line that is kept up to date, elsewhere a line for each file.
struct TransferLine: Sendable {
  private let progress: Progress
  private let isTerminal = Terminal.errorIsTerminal

  init(_ progress: Progress) { self.progress = progress }

  func show() {
    tellNews()
    guard isTerminal else { return }
    Terminal.clearLine(2)
    Terminal.write(String(progress.line().escapingControls.prefix(Terminal.width - 1)), to: 2)
  }

  /// Says the last news and leaves an empty line.
  func end() {
    tellNews()
    if isTerminal { Terminal.clearLine(2) }
  }

  private func tellNews() {
    let news = progress.takeNews()
    if isTerminal, !news.isEmpty { Terminal.clearLine(2) }
    for line in news { Terminal.err(line) }
  }
}
