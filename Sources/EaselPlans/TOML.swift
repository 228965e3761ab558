internal import EaselModel

/// Writes TOML 1.0. Keys are sorted, so the same value gives the same text.
enum TOML {
  /// The document of an object. Fields that are null are left out.
  static func document(_ value: JSON) -> String { tables(value.object ?? [:], at: []).joined(separator: "\n") }

  /// One table with its header.
  static func table(_ path: [String], _ fields: [String: JSON]) -> String {
    tables(fields, at: path).joined(separator: "\n")
  }

  private static func tables(_ fields: [String: JSON], at path: [String]) -> [String] {
    let sorted = fields.filter { $0.value != .null }.sorted { $0.key < $1.key }
    let lines = sorted.filter { $0.value.object == nil }.map { "\(key($0.key)) = \(inline($0.value))\n" }
    let nested = sorted.flatMap { name, value in value.object.map { tables($0, at: path + [name]) } ?? [] }
    // The header of a nested table implies those above it.
    if lines.isEmpty && (path.isEmpty || !nested.isEmpty) { return nested }
    let header = path.isEmpty ? "" : "[\(path.map(key).joined(separator: "."))]\n"
    return [header + lines.joined()] + nested
  }

  private static func inline(_ value: JSON) -> String {
    switch value {
    case .string(let text): string(text)
    case .double(let number): "\(number)"
    case .array(let elements): "[\(elements.filter { $0 != .null }.map(inline).joined(separator: ", "))]"
    case .object(let fields):
      "{"
        + fields.filter { $0.value != .null }.sorted { $0.key < $1.key }.map { "\(key($0.key)) = \(inline($0.value))" }
        .joined(separator: ", ") + "}"
    case .null, .bool, .int: value.text
    }
  }

  private static func key(_ name: String) -> String {
    let isBare = name.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "_" || $0 == "-") }
    return isBare && !name.isEmpty ? name : string(name)
  }

  private static func string(_ text: String) -> String {
    let escaped = text.unicodeScalars.map { scalar in
      switch scalar {
      case "\"", "\\": return "\\\(scalar)"
      case "\0"..<" ", "\u{7f}": return (scalar.value < 16 ? "\\u000" : "\\u00") + String(scalar.value, radix: 16)
      default: return String(scalar)
      }
    }
    return "\"\(escaped.joined())\""
  }
}
