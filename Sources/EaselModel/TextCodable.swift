/// A value that is encoded as its description.
package protocol TextCodable: Codable, CustomStringConvertible {
  init?(_ text: String)

  /// Completes "... is not", for example `a time such as 2026-01-31T09:30:00Z`.
  static var expectedText: String { get }
  /// Whether a mistyped value can contain a token, so that errors must not repeat it.
  static var mayContainSecret: Bool { get }
  /// Why a valid value cannot be what the user means; nil for most.
  var inputProblem: String? { get }
}

extension TextCodable {
  package static var mayContainSecret: Bool { false }
  package var inputProblem: String? { nil }

  private static func complaint(about text: String) -> String {
    "\(mayContainSecret ? "the value" : "\"\(text)\"") is not \(expectedText)"
  }

  package init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    let text = try container.decode(String.self)
    guard let value = Self(text) else {
      throw DecodingError.dataCorruptedError(in: container, debugDescription: Self.complaint(about: text))
    }
    self = value
  }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(description)
  }

  /// - Throws: `Usage`, with the name of the option.
  package init(option: String, _ text: String) throws {
    guard let value = Self(text) else {
      throw EaselError(.usage, .usage, "--\(option): \(Self.complaint(about: text))")
    }
    if let problem = value.inputProblem { throw EaselError(.usage, .usage, "--\(option): \(problem)") }
    self = value
  }
}
