/// What the path in a field names.
package enum PathUse: Sendable, Hashable {
  /// A file or a folder that exists.
  case input
  /// A file to write, with a proposal for its name.
  case newFile(String)
  /// A folder to write into.
  case outputFolder
}
