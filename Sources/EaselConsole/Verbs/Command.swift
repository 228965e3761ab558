package import EaselModel
package import EaselTerminal

/// A verb of the command line, from which the console makes a form.
package struct Command: Sendable {
  package struct Parameter: Sendable {
    package enum Form: Sendable { case argument, option, flag }

    /// Of an option without its dashes; of an argument its placeholder.
    package let name: String
    package let form: Form
    package let label: String
    package var help = ""
    package var example = ""
    /// What an empty field means, and the value that removes the setting.
    package var emptyText = ""
    package var emptyValue: String?
    /// The choice that applies if none is given.
    package var standard: String?
    /// Whether its values are merged into the present ones, so that `key=` removes one.
    package var mergesPairs = false
    /// A value as it is shown: a time with its unit, a version with its v.
    package var normalize: @Sendable (String) -> String = { $0 }
    /// Throws for values that the command would refuse.
    package var check: @Sendable ([String]) throws -> Void = { _ in }
    package var isRequired = false
    /// Whether it takes the addresses of webhooks, whose paths can be tokens.
    package var takesReceivers = false
    package var repeats = false
    package var choices: [String] = []
    /// The choices in words.
    package var names: [String: String] = [:]
    /// The kind of the objects that it names.
    package var objects: Kind?
    package var path: PathUse?

    /// How the command line calls it.
    var spelling: String { form == .argument ? name : "--" + name }

    package init(_ name: String, _ form: Form, label: String) {
      self.name = name
      self.form = form
      self.label = label
    }
  }

  /// What the console shows between the form and the result.
  package enum Effect: Sendable {
    /// Nothing, as it changes nothing.
    case reads
    /// The command's own plan or question.
    case plans
    /// The old and new values.
    case changes
  }

  package var effect = Effect.changes
  /// What follows `easel`.
  package let path: [String]
  package let summary: String
  package var parameters: [Parameter]

  package init(path: [String], summary: String, parameters: [Parameter]) {
    (self.path, self.summary, self.parameters) = (path, summary, parameters)
  }

  package var name: String { path.joined(separator: " ") }

  /// A text of the command line in the words of the form: an option and its placeholder become the field's label.
  package func inFormWords(_ text: String) -> String {
    var words: [String] = []
    var followsOption = false
    for word in text.split(separator: " ", omittingEmptySubsequences: false) {
      let stem = word.prefix { !",;:.)".contains($0) }
      let punctuation = word.dropFirst(stem.count)
      let parameter = parameters.first { $0.spelling == stem }
      if followsOption, stem.first?.isUppercase == true, !stem.contains(where: \.isLowercase) {
        words[words.count - 1] += punctuation
      } else {
        words.append(parameter.map { "\"\($0.label)\"" + punctuation } ?? String(word))
      }
      followsOption = parameter?.form == .option && punctuation.isEmpty
    }
    return words.joined(separator: " ")
  }
}

/// What is known about the parameters of a command, by their names.
package struct KnownValues: Sendable {
  /// The values in effect.
  package var current: [String: [String]] = [:]
  /// Values for settings about which nobody has decided yet.
  package var proposed: [String: [String]] = [:]
  package var suggestions: [String: [Option]] = [:]

  package init() {}
}

/// Runs the verbs of the command line for the console.
package protocol CommandLineRunner: Sendable {
  var commands: [Command] { get }
  /// Blocks until the command has ended, which it reports to the session.
  func run(_ words: [String], in session: CommandSession)
  /// Blocks until the command asks or ends, but only for a few seconds.
  func wait(for session: CommandSession)
  /// What a snapshot says about a command's parameters. `subject` is its first argument.
  func knownValues(of command: Command, subject: String?, in site: SiteSnapshot) -> KnownValues
  /// The same for what must be read from elsewhere; it blocks. What cannot be read is left out.
  func lookUpValues(of command: Command, subject: String?) -> KnownValues
}

/// A command with the values of its parameters.
struct CommandCall: Sendable {
  let command: Command
  /// By the names of the parameters; a flag has one empty value.
  var values: [String: [String]] = [:]
  /// The names of the options in the order in which they were given.
  private(set) var order: [String] = []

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
        order.append(option.name)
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
