import EaselModel

/// Writes the folders of profiles, which `ManifestService` reads.
package protocol ProfileService: Sendable {
  func packs() throws -> [Pack]
  /// Fails unless the folder is new or empty.
  func createFolder(_ folder: String, from origin: ProfileOrigin, version: String) throws -> CreatedProfileFolder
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
