/// Keeps unsubmitted input between runs, readable only by the site's owner.
package protocol DraftStore: Sendable {
  func text(named name: String) -> String?
  /// Saves a draft, or deletes it if the text is nil. Failures are ignored.
  func save(_ text: String?, named name: String)
  /// Writes a file for a pager or an editor and returns its path.
  func temporaryFile(named name: String, text: String) throws -> String
}
