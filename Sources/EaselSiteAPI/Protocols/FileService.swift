/// Reads and writes files that the user names. Paths may be relative or start with `~/`.
package protocol FileService: Sendable {
  /// The text of a file; empty for a profile's folder, which `ManifestService` reads.
  func read(path: String) throws -> String
  /// Creates a file. Fails if it exists.
  func write(_ text: String, to path: String) throws
  /// Creates a file in the working directory, numbering the name if it is taken, and returns its path.
  func saveLog(_ text: String, named name: String) throws -> String
  /// The paths that complete a prefix; those of directories end with a slash.
  func completions(of prefix: String) -> [String]
}
