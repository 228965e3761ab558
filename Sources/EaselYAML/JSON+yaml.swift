import EaselModel

extension JSON {
  /// The first document, as Kubernetes reads it; nil if it is malformed.
  package init?(yaml bytes: [UInt8]) {
    guard let document = try? YAMLReader.documents(bytes: bytes, file: "", dialect: .kubernetes).first else {
      return nil
    }
    self = document.root.json
  }
}
