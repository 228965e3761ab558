import EaselConsole
import EaselTerminal
import Synchronization

/// What is known of the terminal, once there is one.
final class TerminalReport: Sendable {
  private let facts = Mutex<TerminalFacts?>(nil)

  func note(_ facts: TerminalFacts) { self.facts.withLock { $0 = facts } }

  var lines: [AboutLine] {
    guard let facts = facts.withLock({ $0 }) else { return [] }
    let colours: String =
      switch facts.tier {
      case .mono: "none"
      case .eight: "8"
      case .sixteen: "16"
      case .indexed: "256"
      case .true: "16 million"
      }
    var lines = [
      AboutLine("TERM", facts.wanted == facts.term ? facts.term : "\(facts.wanted), used as \(facts.term)"),
      AboutLine("Colours", colours), AboutLine("Characters", "\(facts.codeset), \(facts.glyphs)"),
    ]
    if facts.refusedPairs > 0 {
      lines.append(AboutLine("Unsupported colours", "\(facts.refusedPairs) pairs"))
    }
    return lines
  }
}
