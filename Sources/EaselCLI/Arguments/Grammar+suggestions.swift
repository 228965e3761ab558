import EaselModel

extension Grammar {
  /// What to type instead of a word that is no verb of a command.
  ///
  /// - Parameter next: the word after it.
  func advice(for word: String, before next: String?, in invocation: Invocation) -> Advice {
    let names = invocation.command.shownSubcommands.map(\.name)
    let isRoot = invocation.path == root.name
    if isType(word) {
      let verbs = verbs(for: word)
      let nearest = isRoot ? next.flatMap { suggestion($0, among: verbs) } : nil
      return nearest ?? "the verbs for \(word) are: \(verbs.joined(separator: ", "))"
    }
    guard isRoot else {
      if let nearest = suggestion(word, among: names) { return nearest }
      let example = names.contains("cluster") ? "; for a cluster: \(invocation.path) cluster \(word.shellWord)" : ""
      return "one of: \(names.joined(separator: ", "))\(example)"
    }
    if let next, isType(next), let nearest = suggestion(word, among: verbs(for: next)) { return nearest }
    let meant =
      root.shownSubcommands.filter { $0.subcommand(word) != nil }.map { "\($0.name) \(word)" }
      + names.filter { word.count >= 3 && $0.hasPrefix(word) }
    if !meant.isEmpty { return "did you mean \(meant.joined(separator: " or "))?" }
    return suggestion(word, among: names + ["cluster"]) ?? "see: \(root.name) --help"
  }

  private func verbs(for noun: String) -> [String] {
    let words = root.shownSubcommands.flatMap { [$0] + $0.shownSubcommands }.map(\.name)
    return Set(words).filter { path(verb: $0, noun: noun) != nil }.sorted()
  }
}

extension CommandDefinition {
  var shownSubcommands: [CommandDefinition] { subcommands.filter { !$0.hidden } }
}
