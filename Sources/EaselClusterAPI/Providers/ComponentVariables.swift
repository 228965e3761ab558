internal import EaselModel

/// Replaces the variables in a provider's published file as clusterctl does: `${NAME}`, `${NAME:=default}`, and `$$` for a dollar sign.
struct ComponentVariables {
  /// For messages: the release.
  let title: String
  /// Nil for a variable that has no value.
  let value: (String) -> String?

  /// - Throws: `MissingVariables` with all that have neither a value nor a default.
  func fill(_ text: [UInt8]) throws -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(text.count)
    var missing: Set<String> = []
    var rest = text[...]
    while let dollar = rest.firstIndex(of: UInt8(ascii: "$")) {
      result += rest[..<dollar]
      rest = rest[(dollar + 1)...]
      if rest.first == UInt8(ascii: "$") {
        result.append(UInt8(ascii: "$"))
        rest = rest.dropFirst()
      } else if rest.first == UInt8(ascii: "{"), let end = rest.firstIndex(of: UInt8(ascii: "}")) {
        let expression = String(decoding: rest[(dollar + 2)..<end], as: UTF8.self).trimmed
        result += Array(try replacement(of: expression, &missing).utf8)
        rest = rest[(end + 1)...]
      } else {
        result.append(UInt8(ascii: "$"))
      }
    }
    guard missing.isEmpty else {
      let names = missing.sorted()
      throw EaselError(
        .usage, .missingVariables, "\(title) needs values for \(names.joined(separator: ", "))",
        advice: "set them as environment variables, for example: export \(names[0])=VALUE")
    }
    return result + rest
  }

  private func replacement(of expression: String, _ missing: inout Set<String>) throws -> String {
    let name = String(expression.prefix { $0.isLetter || $0.isNumber || $0 == "_" })
    let rest = expression.dropFirst(name.count)
    let value = value(name)
    for sign in [":=", ":-", "="] where rest.hasPrefix(sign) {
      let standard = String(rest.dropFirst(sign.count))
      if value == nil, standard.isEmpty { missing.insert(name) }
      return value.flatMap { $0.isEmpty ? nil : $0 } ?? standard
    }
    // `/#BEGINNING/TEXT` replaces how a value begins.
    if rest.hasPrefix("/#"), let slash = rest.dropFirst(2).firstIndex(of: "/") {
      let beginning = rest[..<slash].dropFirst(2)
      guard let value, value.hasPrefix(beginning) else { return value ?? "" }
      return String(rest[rest.index(after: slash)...] + value.dropFirst(beginning.count))
    }
    guard rest.isEmpty, !name.isEmpty else {
      throw EaselError(
        .failed, .componentsInvalid, "\(title) contains ${\(expression)}, which Easel cannot replace")
    }
    if value == nil { missing.insert(name) }
    return value ?? ""
  }
}
