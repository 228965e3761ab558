internal import EaselTerminal

/// Commands in words. There is no visible completion in linear mode, so an incomplete word works only if it matches a
/// single page.
extension PlainConsole {
  /// Runs a command in words.
  func go(_ text: String) async -> Outcome {
    let words = text.hasPrefix(":") ? String(text.dropFirst()) : text
    let surroundings = user.app.surroundings
    let meant = Destination.brief(words)
    let found = Destination.matches(meant, surroundings)
    if Destination.typed(meant, surroundings) != nil || found.isEmpty && Destination.command(words, surroundings) != nil
    {
      return await hand(words)
    }
    if let destination = Self.meaning(of: meant, among: found) {
      if case .global(let action) = destination.action, let refusal = refusal(of: action, destination.words) {
        return refusal
      }
      if case .ask(let verb) = destination.action { return await hand(verb) }
      return await hand(destination.words)
    }
    if surroundings.site == nil, surroundings.environment.hasSite {
      say("  " + tr("the site has not responded yet: type it again"))
      return .said
    }
    let candidates = found.filter { destination in
      if case .ask(let verb) = destination.action, !verb.hasPrefix(meant.lowercased()) { return false }
      return !isOfScreens(destination)
    }.map(\.words)
    if candidates.isEmpty {
      let near = Destination.near(meant, in: Destination.all(surroundings)).filter { !isOfScreens($0) }.map(\.words)
      say(
        "  " + tr("nothing has that name") + near.joined(separator: ", ").prefixed("; " + tr("similar:") + " "))
      return .said
    }
    let more = candidates.count > 6 ? ", ..." : ""
    say("  " + tr("\(words) is ambiguous; type it in full: \(candidates.prefix(6).joined(separator: ", "))\(more)"))
    return .said
  }

  /// The exact match, the only object with that name, or the only page with that prefix; never an action that changes
  /// the site.
  private static func meaning(of text: String, among found: [Destination]) -> Destination? {
    let text = text.lowercased()
    let whole = found.first { destination in
      if case .ask(let verb) = destination.action, verb == text { return true }
      return destination.words.lowercased() == text
    }
    if let whole { return whole }
    let named = found.filter {
      ["cluster \(text)", "host \(text)", "operation \(text)"].contains($0.words.lowercased())
    }
    if !named.isEmpty { return named.count == 1 ? named[0] : nil }
    let count = text.split(separator: " ").count
    let begun = found.filter { destination in
      guard !destination.changes, destination.words.split(separator: " ").count == count else { return false }
      switch destination.action {
      case .open, .root: return destination.words.lowercased().hasPrefix(text)
      default: return false
      }
    }
    return begun.count == 1 ? begun[0] : nil
  }

  /// Runs words, already resolved, through the `:` command line.
  private func hand(_ words: String) async -> Outcome {
    await press(.character(":"))
    user.paste(words)
    await press(.enter)
    return await finishTyping()
  }

  private func isOfScreens(_ destination: Destination) -> Bool {
    if case .global(let action) = destination.action {
      Self.ofScreens.contains(action) || Self.ofClipboards.contains(action)
    } else {
      false
    }
  }

  // Help

  /// The help for one command.
  func explain(_ word: String) -> Outcome {
    let own: [String: String] = [
      "quit": tr("leaves Easel; operations continue"),
      "back": tr("goes back, or cancels a question"),
      "help": tr("lists the commands of this page"), "more": tr("prints the next part of a long page"),
      "less": tr("prints the previous part"), "next": tr("goes to the next step of a form, then to the plan"),
      "previous": tr("goes to the previous step"),
      "watch": tr("follows an operation or a log until Enter"),
      "again": tr("prints a form again; refreshes a plan"),
      "mark": tr("marks rows for the next action: mark 2 4"), "unmark": tr("clears the marks"),
      "yes": tr("confirms a question or a plan"),
    ]
    if let text = own[word.lowercased()] {
      say("  \(word): \(text)")
    } else if let binding = binding(word), typedBindings.contains(where: { $0.action == binding.action }) {
      say("  \(word)\(user.app.top.actsOnRow(binding.action) ? " N" : ""): \(binding.help)")
    } else {
      let found = Destination.matches(word, user.app.surroundings).filter { destination in
        destination.words.split(separator: " ").first.map { $0 == word.lowercased() } == true
          && !isOfScreens(destination)
      }
      guard let first = found.first else {
        say("  " + tr("there is no word \(word); help lists the commands of this page"))
        return .said
      }
      say("  \(first.words): \(first.detail)")
    }
    return .said
  }
}
