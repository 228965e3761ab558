/// A JSON value whose form nobody here fixed: an object of the Kubernetes API, a chart's values.
///
/// Fields are reached by their names, `pod.status.phase.string`, or by subscript where a name is no identifier. What is not there
/// is `null`, so that a path may be followed without looking.
@dynamicMemberLookup
package enum JSON: Hashable, Sendable {
  case null
  case bool(Bool)
  case int(Int)
  case double(Double)
  case string(String)
  case array([JSON])
  case object([String: JSON])

  /// A field; setting it to `null` takes it away.
  package subscript(key: String) -> JSON {
    get { object?[key] ?? .null }
    set {
      var fields = object ?? [:]
      // Without this the fields would be copied: they would belong to two.
      self = .null
      fields[key] = newValue == .null ? nil : newValue
      self = .object(fields)
    }
  }

  package subscript(dynamicMember key: String) -> JSON {
    get { self[key] }
    set { self[key] = newValue }
  }

  package var bool: Bool? { if case .bool(let value) = self { value } else { nil } }
  package var int: Int? { if case .int(let value) = self { value } else { nil } }
  package var string: String? { if case .string(let value) = self { value } else { nil } }
  package var array: [JSON]? { if case .array(let value) = self { value } else { nil } }
  package var object: [String: JSON]? { if case .object(let value) = self { value } else { nil } }

  /// Reads JSON text.
  ///
  /// - Throws: what is wrong, with the byte's place.
  package init(parsing text: [UInt8]) throws {
    try self.init(json: text)
  }

  /// The value without its fields that are empty texts, lists or objects, as the Kubernetes API writes optional fields.
  package var omittingEmpty: JSON {
    switch self {
    case .array(let elements): .array(elements.map(\.omittingEmpty))
    case .object(let fields):
      .object(fields.mapValues(\.omittingEmpty).filter { !["", [], [:], .null].contains($0.value) })
    default: self
    }
  }

  /// JSON text, fields sorted by their names.
  package var text: String { (try? JSONWriter.encode(self)).map { String(decoding: $0, as: UTF8.self) } ?? "null" }
}

extension JSON: ExpressibleByStringLiteral, ExpressibleByStringInterpolation, ExpressibleByIntegerLiteral,
  ExpressibleByFloatLiteral, ExpressibleByBooleanLiteral, ExpressibleByArrayLiteral, ExpressibleByDictionaryLiteral
{
  package init(stringLiteral value: String) { self = .string(value) }
  package init(integerLiteral value: Int) { self = .int(value) }
  package init(floatLiteral value: Double) { self = .double(value) }
  package init(booleanLiteral value: Bool) { self = .bool(value) }
  package init(arrayLiteral elements: JSON...) { self = .array(elements) }
  package init(dictionaryLiteral elements: (String, JSON)...) {
    self = .object(Dictionary(elements, uniquingKeysWith: { _, last in last }))
  }
}

// JSONReader and JSONWriter have shorter ways; these are for all others, such as YAML.

extension JSON: Decodable {
  package init(from decoder: any Decoder) throws {
    let container = try decoder.singleValueContainer()
    if container.decodeNil() {
      self = .null
    } else if let value = try? container.decode(Bool.self) {
      self = .bool(value)
    } else if let value = try? container.decode(Int.self) {
      self = .int(value)
    } else if let value = try? container.decode(Double.self) {
      self = .double(value)
    } else if let value = try? container.decode(String.self) {
      self = .string(value)
    } else if let value = try? container.decode([JSON].self) {
      self = .array(value)
    } else {
      self = .object(try container.decode([String: JSON].self))
    }
  }
}

extension JSON: Encodable {
  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    switch self {
    case .null: try container.encodeNil()
    case .bool(let value): try container.encode(value)
    case .int(let value): try container.encode(value)
    case .double(let value): try container.encode(value)
    case .string(let value): try container.encode(value)
    case .array(let value): try container.encode(value)
    case .object(let value): try container.encode(value)
    }
  }
}
