import EaselModel

extension YAMLNode {
  /// The value that `kubectl` reads from the same text: scalars without quotes follow YAML 1.1, so `0644` is 420 and `yes` is true.
  package var json: JSON {
    switch content {
    case .scalar(let text, let plain): plain ? Self.plain(text) : .string(text)
    case .sequence(let items): .array(items.map(\.json))
    case .mapping(let fields):
      // A field without a value stays: in a manifest it means "no value", and not "no field".
      .object(Dictionary(fields.map { ($0.key, $0.value.json) }, uniquingKeysWith: { _, last in last }))
    }
  }

  /// With each scalar as the text that it is written as.
  package var written: JSON {
    switch content {
    case .scalar: writtenText.map(JSON.string) ?? .null
    case .sequence(let items): .array(items.map(\.written))
    case .mapping(let fields): .object(Dictionary(fields.map { ($0.key, $0.value.written) }) { $1 })
    }
  }

  private static func plain(_ text: String) -> JSON {
    switch text {
    case "", "~", "null", "Null", "NULL": return .null
    case "y", "Y", "yes", "Yes", "YES", "true", "True", "TRUE", "on", "On", "ON": return true
    case "n", "N", "no", "No", "NO", "false", "False", "FALSE", "off", "Off", "OFF": return false
    default: return number(text) ?? .string(text)
    }
  }

  private static func number(_ text: String) -> JSON? {
    guard let first = text.utf8.first, (48...57).contains(first) || "+-.".utf8.contains(first) else { return nil }
    let isNegative = first == UInt8(ascii: "-")
    let digits = (isNegative || first == UInt8(ascii: "+") ? text.dropFirst() : Substring(text)).filter { $0 != "_" }
      .lowercased()
    guard digits.first?.isNumber == true || digits.hasPrefix(".") else { return nil }
    for (prefix, radix) in [("0x", 16), ("0o", 8), ("0b", 2), ("0", 8)]
    where digits.hasPrefix(prefix) && digits.dropFirst(prefix.count).first?.isHexDigit == true {
      if let value = Int((isNegative ? "-" : "") + digits.dropFirst(prefix.count), radix: radix) { return .int(value) }
    }
    if let value = Int((isNegative ? "-" : "") + digits) { return .int(value) }
    let isDecimal = digits.utf8.allSatisfy { (48...57).contains($0) || ".eE+-".utf8.contains($0) }
    guard isDecimal, let value = Double((isNegative ? "-" : "") + digits), value.isFinite else { return nil }
    return Int(exactly: value).map { .int($0) } ?? .double(value)
  }
}
