import EaselModel
import EaselTerminal

/// The help of a command, generated from its definition.
///
/// - Parameter explainsVerbs: whether the first page has the summary of each verb, and not only its name.
func helpText(_ command: CommandDefinition, path: String, explainsVerbs: Bool = false) -> String {
  var page = HelpPage()
  page.add(command.summary)
  page.add("usage: \(usageText(command, path: path))")
  page.add(command.discussion)
  let verbs = command.shownSubcommands.filter { !isListedUnderNoun($0.name, verb: command.name) }
  let groups = verbs.map(\.group).reduce(into: [String]()) { if !$0.contains($1) { $0.append($1) } }
  if path == rootCommand.name, !explainsVerbs {
    let rows = groups.map { group in
      (String(group.trimmingPrefix("verbs ")), verbs.filter { $0.group == group }.map(\.name).joined(separator: ", "))
    }
    page.add("verbs (easel help --all explains each):", rows)
  } else {
    for group in groups { page.add("\(group):", verbs.filter { $0.group == group }.map { ($0.name, $0.summary) }) }
  }
  page.add("arguments:", command.arguments.map { ($0.name, $0.fullHelp) })
  page.add("options:", command.shownOptions.map(optionRow))
  page.add("everywhere:", globalOptions.map(optionRow))
  return page.text
}

/// Of a command that is declared in both word orders, help shows one.
private func isListedUnderNoun(_ noun: String, verb: String) -> Bool {
  Grammar(root: rootCommand).isType(noun) && rootCommand.subcommand(noun)?.subcommand(verb) != nil
}

/// Paragraphs and tables of two columns, wrapped for a standard terminal.
private struct HelpPage {
  private static let width = 80
  private static let maxTermWidth = 26
  private var blocks: [[String]] = []

  var text: String { blocks.map { $0.joined(separator: "\n") }.joined(separator: "\n\n") }

  /// Indented lines are examples, and are not joined with their neighbours.
  mutating func add(_ prose: String) {
    for paragraph in prose.split(separator: "\n\n") {
      var lines: [String] = []
      for line in paragraph.split(separator: "\n") {
        if !line.hasPrefix(" "), lines.last?.hasPrefix(" ") == false {
          lines[lines.count - 1] += " " + line
        } else {
          lines.append(String(line))
        }
      }
      blocks.append(lines.flatMap { Self.wrap($0.trimmed, indent: $0.prefix { $0 == " " }.count) })
    }
  }

  /// A term that is too long gets a line of its own.
  mutating func add(_ title: String, _ rows: [(term: String, text: String)]) {
    guard let widest = rows.map(\.term.count).max() else { return }
    let indent = min(widest, Self.maxTermWidth) + 4
    var lines = [title]
    for (term, text) in rows {
      var wrapped = Self.wrap(text, indent: indent)[...]
      let beside = term.count <= Self.maxTermWidth ? wrapped.popFirst() ?? "" : ""
      lines.append("  \(term)\(beside.dropFirst(term.count + 2))")
      lines += wrapped
    }
    blocks.append(lines)
  }

  private static func wrap(_ text: String, indent: Int) -> [String] {
    CellText.wrap(text, width: width - indent).map { String(repeating: " ", count: indent) + $0 }
  }
}

/// `easel scale cluster NAME [options]`.
func usageText(_ command: CommandDefinition, path: String) -> String {
  var usage = path
  if !command.subcommands.isEmpty { usage += command.run == nil ? " VERB" : " [VERB]" }
  for argument in command.arguments {
    let name = argument.name + (argument.repeats ? "..." : "")
    usage += argument.required ? " \(name)" : " [\(name)]"
  }
  return usage + (command.shownOptions.isEmpty ? "" : " [options]")
}

/// `easel help VERB` is what `easel VERB --help` prints.
let helpCommand = CommandDefinition(
  name: "help", summary: "Explain a verb",
  arguments: [ArgumentDefinition(name: "VERB", help: "A verb, and what follows it", required: false, repeats: true)],
  options: [.flag("all", "List all verbs with their summaries", field: FormField("All verbs"))], run: explainVerb)

private func explainVerb(_ invocation: Invocation) throws {
  let asked = try ArgumentParser(root: rootCommand).parse(invocation.arguments + ["--help"])
  Terminal.out(helpText(asked.command, path: asked.path, explainsVerbs: invocation.has("all")))
}

private func optionRow(_ option: OptionDefinition) -> (String, String) {
  let short = option.short.map { "-\($0), " } ?? "    "
  return ("\(short)--\(option.name)\(option.placeholder)", option.fullHelp)
}
