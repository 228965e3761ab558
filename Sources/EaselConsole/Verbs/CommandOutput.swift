internal import EaselModel
internal import EaselTerminal

/// Gives what a command has printed the look of the console's own pages.
enum CommandOutput {
  /// Other first words may be names, whose case must stay.
  private static let sentenceStarts: Set<Substring> = [
    "the", "this", "these", "no", "nothing", "created", "written", "wrote", "removed", "changed", "accepted", "invited",
    "added", "backed", "published", "warning:", "note:",
  ]

  static func lines(_ text: some StringProtocol) -> [[Span]] {
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false).drop(while: \.isEmpty).suffix(
      UnitLog.lineLimit)
    while lines.last?.isEmpty == true { lines.removeLast() }
    return lines.map { line(String($0)) }
  }

  /// The colour of a word that names a state.
  static func style(of word: some StringProtocol) -> Style {
    switch word.lowercased().prefix(while: { $0 != ":" }) {
    case "critical", "failed", "wrong", "stopped", "problem": .critical
    case "warning", "degraded", "blocked": .warning
    case "ok", "ready", "running", "succeeded", "resolved", "healthy": .ok
    case "note", "notice": .info
    default: .plain
    }
  }

  private static func line(_ text: String) -> [Span] {
    let indent = text.prefix { $0 == " " }
    let first = text.dropFirst(indent.count).prefix { $0 != " " }
    let rest = text.dropFirst(indent.count + first.count)
    if indent.isEmpty, first.first?.isUppercase == true,
      text.hasSuffix(":") || rest.contains("  ") && !text.contains(where: \.isLowercase)
    {
      return [Span(text, .heading)]
    }
    if indent.isEmpty, sentenceStarts.contains(first), !rest.hasPrefix("  ") {
      return [Span(Words.prose(text).withCapital, style(of: first))]
    }
    let isLabel = first.hasSuffix(":") || rest.hasPrefix("  ")
    return [Span(String(indent + first), isLabel ? style(of: first) : .plain), Span(String(rest))]
  }
}

extension String {
  var withCapital: String { prefix(1).uppercased() + dropFirst() }
}
