import EaselAgentProtocol
import EaselFiles
import EaselModel
import FoundationEssentials

/// Manual pages in the form of man(7), made from the command definitions: easel(1), and one for each verb with all that follows it.
enum ManualPage {
  static func text(_ command: CommandDefinition, path: String) -> String {
    let name = path.replacing(" ", with: "-")
    var lines = [
      ".TH \(name.uppercased()) 1 \"\" \"Easel \(Build.current.version)\" Easel", ".SH NAME",
      "\(name) \\- \(escaped(command.summary))", ".SH SYNOPSIS",
    ]
    lines += usages(command, path: path).flatMap { [".B \(escaped($0))", ".br"] }
    lines += [".SH DESCRIPTION"] + details(command)
    let next = command.subcommands.filter { !$0.hidden }
    if path == rootCommand.name {
      lines.append(".SH VERBS")
      lines += next.flatMap { item("\(name)-\($0.name)", "(1)", $0.summary) }
    } else {
      lines += next.flatMap { sections($0, path: "\(path) \($0.name)") } + [".SH SEE ALSO", ".BR easel (1)"]
    }
    return lines.joined(separator: "\n") + "\n"
  }

  /// What can be typed: of a verb that only leads to others, theirs.
  private static func usages(_ command: CommandDefinition, path: String) -> [String] {
    let own = command.run == nil ? [] : [usageText(command, path: path)]
    if path == rootCommand.name { return own }
    return own + command.subcommands.filter { !$0.hidden }.flatMap { usages($0, path: "\(path) \($0.name)") }
  }

  private static func sections(_ command: CommandDefinition, path: String) -> [String] {
    [".SS \(escaped(path))", escaped(command.summary) + "."] + details(command)
      + command.subcommands.filter { !$0.hidden }.flatMap { sections($0, path: "\(path) \($0.name)") }
  }

  private static func details(_ command: CommandDefinition) -> [String] {
    let words =
      command.discussion.isEmpty ? [] : [".PP"] + command.discussion.split(separator: "\n").map { escaped(String($0)) }
    return words + command.arguments.flatMap { item("", $0.name, $0.fullHelp) }
      + (command.shownOptions + (command.name == rootCommand.name ? globalOptions : [])).flatMap { option in
        item((option.short.map { "-\($0), " } ?? "") + "--\(option.name)", option.placeholder, option.fullHelp)
      }
  }

  /// A term, its first part bold and its second in italics, with its explanation.
  private static func item(_ bold: String, _ italic: String, _ text: String) -> [String] {
    [".TP", "\\fB\(escaped(bold))\\fI\(escaped(italic))\\fR", escaped(text)]
  }

  /// Text that no line of is taken for a request, and whose hyphens can be copied.
  private static func escaped(_ text: String) -> String {
    let plain = text.replacing("\\", with: "\\e").replacing("-", with: "\\-")
    return plain.hasPrefix(".") || plain.hasPrefix("'") ? "\\&" + plain : plain
  }
}

let manualCommand = CommandDefinition(
  name: "manual", summary: "Write the manual pages into a folder",
  arguments: [ArgumentDefinition(name: "DIR", help: "Where to", completes: .files)], hidden: true
) { invocation in
  let verbs = rootCommand.subcommands.filter { !$0.hidden }
  for (path, command) in [("easel", rootCommand)] + verbs.map({ ("easel \($0.name)", $0) }) {
    let file = "\(OperatorFile.absolute(invocation.arguments[0]))/\(path.replacing(" ", with: "-")).1"
    guard FileManager.default.createFile(atPath: file, contents: Data(ManualPage.text(command, path: path).utf8)) else {
      throw EaselError(.failed, .fileNotWritten, "writing \(file) failed")
    }
  }
}
