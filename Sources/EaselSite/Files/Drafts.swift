import EaselModel
import EaselRuntime
import EaselSiteAPI
import FoundationEssentials
import Glibc

/// What was typed and not yet sent, and texts for the pager and the editor: files in the state directory, for its owner alone.
struct Drafts: DraftStore {
  private let folder: String

  init(_ directory: StateDirectory) { folder = directory.path + "/drafts" }

  func save(_ text: String?, named name: String) {
    guard let text else {
      unlink(path(name))
      return
    }
    _ = try? write(text, to: path(name))
  }

  func text(named name: String) -> String? {
    (try? Data(contentsOf: URL(filePath: path(name)))).map { String(decoding: $0, as: UTF8.self) }
  }

  /// A file with the text, for a program that wants one.
  ///
  /// - Throws: `FileNotWritten`.
  func temporaryFile(named name: String, text: String) throws -> String {
    try write(text, to: path(name))
    return path(name)
  }

  private func write(_ text: String, to path: String) throws {
    mkdir(folder, 0o700)
    guard
      FileManager.default.createFile(
        atPath: path, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
    else { throw EaselError(.failed, .fileNotWritten, "writing \(path) failed") }
  }

  private func path(_ name: String) -> String {
    "\(folder)/\(String(name.map { $0.isLetter || $0.isNumber || "-._".contains($0) ? $0 : "_" }))"
  }
}
