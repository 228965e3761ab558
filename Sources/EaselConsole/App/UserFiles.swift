package import EaselAppliance
package import EaselClusterAPI
package import EaselModel
package import EaselSiteAPI

/// The files on the machine where the console runs. Paths may be relative or start with `~/`. Methods throw `EaselError`.
package protocol UserFiles: Sendable {
  func absolute(_ path: String) -> String
  /// The text of a file; empty for a profile's folder, which `parse` reads.
  func read(path: String) throws -> String
  /// Creates a file. Fails if it exists.
  func write(_ text: String, to path: String) throws
  /// The same for a file that only the user can read.
  func write(_ secret: Secret, to path: String) throws
  func sticks() throws -> [Stick]
  /// The names in a folder, sorted; those of folders end with a slash.
  func entries(of folder: String) throws -> [String]
  /// Does work with paths, of which some may be on sticks. `note` says when those can be pulled; it is empty without any.
  func using<Value>(_ paths: [String], writes: Bool, _ work: () throws -> Value) throws -> (value: Value, note: String)
  /// The paths that complete a prefix; those of directories end with a slash.
  func completions(of prefix: String) -> [String]

  /// Unsubmitted input, which is kept between runs.
  func draft(named name: String) -> String?
  /// Deletes the draft if the text is nil. Failures are ignored.
  func saveDraft(_ text: String?, named name: String)
  /// Writes a file for a pager or an editor and returns its path.
  func temporaryFile(named name: String, text: String) throws -> String

  /// An object in the format of `easel get -o yaml`.
  func manifest(of record: Record) -> String
  /// A cluster as an editable file: name, labels and spec.
  func definition(of cluster: Cluster) -> String
  /// Parses a text; if `file` is a profile's folder, reads that instead. Errors refer to `file`.
  func parse(_ text: String, file: String) -> DefinitionReading
  func packs() throws -> [Pack]
  /// Writes the folder of a profile. Fails unless it is new or empty.
  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder

  /// The file that an environment's own tools use; nil if it does not exist.
  func defaultPath(of file: CredentialsFile) -> String?
  /// Nil unless it is a readable regular file of at most 1 MiB.
  func readCredentials(at path: String) -> String?
  /// A context of a kubeconfig, as a text that refers to no other files.
  func kubeconfig(at path: String, context: String?) throws -> SentSecret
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

package enum ProfileOrigin: Sendable {
  /// Each is `NAME` or `NAME@VERSION`.
  case packs([String], name: String)
  case profile(Profile)
}

package struct CreatedProfileFolder: Sendable {
  package var path: String
  /// Those that users edit, relative to the folder.
  package var files: [String]
  package var notes: [String]

  package init(path: String, files: [String], notes: [String]) {
    (self.path, self.files, self.notes) = (path, files, notes)
  }
}
