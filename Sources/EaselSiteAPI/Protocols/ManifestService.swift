import EaselModel

/// Converts between objects and manifests.
package protocol ManifestService: Sendable {
  /// An object in the format of `easel get -o yaml`.
  func manifest(of record: Record) -> String
  /// A cluster as an editable file: name, labels and spec.
  func definition(of cluster: Cluster) -> String
  /// Parses a text; if `file` is a profile's folder, reads that instead. Errors refer to `file`.
  func parse(_ text: String, file: String) -> DefinitionReading
}

/// A file with definitions: its objects, or all its errors.
package struct DefinitionReading: Sendable {
  package struct Object: Sendable {
    package var record: Record
    /// The generation that the file was created from, if it is given.
    package var statedGeneration: Int64?
    /// Adds the position in the file: of the field, or of the start of the object.
    package var placed: @Sendable (EaselError) -> EaselError

    package init(
      record: Record, statedGeneration: Int64?, placed: @escaping @Sendable (EaselError) -> EaselError
    ) {
      (self.record, self.statedGeneration, self.placed) = (record, statedGeneration, placed)
    }
  }

  package var objects: [Object]
  package var problems: [EaselError]
  package var warnings: [EaselError]

  package init(objects: [Object] = [], problems: [EaselError] = [], warnings: [EaselError] = []) {
    (self.objects, self.problems, self.warnings) = (objects, problems, warnings)
  }
}
