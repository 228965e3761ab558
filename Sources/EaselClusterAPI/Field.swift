internal import EaselModel

/// A value that an environment needs. The command line and forms ask for it by this.
package struct Field: Sendable {
  package enum Form: Sendable, Hashable {
    case text
    /// An IP address.
    case address
    case number(ClosedRange<Int>)
    case choice([String])
    /// Names, separated by commas.
    case list
    /// A server's name or address.
    case host
    case thumbprint
    /// In PEM.
    case certificates
    case registry
    case url
  }

  package let name: String
  package private(set) var form: Form
  package let help: String
  /// Empty for one that may be left out; nil for one that must be given.
  package let standard: String?
  /// A valid value: what a simulated site takes where there is no default.
  package let example: String
  /// Whether it cannot be changed once the cluster exists.
  package let isPermanent: Bool
  /// Where choices come from that are not known beforehand.
  package private(set) var choices: Choices?

  func chosen(from choices: Choices) -> Field {
    var field = self
    field.choices = choices
    return field
  }

  /// Whether a value is stored only if it is given. Every field that is added to a released environment is: stored clusters must stay as they are.
  package private(set) var isExtra = false
  /// Whether `POOL.NAME` gives one pool another value.
  package private(set) var isPerPool = false
  /// Whether it names the image, which contains one version of Kubernetes.
  private(set) var isImage = false

  var perPool: Field {
    var field = self
    field.isPerPool = true
    return field
  }

  var image: Field {
    var field = perPool
    field.isImage = true
    return field
  }

  func of(_ form: Form) -> Field {
    var field = self
    field.form = form
    return field
  }

  static func extra(_ name: String, _ help: String, _ form: Form = .text, permanent: Bool = false) -> Field {
    Field(name: name, form: form, help: help, standard: "", example: "", isPermanent: permanent, isExtra: true)
  }

  /// One that must be given.
  static func required(_ name: String, _ help: String, example: String, permanent: Bool = false) -> Field {
    Field(name: name, form: .text, help: help, standard: nil, example: example, isPermanent: permanent)
  }

  static func optional(_ name: String, _ help: String, permanent: Bool = false) -> Field {
    Field(name: name, form: .text, help: help, standard: "", example: "", isPermanent: permanent)
  }

  static func standard(_ name: String, _ help: String, _ standard: String, permanent: Bool = false) -> Field {
    Field(name: name, form: .text, help: help, standard: standard, example: standard, isPermanent: permanent)
  }

  static func number(_ name: String, _ help: String, _ standard: Int, in range: ClosedRange<Int>) -> Field {
    Field(
      name: name, form: .number(range), help: help, standard: "\(standard)", example: "\(standard)", isPermanent: false)
  }

  static func choice(_ name: String, _ help: String, _ choices: [String]) -> Field {
    let first = choices.first ?? ""
    return Field(name: name, form: .choice(choices), help: help, standard: first, example: first, isPermanent: true)
  }

  /// All values of some fields, defaults included.
  ///
  /// - Parameters:
  ///   - path: where the values are in their object: `spec.infrastructure.values`.
  ///   - pools: the cluster's.
  ///   - isSimulated: examples stand in for what must be given.
  /// - Throws: what is missing, unknown or does not fit, all at once.
  package static func settle(
    _ given: [String: String], _ fields: [Field], of environment: Environment, at path: String, pools: [String] = [],
    isSimulated: Bool
  ) throws -> [String: String] {
    var values: [String: String] = [:]
    var problems: [EaselError] = []
    func add(_ code: ErrorCode, _ name: String, _ message: String, _ advice: Advice) {
      problems.append(EaselError(.refused, code, message, advice: advice, field: "\(path).\(name)"))
    }
    func take(_ text: String, _ field: Field, as key: String) {
      let value = field.normalized(text)
      values[key] = value
      guard !text.isEmpty, let problem = field.problem(value) else { return }
      // Those can contain a key or a password.
      let shown = [.certificates, .url].contains(field.form) ? "the value" : "\"\(text)\""
      add(.invalidValue, key, "\(shown) does not fit: \(problem)", Advice(field.help))
    }
    for field in fields where !field.isExtra || given[field.name]?.isEmpty == false {
      if let value = given[field.name], !value.isEmpty || field.standard == "" {
        take(value, field, as: field.name)
      } else if let value = field.standard ?? (isSimulated ? field.example : nil) {
        values[field.name] = value
      } else {
        let choices: Advice =
          field.choices == nil ? "" : "; \(easel: "account choices ACCOUNT \(field.name)") lists the values"
        add(
          .missingValue, field.name, "\(environment.title) needs a value for \(field.name): \(field.help)",
          "use --set \(field.name)=VALUE, for example --set '\(field.name)=\(field.example)'\(choices)")
      }
    }
    for (name, value) in given.sorted(by: { $0.key < $1.key }) where !fields.contains(where: { $0.name == name }) {
      let parts = name.split(separator: ".", maxSplits: 1).map(String.init)
      guard parts.count == 2, let field = fields.first(where: { $0.name == parts[1] }) else {
        add(
          .unknownField, name, "\(environment.title) has no field \"\(name)\" here",
          fields.isEmpty ? "leave it out" : "its fields are: \(fields.map(\.name).joined(separator: ", "))")
        continue
      }
      if value.isEmpty { continue }
      if !field.isPerPool {
        add(.unknownField, name, "\(field.name) is the same for all pools", "use --set \(field.name)=VALUE")
      } else if !pools.contains(parts[0]) {
        add(
          .unknownPool, name, "the cluster has no pool \"\(parts[0])\"",
          "add it with --pool \(parts[0])=N, or remove the value")
      } else {
        take(value, field, as: name)
      }
    }
    if let all = EaselError.all(problems) { throw all }
    return values
  }
}
