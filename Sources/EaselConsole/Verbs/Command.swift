package import EaselModel
package import EaselTerminal

/// A verb of the command line, from which the console makes a form.
package struct Command: Sendable {
  package struct Parameter: Sendable {
    package enum Form: Sendable { case argument, option, flag }

    /// Of an option without its dashes; of an argument its placeholder.
    package let name: String
    package let form: Form
    package let placeholder: String
    package let help: String
    package var isRequired = false
    package var repeats = false
    package var choices: [String] = []
    /// The kind of the objects that it names.
    package var objects: Kind?
    package var path: PathUse?

    package init(_ name: String, _ form: Form, placeholder: String, help: String) {
      (self.name, self.form, self.placeholder, self.help) = (name, form, placeholder, help)
    }
  }

  /// What follows `easel`.
  package let path: [String]
  package let summary: String
  package let parameters: [Parameter]

  package init(path: [String], summary: String, parameters: [Parameter]) {
    (self.path, self.summary, self.parameters) = (path, summary, parameters)
  }

  var name: String { path.joined(separator: " ") }
}

/// Runs the verbs of the command line for the console.
package protocol CommandLineRunner: Sendable {
  var commands: [Command] { get }
  /// Blocks until the command has ended, which it reports to the session.
  func run(_ words: [String], in session: CommandSession)
}

/// A command with the values of its parameters.
struct CommandCall: Sendable {
  let command: Command
  /// By the names of the parameters; a flag has one empty value.
  var values: [String: [String]] = [:]

  init(_ command: Command) { self.command = command }

  /// Reads the words after `easel`. Nil unless they begin with a verb. Options that it does not have are left out.
  init?(_ words: [String], among commands: [Command]) {
    guard let command = commands.filter({ words.starts(with: $0.path) }).max(by: { $0.path.count < $1.path.count })
    else { return nil }
    self.command = command
    var (rest, arguments) = (
      words.dropFirst(command.path.count), command.parameters.filter { $0.form == .argument }[...]
    )
    var areOptionsOver = false
    while let word = rest.popFirst() {
      if word == "--", !areOptionsOver {
        areOptionsOver = true
      } else if word.hasPrefix("-"), word != "-", !areOptionsOver {
        let parts = word.drop { $0 == "-" }.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false).map(
          String.init)
        guard let option = command.parameters.first(where: { $0.form != .argument && $0.name == parts[0] }) else {
          continue
        }
        values[option.name, default: []].append(
          option.form == .flag ? "" : parts.dropFirst().first ?? rest.popFirst() ?? "")
      } else if let argument = arguments.first {
        values[argument.name, default: []].append(word)
        if !argument.repeats { arguments.removeFirst() }
      }
    }
  }

  /// A value that begins with a dash stays a value.
  var words: [String] {
    let arguments = command.parameters.filter { $0.form == .argument }.flatMap { values[$0.name] ?? [] }
    let options = command.parameters.filter { $0.form != .argument }.flatMap { option in
      (values[option.name] ?? []).flatMap { option.form == .flag ? ["--\(option.name)"] : ["--\(option.name)", $0] }
    }
    return command.path
      + (arguments.contains { $0.hasPrefix("-") } ? options + ["--"] + arguments : arguments + options)
  }

  /// Splits a text at blanks outside of quotes, as a shell does. Nothing is expanded.
  static func split(_ text: String) -> [String] {
    var (words, word, quote, isEscaped) = ([String](), String.UnicodeScalarView?.none, Unicode.Scalar?.none, false)
    for scalar in text.unicodeScalars {
      if scalar == " ", quote == nil, !isEscaped {
        if let ended = word.take() { words.append(String(ended)) }
        continue
      }
      word = word ?? String.UnicodeScalarView()
      if isEscaped {
        word?.append(scalar)
        isEscaped = false
      } else if scalar == quote {
        quote = nil
      } else if quote == nil, "\\'\"".unicodeScalars.contains(scalar) {
        (isEscaped, quote) = (scalar == "\\", scalar == "\\" ? nil : scalar)
      } else {
        word?.append(scalar)
      }
    }
    return words + (word.map { [String($0)] } ?? [])
  }
}
