import EaselModel

/// Parses the arguments into an invocation of a command, or into a usage error with the closest match.
struct ArgumentParser {
  var root: CommandDefinition
  private var grammar: Grammar { Grammar(root: root) }

  /// Parses the arguments after the program name, in any spelling. The declared one takes precedence.
  func parse(_ words: [String]) throws -> Invocation {
    let (flags, leading, options) = split(words)
    let hasFleet = options.prefix { $0 != "--" }.contains { $0 == "--fleet" || $0.hasPrefix("--fleet=") }
    if hasFleet, let declared = grammar.declaredForFleet(leading) {
      return try parseDeclared(flags + declared + options)
    }
    var invocation: Invocation
    do { invocation = try parseDeclared(words) } catch {
      guard let declared = grammar.declared(leading) else { throw error }
      invocation = try parseDeclared(flags + declared + options)
    }
    invocation.arguments = grammar.addingType(to: invocation.arguments, of: invocation.command)
    return invocation
  }

  /// Separates the plain words before the command's first own option from the root's flags before them, and from all the rest.
  private func split(_ words: [String]) -> (flags: [String], leading: [String], options: [String]) {
    var flags: [String] = []
    var leading: [String] = []
    var options: [String] = []
    var rest = words[...]
    while let word = rest.popFirst() {
      guard word.hasPrefix("-") else {
        leading.append(word)
        continue
      }
      if leading.isEmpty, root.options.contains(where: { $0.value == nil && word == "--\($0.name)" }) {
        flags.append(word)
        continue
      }
      options.append(word)
      let name = word.hasPrefix("--") ? word.prefix { $0 != "=" } : word.prefix(2)
      let global = (globalOptions + [outputOption]).first { option in
        name == "--\(option.name)" || option.short.map { name == "-\($0)" } == true
      }
      guard let global else { break }
      if global.value != nil, name == word, let value = rest.popFirst() { options.append(value) }
    }
    return (flags, leading, options + rest)
  }

  /// Parses the spelling that help shows. Options can be anywhere; `--` ends them.
  func parseDeclared(_ words: [String]) throws -> Invocation {
    var invocation = Invocation(path: root.name, command: root)
    var index = 0
    var optionsEnded = false
    while index < words.count {
      let word = words[index]
      index += 1
      if !optionsEnded, word == "--" {
        optionsEnded = true
      } else if !optionsEnded, word.hasPrefix("--") {
        try long(word, words, &index, &invocation)
      } else if !optionsEnded, word.hasPrefix("-"), word.count > 1 {
        try short(word, words, &index, &invocation)
      } else if !invocation.command.subcommands.isEmpty, invocation.arguments.isEmpty {
        try descend(word, before: words.dropFirst(index).first, &invocation)
      } else {
        invocation.arguments.append(word)
      }
    }
    if !invocation.has("help") { try check(invocation) }
    invocation.arguments = invocation.arguments.enumerated().map { index, word in
      plainName(word, index, of: invocation.command)
    }
    return invocation
  }

  private func descend(_ word: String, before following: String?, _ invocation: inout Invocation) throws {
    // `delete cluster/edge` is `delete cluster edge`, as everywhere in kubectl.
    let parts = word.split(separator: "/", maxSplits: 1).map(String.init)
    if let next = invocation.command.subcommand(word) ?? parts.first.flatMap(invocation.command.subcommand),
      parts.count < 2 || !next.arguments.isEmpty
    {
      invocation.command = next
      invocation.path += " \(next.name)"
      if parts.count == 2 { invocation.arguments.append(parts[1]) }
    } else if !invocation.command.arguments.isEmpty {
      invocation.arguments.append(word)
    } else {
      throw EaselError(
        .usage, .unknownVerb, "\(invocation.path) has no verb \"\(word)\"",
        advice: grammar.advice(for: word, before: following, in: invocation))
    }
  }

  private func long(_ word: String, _ words: [String], _ index: inout Int, _ invocation: inout Invocation) throws {
    let body = word.dropFirst(2)
    let name = String(body.prefix { $0 != "=" })
    let attached = body.contains("=") ? String(body.dropFirst(name.count + 1)) : nil
    let declared = option(in: invocation) { $0.name == name }
    guard let option = declared ?? option(in: invocation, where: { $0.explicitName == name }) else {
      let names = (invocation.command.options + globalOptions).map(\.name)
      throw EaselError(
        .usage, .unknownOption, "\(invocation.path) has no option --\(name)",
        advice: suggestion(name, among: names).map { Advice($0.text.replacing("mean ", with: "mean --")) }
          ?? "see: \(invocation.path) --help")
    }
    try take(option, shown: "--\(name)", attached, words, &index, &invocation)
  }

