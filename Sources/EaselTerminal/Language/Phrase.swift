/// A text with numbered arguments: `"\(count) of \(total)"` is `{1} of {2}` in the catalogues, so that translations can
/// reorder them.
package struct Phrase: ExpressibleByStringInterpolation, Sendable {
  package struct StringInterpolation: StringInterpolationProtocol {
    fileprivate var key: String
    fileprivate var arguments: [String] = []

    package init(literalCapacity: Int, interpolationCount: Int) {
      key = ""
      key.reserveCapacity(literalCapacity + 3 * interpolationCount)
    }

    package mutating func appendLiteral(_ literal: String) { key += literal }

    package mutating func appendInterpolation(_ value: some CustomStringConvertible) {
      arguments.append(value.description)
      key += "{\(arguments.count)}"
    }
  }

  /// Its key in the catalogues.
  let key: String
  let arguments: [String]

  package init(stringLiteral value: String) { (key, arguments) = (value, []) }
  package init(stringInterpolation: StringInterpolation) {
    (key, arguments) = (stringInterpolation.key, stringInterpolation.arguments)
  }

  /// The text with its arguments inserted. Numbers without an argument stay unchanged.
  static func fill(_ text: String, with arguments: [String]) -> String {
    guard !arguments.isEmpty else { return text }
    var filled: [UInt8] = []
    filled.reserveCapacity(text.utf8.count + 16 * arguments.count)
    var rest = Substring(text).utf8
    while let byte = rest.popFirst() {
      guard byte == UInt8(ascii: "{"), let close = rest.firstIndex(of: UInt8(ascii: "}")),
        let number = Int(Substring(rest[..<close])), arguments.indices.contains(number - 1)
      else {
        filled.append(byte)
        continue
      }
      filled += arguments[number - 1].utf8
      rest = rest[close...].dropFirst()
    }
    return String(decoding: filled, as: UTF8.self)
  }
}
