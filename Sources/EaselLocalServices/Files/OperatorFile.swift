import CSys
import EaselHostPlan
import EaselModel
import FoundationEssentials
import Glibc

/// Files that an operator names.
package enum OperatorFile {
  package static func absolute(_ path: String) -> String {
    if path == "~" || path.hasPrefix("~/") {
      return (ProcessInfo.processInfo.environment["HOME"] ?? "") + path.dropFirst()
    }
    return path.hasPrefix("/") ? path : FileManager.default.currentDirectoryPath + "/" + path
  }

  /// What a shell would complete a path to: hidden files only where a dot was typed.
  static func completions(of text: String) -> [String] {
    if text == "~" { return ["~/"] }
    let start = text.lastIndex(of: "/").map { text.index(after: $0) } ?? text.startIndex
    let (folder, beginning) = (String(text[..<start]), text[start...])
    let path = absolute(folder)
    let names = (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    return names.filter { $0.hasPrefix(beginning) && (beginning.hasPrefix(".") || !$0.hasPrefix(".")) }.sorted().map {
      var isFolder = false
      let exists = FileManager.default.fileExists(atPath: path + "/" + $0, isDirectory: &isFolder)
      return folder + $0 + (exists && isFolder ? "/" : "")
    }
  }

  /// Writes a new file; one that is there already is left alone.
  package static func write(_ text: String, to path: String) throws {
    let file = open(absolute(path), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o644)
    guard file >= 0 else {
      let code = csys_errno()
      throw EaselError(
        .failed, .fileNotWritten, "writing \(path): \(String(cString: strerror(code)))",
        advice: code == EEXIST ? "choose another name" : "choose a folder that you can write to")
    }
    defer { close(file) }
    var bytes = Array(text.utf8)[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
      if count < 0, csys_errno() == EINTR { continue }
      guard count > 0 else {
        throw EaselError(.failed, .fileNotWritten, "writing \(path): \(String(cString: strerror(csys_errno())))")
      }
      bytes = bytes.dropFirst(count)
    }
  }

  /// The SHA-256 of a file, in lower-case hexadecimal.
  static func digest(_ path: String) throws -> String {
    let file = open(path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else {
      throw EaselError(.failed, .fileUnreadable, "cannot be read: \(String(cString: strerror(csys_errno())))")
    }
    defer { close(file) }
    var sum = SHA256()
    var buffer = [UInt8](repeating: 0, count: 1 << 20)
    while true {
      let count = read(file, &buffer, buffer.count)
      if count < 0, csys_errno() == EINTR { continue }
      guard count >= 0 else {
        throw EaselError(.failed, .fileUnreadable, "cannot be read: \(String(cString: strerror(csys_errno())))")
      }
      if count == 0 { return sum.finishHex() }
      sum.update(buffer[..<count])
    }
  }
}
