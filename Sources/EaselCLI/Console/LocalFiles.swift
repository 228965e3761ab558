import EaselAppliance
import EaselClusterAPI
import EaselConsole
import EaselContent
import EaselFiles
import EaselModel
import EaselSiteAPI
import FoundationEssentials
import Glibc

/// The user's files on this machine.
struct LocalFiles: UserFiles {
  /// Has the charts that profiles name by address, and the layers of its profiles.
  var site: (any SiteClient)?
  /// For drafts, and for the texts of the pager and the editor.
  var draftFolder = ""

  func absolute(_ path: String) -> String { OperatorFile.absolute(path) }

  func read(path: String) throws -> String {
    if ProfileFolder.isOne(OperatorFile.absolute(path)) { return "" }
    guard let data = try InputFile.read(OperatorFile.absolute(path)) else {
      throw EaselError(
        .notFound, .fileUnreadable, "reading \(path): it does not exist or cannot be read",
        advice: "check its name and permissions")
    }
    return String(decoding: TextEncoding.utf8(data), as: UTF8.self)
  }

  func write(_ text: String, to path: String) throws { try OperatorFile.write(text, to: path) }

  func write(_ secret: Secret, to path: String) throws { try OperatorFile.write(secret.text, to: path, mode: 0o600) }

  func completions(of prefix: String) -> [String] { OperatorFile.completions(of: prefix) }

  func sticks() throws -> [Stick] { try Sticks.list() }

  func entries(of folder: String) throws -> [String] {
    try Sticks.using([folder], writes: false) {
      guard access(folder, R_OK | X_OK) == 0 else {
        throw EaselError(.notFound, .fileUnreadable, "reading \(folder): \(String(cString: strerror(errno)))")
      }
      let prefix = folder.hasSuffix("/") ? folder : folder + "/"
      return OperatorFile.completions(of: prefix).map { String($0.dropFirst(prefix.count)) }
    }.value
  }

  func using<Value>(_ paths: [String], writes: Bool, _ work: () throws -> Value) throws -> (value: Value, note: String)
  {
    try Sticks.using(paths.map(absolute), writes: writes, work)
  }

  func draft(named name: String) -> String? {
    (try? InputFile.read(draftPath(name))).map { String(decoding: $0, as: UTF8.self) }
  }

  func saveDraft(_ text: String?, named name: String) {
    if let text { _ = try? temporaryFile(named: name, text: text) } else { unlink(draftPath(name)) }
  }

  func temporaryFile(named name: String, text: String) throws -> String {
    mkdir(draftFolder, 0o700)
    let path = draftPath(name)
    guard
      FileManager.default.createFile(atPath: path, contents: Data(text.utf8), attributes: [.posixPermissions: 0o600])
    else { throw EaselError(.failed, .fileNotWritten, "writing \(path) failed") }
    return path
  }

  private func draftPath(_ name: String) -> String {
    "\(draftFolder)/\(String(name.map { $0.isLetter || $0.isNumber || "-._".contains($0) ? $0 : "_" }))"
  }

  func defaultPath(of file: CredentialsFile) -> String? { file.usualPath() }

  func readCredentials(at path: String) -> String? { try? using([path], writes: false) { readRegularFile(path) }.value }

  private func readRegularFile(_ path: String) -> String? {
    // Forms call this while the path is typed: a pipe or a device would block them.
    var status = stat()
    guard stat(absolute(path), &status) == 0, status.st_mode & S_IFMT == S_IFREG else { return nil }
    return (try? InputFile.read(absolute(path), limit: 1 << 20)).flatMap(TextEncoding.text)
  }

  func kubeconfig(at path: String, context: String?) throws -> SentSecret {
    try readKubeconfig(absolute(path), context: context)
  }
}
