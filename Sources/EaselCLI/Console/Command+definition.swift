import EaselConsole
import EaselModel
import EaselTerminal

/// Derives what the console needs for a form from the declaration of a command.
extension Command {
  /// The verbs that change nothing, except for a report that they write. The console reviews the values of any verb that it does not know.
  static let readingVerbs: Set = [
    "status", "get", "describe", "logs", "events", "metrics", "plan", "diagnose", "doctor", "version", "diff cluster",
    "audit list", "audit verify", "audit export", "check cluster", "check host", "check upgrade", "backup verify",
    "host list", "host logs", "host units", "host invitations", "host key show", "site show", "engine status",
    "content wanted", "content list", "content verify", "content sbom", "content trust list", "account check",
    "account choices", "management get", "generate cluster", "generate image-builder", "fleet plan", "fleet status",
    "fleet metrics",
  ]
  /// The verbs without `--wait` that always show a plan or ask before they change something.
  static let planningVerbs: Set = [
    "set cluster", "upgrade site", "host key install", "host key revoke", "fleet resolve", "fleet approve",
    "fleet leave", "fleet remove", "fleet delete-cluster", "fleet skip", "fleet abort", "fleet cancel", "fleet repair",
    "fleet rollout",
  ]

  init(_ definition: CommandDefinition, path: [String]) {
    let arguments = definition.arguments.map { argument in
      var parameter = Parameter(argument, .argument, placeholder: argument.name, of: path)
      parameter.isRequired = argument.required
      return parameter
    }
    let options = definition.options.map { option in
      var parameter = Parameter(option, option.value == nil ? .flag : .option, placeholder: option.value, of: path)
      parameter.choices = option.choices
      return parameter
    }
    self.init(path: path, summary: definition.summary, parameters: arguments + options)
    for index in parameters.indices { parameters[index].help = inFormWords(parameters[index].help) }
    if Self.readingVerbs.contains(name) {
      effect = .reads
    } else if Self.planningVerbs.contains(name)
      || rootCommand.command(at: path)?.options.contains(where: { $0.name == "wait" }) == true
    {
      effect = .plans
    }
  }
}

extension CommandDefinition {
  func command(at path: [String]) -> CommandDefinition? {
    path.reduce(self as CommandDefinition?) { $0?.subcommand($1) }
  }

  var valueDefinitions: [any ValueDefinition] {
    (arguments as [any ValueDefinition]) + (options as [any ValueDefinition])
  }
}

extension Command.Parameter {
  fileprivate init(_ definition: some ValueDefinition, _ form: Form, placeholder: String?, of verb: [String]) {
    let field = definition.field ?? FormField(definition.name)
    self.init(definition.name, form, label: translated(field.label))
    help =
      (field.help.map(translated)
        ?? definition.help.replacing("; can be repeated", with: "").replacing("; - is standard input", with: "")) + "."
    if let unit = field.unit { help += " A number alone means \(unit.rawValue)." }
    takesReceivers = placeholder == "RECEIVER"
    example = field.example
    emptyText = field.empty.map(translated) ?? definition.shortDefault ?? ""
    emptyValue = field.emptyValue
    standard = field.standard
    names = field.names.mapValues(translated)
    isRequired = field.isRequired
    repeats = definition.repeats
    mergesPairs = verb == ["fleet", "set"] && name == "label"
    objects = Kind(definition.completes)
    if case .choices(let words) = definition.completes { choices = words }
    if definition.completes == .files { path = .input }
    if definition.completes == .newFiles {
      path = placeholder == "DIR" ? .outputFolder : .newFile(verb.joined(separator: "-"))
    }
    if field.source == .copyTargets { path = .outputFolder }
    normalize = { text in
      // Plans and the wizard write labels with commas.
      if field.source == .labels, text.hasSuffix(",") { return String(text.dropLast()) }
      return field.unit.flatMap { $0.count(in: text).map($0.text) } ?? definition.canonical(text)
    }
    check = { values in
      if let unit = field.unit, values.contains(where: { unit.count(in: $0) ?? -1 < 0 }) {
        throw EaselError(.usage, .usage, "enter a time in whole \(unit.rawValue), such as \(field.example)")
      }
      try field.check?(values.map(definition.canonical))
    }
  }
}

extension ValueDefinition {
  /// The default that the help names in parentheses, if it fits into a field.
  fileprivate var shortDefault: String? {
    guard let start = help.firstRange(of: "(default")?.upperBound else { return nil }
    let text = help[start...].drop { $0 == ":" || $0 == " " }.prefix { $0 != ")" }
    return text.count <= 28 && field?.help == nil ? String(text) : nil
  }
}

private func translated(_ text: String) -> String { tr(Phrase(stringLiteral: text)) }