  private func short(_ word: String, _ words: [String], _ index: inout Int, _ invocation: inout Invocation) throws {
    let letter = word[word.index(after: word.startIndex)]
    guard let option = option(in: invocation, where: { $0.short == letter }) else {
      throw EaselError(
        .usage, .unknownOption, "\(invocation.path) has no option -\(letter)", advice: "see: \(invocation.path) --help"
      )
    }
    let rest = String(word.dropFirst(2))
    let attached = rest.isEmpty ? nil : rest.hasPrefix("=") ? String(rest.dropFirst()) : rest
    try take(option, shown: "-\(letter)", attached, words, &index, &invocation)
  }

  private func option(in invocation: Invocation, where matches: (OptionDefinition) -> Bool) -> OptionDefinition? {
    (invocation.command.options + globalOptions + [outputOption]).first(where: matches)
  }

  /// A name in the form of `-o name`, `operation/create-edge-1`, without its type if only that type is possible.
  private func plainName(_ word: String, _ index: Int, of command: CommandDefinition) -> String {
    let definition = index < command.arguments.count ? command.arguments[index] : command.arguments.last
    let parts = word.split(separator: "/", maxSplits: 1).map(String.init)
    guard parts.count == 2, let type = definition.flatMap({ Kind($0.completes) }),
      (try? Kind(word: parts[0])) == type
    else {
      return word
    }
    return parts[1]
  }

  private func take(
    _ option: OptionDefinition, shown: String, _ attached: String?, _ words: [String], _ index: inout Int,
    _ invocation: inout Invocation
  ) throws {
    guard option.value != nil else {
      if let attached, !option.choices.contains(attached) {
        let choices = option.choices.joined(separator: ", ")
        throw invocation.usage(
          choices.isEmpty ? "\(shown) takes no value" : "\(shown) takes no value, or \(choices), not \"\(attached)\"")
      }
      invocation.values[option.name, default: []].append(attached ?? "")
      return
    }
    var value = attached
    if value == nil, index < words.count {
      value = words[index]
      index += 1
    }
    guard let value else { throw invocation.usage("\(shown) needs a value (\(option.value ?? ""))") }
    if value.isEmpty, option.completes.isPath {
      throw invocation.usage("\(shown) is empty: it needs \(option.value ?? "a value")")
    }
    if !option.choices.isEmpty, !option.choices.contains(value) {
      throw invocation.usage("\(shown) takes \(option.choices.joined(separator: ", ")), not \"\(value)\"")
    }
    if !option.repeats, invocation.has(option.name) { throw invocation.usage("\(shown) is given twice") }
    invocation.values[option.name, default: []].append(value)
  }

  private func check(_ invocation: Invocation) throws {
    let definitions = invocation.command.arguments
    let given = invocation.arguments.count
    if invocation.command.run == nil {
      let names = invocation.command.shownSubcommands.map(\.name)
      throw invocation.usage("\(invocation.path) needs one of: \(names.joined(separator: ", "))")
    }
    // Of a command that writes a file, `--output` is the file.
    let isFormat = !invocation.command.options.contains { $0.name == outputOption.name }
    if isFormat, let word = invocation.value("output"),
      !invocation.command.formats.contains(where: { $0.rawValue == word })
    {
      let formats = invocation.command.formats.map(\.rawValue).joined(separator: ", ")
      throw invocation.usage(
        formats.isEmpty
          ? "\(invocation.path) prints plain text only: it takes no -o \(word)"
          : "\(invocation.path) -o takes \(formats), not \"\(word)\"")
    }
    for (index, definition) in definitions.enumerated() where definition.required && index >= given {
      throw invocation.usage("\(invocation.path) needs \(definition.name): \(definition.help)")
    }
    if given > definitions.count, definitions.last?.repeats != true {
      throw invocation.usage(
        "\(invocation.path) takes no further argument: \"\(invocation.arguments[definitions.count])\"")
    }
  }
}
