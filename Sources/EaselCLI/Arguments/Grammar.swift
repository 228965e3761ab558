import EaselEngine
import EaselModel

/// The other spellings of commands, derived from the command tree. It moves, adds and drops words, and never corrects one.
struct Grammar {
  /// These lose data or take a new name, so a stray word must not be taken for their cluster.
  private static let verbsNeedingNoun =
    ["create", "adopt", "generate", "delete", "forget"]
    + WorkflowCommand.all.filter { $0.confirmation == .typedName }.map { $0.path[0] }
  private static let listVerbs = ["list", "ls"]
  /// Verbs of a site that mean the same for a whole fleet. The others, such as `remove`, name another kind of object there.
  private static let sharedFleetVerbs = ["status", "metrics", "plan", "rollout"]

  let root: CommandDefinition

  /// The declared spelling of the words before a command's own options; nil if no rule applies.
  func declared(_ words: [String]) -> [String]? {
    guard words.count >= 2, root.subcommand(words[0])?.subcommand(words[1]) == nil else { return nil }
    let rest = words.dropFirst(2)
    if let path = path(verb: words[0], noun: words[1]) ?? path(verb: words[1], noun: words[0]) { return path + rest }
    guard rest.isEmpty, let verb = root.subcommand(words[0]), verb.subcommand("cluster") != nil,
      !Self.verbsNeedingNoun.contains(verb.name), isName(words[1], unlike: verb.subcommands.map(\.name))
    else { return nil }
    return [verb.name, "cluster", words[1]]
  }

  /// The same with `--fleet`, where there is no site to act on.
  func declaredForFleet(_ words: [String]) -> [String]? {
    guard let verb = words.first, let fleet = root.subcommand("fleet"), words.dropFirst().first != fleet.name else {
      return nil
    }
    let ordered = declared(words) ?? words
    if ordered.count >= 2, ["get", "describe"].contains(ordered[0]), kind(ordered[1]) == .site {
      return [fleet.name, "status", "--all"] + ordered.dropFirst(2)
    }
    guard fleet.subcommand(verb) != nil, ordered == words,
      root.subcommand(verb) == nil || Self.sharedFleetVerbs.contains(verb)
    else { return nil }
    return [fleet.name] + words
  }

  /// For a verb that takes a type and one name, a name alone is that of a cluster.
  func addingType(to arguments: [String], of command: CommandDefinition) -> [String] {
    guard arguments.count == 1, command.arguments.first?.completes == .types, command.arguments.last?.repeats == false,
      isName(arguments[0], unlike: Kind.registered.flatMap { $0.words.prefix(2) })
    else { return arguments }
    return ["cluster"] + arguments
  }

  /// The words that do a verb to a noun, whichever of them the tree has first.
  func path(verb: String, noun: String) -> [String]? {
    let kind = kind(noun)
    let nouns = [noun] + (kind?.type?.words ?? [])
    let command = root.subcommand(verb)
    if let command, let next = nouns.lazy.compactMap(command.subcommand).first { return [command.name, next.name] }
    if let group = nouns.lazy.compactMap(root.subcommand).first, let next = group.subcommand(verb) {
      return [group.name, next.name]
    }
    guard isType(noun) else { return nil }
    if Self.listVerbs.contains(verb) { return ["get", noun] }
    guard let command, let argument = command.arguments.first else { return nil }
    if argument.completes == .types { return [command.name, noun] }
    // It reads the type itself, as a host and a cluster can have the same name.
    if command.name == diagnoseCommand.name, [.cluster, .host, .machine].contains(kind) {
      return [command.name, noun]
    }
    return kind != nil && Kind(argument.completes) == kind ? [command.name] : nil
  }

  func isType(_ word: String) -> Bool { kind(word) != nil || WorkloadType(word: word) != nil }

  private func kind(_ word: String) -> Kind? { Kind.registered.first { $0.words.contains(word) }?.kind }

  /// Whether a word is neither a type nor a misspelt keyword. `site1` and `tills` are names, although they are close to `site` and `tools`.
  private func isName(_ word: String, unlike keywords: [String]) -> Bool {
    guard Syntax.labelProblem(word) == nil, !isType(word) else { return false }
    let similar = keywords.filter { $0.prefix(2) == word.prefix(2) }
    return !word.allSatisfy(\.isLetter) || suggestion(word, among: similar) == nil
  }
}

extension OptionDefinition {
  /// A second name that says what the value is, for the options whose name means different things in different commands.
  var explicitName: String? {
    switch name {
    case "from", "to": value.map { "\(name)-\($0.lowercased())" }
    case "file", "filename", "output": completes == .newFiles ? "output-file" : completes == .files ? "from-file" : nil
    default: nil
    }
  }
}
