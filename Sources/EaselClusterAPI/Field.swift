internal import EaselModel

/// A value that an environment needs. The command line and forms ask for it by this.
package struct Field: Sendable {
  package enum Form: Sendable, Hashable {
    case text
    /// An IP address.
    case address
    case number(ClosedRange<Int>)
    case choice([String])
  }

  package let name: String
  package let form: Form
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

  /// A line of `authorized_keys`: options, the type, and the key in base64, which starts with the type's length.
  private static func isPublicKey(_ text: String) -> Bool {
    let words = text.split(separator: " ")
    return zip(words, words.dropFirst()).contains { type, key in
      ["ssh-", "ecdsa-", "sk-"].contains(where: type.hasPrefix) && key.hasPrefix("AAAA")
    }
  }

  /// Why a value does not fit; nil if it does.
  private func problem(_ value: String) -> String? {
    switch form {
    case .text:
      if name == Field.sshPublicKey.name, !Self.isPublicKey(value) {
        return "it is not a public key such as \"ssh-ed25519 AAAA...\"; give the contents of the .pub file"
      }
      // The texts go into templates that cloud-init and YAML read.
      return value.unicodeScalars.contains { $0.value < 32 || $0.value == 127 } ? "it has control characters" : nil
    case .address: return IPAddress(value) == nil ? "it is not an IP address" : nil
    case .number(let range):
      return Int(value).map(range.contains) == true
        ? nil : "it is not a whole number from \(range.lowerBound) to \(range.upperBound)"
    case .choice(let choices): return choices.contains(value) ? nil : "it is not \(choices.joined(separator: " or "))"
    }
  }

  /// All values of some fields, defaults included.
  ///
  /// - Parameters:
  ///   - path: where the values are in their object: `spec.infrastructure.values`.
  ///   - isSimulated: examples stand in for what must be given.
  /// - Throws: what is missing, unknown or does not fit, all at once.
  package static func settle(
    _ given: [String: String], _ fields: [Field], of environment: Environment, at path: String, isSimulated: Bool
  ) throws -> [String: String] {
    var values: [String: String] = [:]
    var problems: [EaselError] = []
    func add(_ code: String, _ name: String, _ message: String, _ advice: String) {
      problems.append(EaselError(.refused, code, message, advice: advice, field: "\(path).\(name)"))
    }
    for field in fields {
      if let value = given[field.name], !value.isEmpty || field.standard == "" {
        values[field.name] = value
        if !value.isEmpty, let problem = field.problem(value) {
          add("InvalidValue", field.name, "\"\(value)\" does not fit: \(problem)", "\(field.help)")
        }
      } else if let value = field.standard ?? (isSimulated ? field.example : nil) {
        values[field.name] = value
      } else {
        add(
          "MissingValue", field.name, "\(environment.title) needs a value for \(field.name): \(field.help)",
          "use --set \(field.name)=VALUE, for example --set '\(field.name)=\(field.example)'"
            + (field.choices == nil ? "" : "; easel account choices ACCOUNT \(field.name) lists the values"))
      }
    }
    for name in given.keys.sorted() where !fields.contains(where: { $0.name == name }) {
      add(
        "UnknownField", name, "\(environment.title) has no field \"\(name)\" here",
        fields.isEmpty ? "leave it out" : "its fields are: \(fields.map(\.name).joined(separator: ", "))")
    }
    if let all = EaselError.all(problems) { throw all }
    return values
  }
}
