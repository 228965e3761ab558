/// What the input and the result of a task conform to. Both encode as JSON objects.
package typealias TaskData = Codable & Sendable

/// The input or the result of a task, with its type erased for the store. The task's definition knows the type.
package struct TaskValue: Codable, Sendable, Hashable {
  private final class Storage: Sendable {
    let value: any TaskData
    let extra: (any TaskData)?

    init(_ value: any TaskData, _ extra: (any TaskData)?) { (self.value, self.extra) = (value, extra) }
  }

  private let storage: Storage

  package static let empty = TaskValue(JSON.object([:]))

  /// - Parameter extra: fields that are stored beside the value's own.
  package init(_ value: any TaskData, extra: (any TaskData)? = nil) { storage = Storage(value, extra) }

  /// - Throws: `DecodingError` if the stored fields are not those of the type.
  package func decode<Value: TaskData>(_ type: Value.Type) throws -> Value {
    if let value = storage.value as? Value { return value }
    return try JSONWriter.encode(storage.value).withUnsafeBytes { try JSONReader(texts: 256).decode(type, from: $0) }
  }

  /// The stored form.
  package func fields() throws -> [String: JSON] {
    func fields(of value: any TaskData) throws -> [String: JSON] {
      try (value as? JSON ?? JSON(parsing: JSONWriter.encode(value))).object ?? [:]
    }
    return try fields(of: storage.value).merging(storage.extra.map(fields) ?? [:]) { own, _ in own }
  }

  package init(from decoder: any Decoder) throws {
    let json = try decoder.singleValueContainer().decode(JSON.self)
    self = json == [:] ? .empty : TaskValue(json)
  }

  package func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(JSON.object(try fields()))
  }

  package static func == (a: TaskValue, b: TaskValue) -> Bool {
    a.storage === b.storage || (try? a.fields()) == (try? b.fields())
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(try? fields()) }
}
