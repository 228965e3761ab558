import EaselModel

/// Writes objects in the format of `ManifestReader`, complete and deterministic.
package enum ManifestWriter {
  /// One object as a YAML document.
  package static func yaml(_ record: Record) throws -> String { try blockYAML(object(record)) }

  /// One object as JSON.
  package static func json(_ record: Record) throws -> String { try indentedJSON(object(record)) }

  /// Several objects as one YAML document of the kind List.
  package static func yaml(list records: [Record]) throws -> String { try blockYAML(list(records)) }

  /// Several objects as one JSON object of the kind List.
  package static func json(list records: [Record]) throws -> String { try indentedJSON(list(records)) }

  /// Any value as YAML, its fields in the order of their declaration.
  package static func yaml(value: some Encodable) throws -> String { try blockYAML(JSONWriter.encode(value)) }

  /// Any value as YAML on one line.
  package static func flowYAML(value: some Encodable) throws -> String { try withoutControls(JSONWriter.encode(value)) }

  /// Any value as JSON, its fields in the order of their declaration.
  package static func json(value: some Encodable) throws -> String { try indentedJSON(JSONWriter.encode(value)) }

  /// A `profile.yaml`.
  package static func definition(ofProfile name: String, _ spec: ProfileForm) throws -> String {
    struct Definition: Encodable {
      var metadata: [String: String]
      var spec: ProfileForm
    }
    return try blockYAML(
      headed(Profile.kind.rawValue, JSONWriter.encode(Definition(metadata: ["name": name], spec: spec))))
  }

  /// The editable part of a cluster as a YAML document: name, generation, labels and spec.
  package static func definition(_ cluster: Cluster) throws -> String {
    struct Definition: Encodable {
      struct Head: Encodable {
        var name: String
        var generation: Int64
        var labels: [String: String]
      }

      var metadata: Head
      var spec: Cluster.Spec
    }
    let metadata = cluster.metadata
    return try blockYAML(
      headed(
        Cluster.kind.rawValue,
        JSONWriter.encode(
          Definition(
            metadata: .init(name: metadata.name, generation: metadata.generation, labels: metadata.labels),
            spec: cluster.spec))))
  }

  private static func object(_ record: Record) throws -> [UInt8] {
    if let profile = record.as(Profile.self) {
      let printed = PrintedProfile(metadata: profile.metadata, spec: ProfileForm(profile.spec))
      return headed(record.kind.rawValue, try JSONWriter.encode(printed))
    }
    return headed(record.kind.rawValue, try DerivedFields.encode(record))
  }

  /// The texts of a profile's files are too much to read.
  private struct PrintedProfile: Encodable {
    var metadata: Metadata
    var spec: ProfileForm
  }

  private static func list(_ records: [Record]) throws -> [UInt8] {
    let items = Array(try records.map(object).joined(separator: [UInt8(ascii: ",")]))
    return headed(Manifest.listKind, Array("{\"items\":[".utf8) + items + Array("]}".utf8))
  }

  /// An object in JSON, with its kind as the first of its fields.
  private static func headed(_ kind: String, _ fields: [UInt8]) -> [UInt8] {
    Array("{\"apiVersion\":\"\(Manifest.apiVersion)\",\"kind\":\"\(kind)\",".utf8) + fields.dropFirst()
  }
}
