/// The rules for the values that a cluster gives to its profile's variables.
package enum VariableValidation {
  /// Of all values of a cluster together, and so of each: they are in one object of its API server.
  package static let maxBytes = 1_000_000

  /// All errors in the values; empty if they are valid.
  ///
  /// - Parameter masked: the masked variables that have a value; nil if that is not known, then it is not checked.
  package static func check(
    _ values: [String: String], masked: Set<String>?, of profile: Profile, hasAddOnProfiles: Bool = false
  ) -> [EaselError] {
    var findings = Findings()
    let variables = profile.spec.variables
    for (name, value) in values.sorted(by: { $0.key < $1.key }) {
      let field = "spec.variables[\(name)]"
      guard let variable = variables.first(where: { $0.name == name }) else {
        let known = variables.map(\.name)
        let subject = hasAddOnProfiles ? "and the add-on profiles have" : "has"
        findings.add(
          field, .unknownVariable, "the profile \(profile.stack) \(subject) no variable \"\(name)\"",
          advice: known.isEmpty ? "remove it" : "use one of: \(known.joined(separator: ", "))")
        continue
      }
      if variable.masked {
        findings.add(
          field, .maskedValue, "\"\(name)\" is a secret and cannot be in a definition",
          advice: "remove it here and set it with --set-file \(name)=FILE")
      } else if let problem = problem(value, in: variable) {
        findings.add(field, .invalidValue, problem, advice: "set it with --set \(name)=VALUE")
      }
    }
    if values.values.reduce(0, { $0 + $1.utf8.count }) > maxBytes {
      findings.add(
        "spec.variables", .tooLarge, "the values have more than \(maxBytes) bytes together",
        advice: "put large texts into the profile's files")
    }
    for variable in variables where variable.required && variable.default == nil && values[variable.name] == nil {
      if variable.masked, masked?.contains(variable.name) ?? true { continue }
      findings.add(
        "spec.variables[\(variable.name)]", .missingValue, "the variable \"\(variable.name)\" has no value",
        advice: variable.masked
          ? "set it with --set-file \(variable.name)=FILE" : "set it with --set \(variable.name)=VALUE")
    }
    return findings.errors
  }

  /// Why a value does not fit a variable; nil if it does.
  package static func problem(_ value: String, in variable: Profile.Variable) -> String? {
    switch variable.type {
    case .string where variable.format == .addressRange && !value.isEmpty:
      AddressRange(value) == nil ? "\"\(value)\" is not a range of addresses such as 192.0.2.240-192.0.2.250" : nil
    case .string: variable.required && value.isEmpty ? "\"\(variable.name)\" is empty" : nil
    case .number: isNumber(value) ? nil : "\"\(value)\" is not a number"
    case .boolean: ["true", "false"].contains(value) ? nil : "\"\(value)\" is neither true nor false"
    case .choice:
      variable.choices.contains(value)
        ? nil : "\"\(value)\" is not one of \(variable.choices.joined(separator: ", "))"
    }
  }

  /// A number as JSON and YAML both read it.
  private static func isNumber(_ text: String) -> Bool {
    guard Double(text)?.isFinite == true, text.utf8.allSatisfy({ "0123456789+-.eE".utf8.contains($0) }) else {
      return false
    }
    let digits = text.hasPrefix("-") ? text.dropFirst() : text[...]
    guard let first = digits.utf8.first, (48...57).contains(first), digits.utf8.last != UInt8(ascii: ".") else {
      return false
    }
    // YAML reads a leading zero as an octal number.
    return !(first == 48 && digits.utf8.count > 1 && (48...57).contains(digits.utf8.dropFirst().first ?? 0))
  }
}
