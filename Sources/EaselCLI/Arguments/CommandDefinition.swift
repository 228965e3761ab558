import EaselModel

/// An option of a command: `--name`, perhaps `-n`, perhaps with a value.
struct OptionDefinition: ValueDefinition {
  var name: String
  var short: Character?
  /// The placeholder of the value in help, for example `DIR`; nil for a switch.
  var value: String?
  var help: String
  /// Whether it can be repeated.
  var repeats = false
  /// The valid values; of a switch, those that it can be given after an equals sign.
  var choices: [String] = []
  var completes: Completes = .nothing
  var field: FormField?

  static func flag(
    _ name: String, _ help: String, short: Character? = nil, choices: [String] = [], field: FormField? = nil
  ) -> OptionDefinition {
    OptionDefinition(name: name, short: short, value: nil, help: help, choices: choices, field: field)
  }

  /// What follows its name in help: ` DIR`, or `[=server]`.
  var placeholder: String {
    value.map { " \($0)" } ?? (choices.isEmpty ? "" : "[=\(choices.joined(separator: "|"))]")
  }

  static func value(
    _ name: String, _ value: String, _ help: String, short: Character? = nil, repeats: Bool = false,
    choices: [String] = [], completes: Completes = .nothing, field: FormField? = nil
  ) -> OptionDefinition {
    OptionDefinition(
      name: name, short: short, value: value, help: help, repeats: repeats, choices: choices, completes: completes,
      field: field)
  }
}

/// The completions for an argument.
enum Completes: Sendable, Hashable {
  /// A path that is written.
  case newFiles
  case nothing, files, types, clusters, machines, hosts, operations, profiles, accounts, managements, backups, volumes,
    volumeBackups, versions,
    choices(
      [String])
  /// Names of objects of the type in the first argument.
  case named
  /// Fields with choices, of the account in the first argument.
  case fields
}

extension Completes {
  var isPath: Bool { self == .files || self == .newFiles }
}

/// A positional argument.
struct ArgumentDefinition: ValueDefinition {
  var name: String
  var help: String
  var required = true
  var repeats = false
  var completes: Completes = .nothing
  var field: FormField?
}

/// A command with its options and its action; help, completion and parsing are derived from it.
struct CommandDefinition: Sendable {
  var name: String
  var aliases: [String] = []
  var summary: String
  /// Additional text for the command's help.
  var discussion = ""
  var arguments: [ArgumentDefinition] = []
  var options: [OptionDefinition] = []
  var subcommands: [CommandDefinition] = []
  var hidden = false
  /// The heading under which help lists a verb.
  var group = "verbs"
  /// The formats for `-o`; none for a command that prints only plain text.
  var formats: [OutputFormat] = []
  var run: (@Sendable (Invocation) throws -> Void)?

  /// Its options, including `-o` if it has formats.
  var shownOptions: [OptionDefinition] {
    if formats.isEmpty { return options }
    let words = formats.map(\.rawValue)
    return options + [
      .value("output", "FORMAT", "Output format: \(words.joined(separator: ", "))", short: "o", choices: words)
    ]
  }

  /// The subcommand with a name or alias.
  func subcommand(_ word: String) -> CommandDefinition? {
    subcommands.first { $0.name == word || $0.aliases.contains(word) }
  }
}

/// The options of every command.
let globalOptions: [OptionDefinition] = [
  .value("state", "DIR", "The site's state directory", completes: .files),
  .value("site", "URL", "A site on another machine: ssh://USER@HOST"),
  .value("fleet", "DIR", "The clone of a fleet's repository, at headquarters", completes: .files),
  .flag("help", "Show this help", short: "h"),
]

/// `-o` before the command is known, and with it the valid formats.
let outputOption = OptionDefinition.value(
  "output", "FORMAT", "", short: "o", choices: ["json", "yaml", "wide", "name"])

/// A parsed command line.
struct Invocation: Sendable {
  /// The command for messages: `easel scale cluster`.
  var path: String
  var command: CommandDefinition
  var arguments: [String] = []
  var values: [String: [String]] = [:]
  var site = SiteSession()

  func has(_ option: String) -> Bool { values[option] != nil }
  func value(_ option: String) -> String? { all(option).last }

  /// The values of an option in their canonical form.
  func all(_ option: String) -> [String] {
    let definition = command.options.first { $0.name == option }
    return (values[option] ?? []).map { definition?.canonical($0) ?? $0 }
  }

  /// The arguments in their canonical form.
  var canonicalArguments: [String] {
    arguments.enumerated().map { index, word in
      (command.arguments.dropFirst(index).first ?? command.arguments.last)?.canonical(word) ?? word
    }
  }

  /// The positional argument at an index, if it was given.
  func argument(_ index: Int) -> String? { index < arguments.count ? arguments[index] : nil }

  /// A whole number in an option, within a range.
  func integer(_ option: String, in range: ClosedRange<Int> = 0...100_000) throws -> Int? {
    guard let text = value(option) else { return nil }
    guard let number = Int(text), range.contains(number) else {
      if let field = command.options.first(where: { $0.name == option })?.field, let unit = field.unit {
        throw usage(
          "--\(option) takes a whole number of \(unit.rawValue) from \(range.lowerBound) to \(range.upperBound), "
            + "also as a time such as \(field.example), not \"\(values[option]?.last ?? text)\"")
      }
      throw usage("--\(option) takes a whole number from \(range.lowerBound) to \(range.upperBound), not \"\(text)\"")
    }
    return number
  }

  /// A usage error of this command.
  func usage(_ message: String) -> EaselError {
    EaselError(.usage, .usage, message, advice: "see: \(path) --help")
  }

  /// Names those of the options that were given, where this use of the command does not read them.
  func warnOfIgnored(_ options: [String], _ reason: String) {
    for option in options where has(option) { Terminal.err("warning: --\(option) has no effect \(reason)") }
  }
}
