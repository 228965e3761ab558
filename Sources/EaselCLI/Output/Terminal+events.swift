import EaselConsole
import EaselModel
import EaselSiteAPI
import Synchronization

extension Terminal {
  private static let showsProgress = Atomic(false)

  /// Shows what a site reports on standard error, and asks its questions. Progress is one line, and only on a terminal.
  @Sendable static func show(_ event: RequestEvent) -> Bool? {
    if showsProgress.exchange(false, ordering: .relaxed) { clearLine(2) }
    switch event {
    case .message(let text): err(text)
    case .progress(let line):
      embedded?.show(progress: line)
      if embedded == nil, errorIsTerminal, !line.isEmpty {
        write(String(line.escapingControls.prefix(width - 1)), to: 2)
        showsProgress.store(true, ordering: .relaxed)
      }
      return !Interrupts.isCaught
    case .hostKey(let host, let keys, let previous) where canAsk:
      let before = previous.map { "Another key was confirmed before:\n  \($0)\n" } ?? ""
      let shown = keys.joined(separator: "\n  ")
      return ask("\(host) presents this key, which is not known yet:\n  \(shown)\n\(before)Is it correct? [yes/no] ")
        == "yes"
    case .hostKey: break
    }
    return nil
  }
}
