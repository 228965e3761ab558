extension YAMLReader {
  /// A file that holds one value of a type, such as settings; nil when it holds nothing.
  ///
  /// - Parameter isOurs: unknown fields are wrong; they are passed over in files whose form others extend.
  /// - Throws: all that is wrong as one `EaselError`, with its places.
  package static func value<T: Decodable>(_ type: T.Type, bytes: [UInt8], file: String, isOurs: Bool = true) throws
    -> T?
  {
    guard let document = try documents(bytes: bytes, file: file, dialect: isOurs ? .strict : .kubernetes).first else {
      return nil
    }
    return try NodeDecoder.decode(type, from: document.root, path: FieldPath(), file: file, knowsAllFields: isOurs)
  }
}
