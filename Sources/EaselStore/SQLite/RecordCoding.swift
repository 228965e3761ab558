import EaselModel

/// Objects and observations as the JSON text that the database holds.
///
/// Decoding ignores unknown fields, because a newer patch release may have written them.
final class RecordCoding {
  private let reader: JSONReader

  init(_ memory: StoreMemory) { reader = JSONReader(texts: memory.texts) }

  func encode(_ record: Record) throws -> [UInt8] { try JSONWriter.encode(record.object) }

  func encode(_ observation: Observation) throws -> [UInt8] { try JSONWriter.encode(observation) }

  func decode(_ kind: Kind, _ bytes: UnsafeRawBufferPointer, path: String) throws -> Record {
    func object<Object: Resource>(_ type: Object.Type) throws -> Record {
      Record(try reader.decode(type, from: bytes))
    }
    guard let type = kind.type else { throw StoreFailure.unknownKind(path, kind) }
    do { return try object(type) } catch { throw Self.failure(error, decoding: kind.rawValue, path: path) }
  }

  func decodeObservation(_ bytes: UnsafeRawBufferPointer, path: String) throws -> Observation {
    do { return try reader.decode(Observation.self, from: bytes) } catch {
      throw Self.failure(error, decoding: "observation", path: path)
    }
  }

  /// Distinguishes an unknown enum case from damage. Synthesized decoders report it only in their messages, which
  /// `NewerStateTests` pins.
  private static func failure(_ error: any Error, decoding subject: String, path: String) -> EaselError {
    switch error as? DecodingError {
    case .dataCorrupted(let context):
      guard let marker = context.debugDescription.firstRange(of: " from invalid String value ") else { break }
      let value = context.debugDescription[marker.upperBound...]
      return StoreFailure.newerState(path, "the unknown value \"\(value)\" (\(subject))")
    case .typeMismatch(let type, let context) where context.debugDescription.hasPrefix("Invalid number of keys"):
      return StoreFailure.newerState(path, "an unknown type of \(type) (\(subject))")
    default: break
    }
    return StoreFailure.corrupt(path, "a stored \(subject) cannot be read: \(error)")
  }
}
