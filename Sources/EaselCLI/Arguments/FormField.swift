import EaselContent

/// How people are asked for the value of an option or an argument. Help, manual pages and the console's forms are derived from it.
struct FormField: Sendable {
  /// Where a form gets the values that it proposes, if not from the shell's completion.
  enum Source: Sendable, Hashable {
    case versions, images, labels, packs, fleetSites, pendingHosts, invitations, trustedKeys, trustedHosts
    /// Sticks and the control planes, and a folder from the file picker.
    case copyTargets
    case words([String])
  }

  let label: String
  /// A value as someone would type it.
  let example: String
  /// Set if the value is a time: the unit of a bare number.
  let unit: TimeUnit?
  let source: Source?
  /// What an empty field means, such as "never"; without it, the default that the help names.
  let empty: String?
  /// The value that removes a setting, for a field that was emptied.
  let emptyValue: String?
  /// The choice that applies if none is given.
  let standard: String?
  /// The choices in words.
  let names: [String: String]
  /// Whether the command refuses to run without this option.
  let isRequired: Bool
  /// Replaces a help text that is about the syntax of the command line.
  let help: String?
  /// Throws for values that the command would refuse.
  var check: (@Sendable ([String]) throws -> Void)?

  init(
    _ label: String, example: String = "", unit: TimeUnit? = nil, source: Source? = nil, empty: String? = nil,
    emptyValue: String? = nil, standard: String? = nil, names: [String: String] = [:], isRequired: Bool = false,
    help: String? = nil
  ) {
    self.label = label
    self.example = example
    self.unit = unit
    self.source = source
    self.empty = empty
    self.emptyValue = emptyValue
    self.standard = standard
    self.names = names
    self.isRequired = isRequired
    self.help = help
  }
}

/// What options and arguments have in common.
protocol ValueDefinition: Sendable {
  var name: String { get }
  var help: String { get }
  var repeats: Bool { get }
  var completes: Completes { get }
  /// Nil only if the console does not offer it.
  var field: FormField? { get }
}

extension ValueDefinition {
  var source: FormField.Source? { field?.source ?? (completes == .versions ? .versions : nil) }

  /// The help with the unit and an example, unless it has an example of its own.
  var fullHelp: String {
    guard let field, !field.example.isEmpty else { return help }
    if let unit = field.unit { return "\(help). Give \(unit.rawValue), or a time such as \(field.example)" }
    let hasExample = [field.example, "such as", "Such as", "for example"].contains { help.contains($0) }
    return hasExample ? help : "\(help). Example: \(field.example)"
  }

  /// A value as commands read it: a time as a number of the unit, and a version with its v. Any other text is unchanged.
  func canonical(_ text: String) -> String {
    if let count = field?.unit?.count(in: text) { return String(count) }
    return source == .versions && (try? VersionWish("v" + text)) != nil ? "v" + text : text
  }
}
