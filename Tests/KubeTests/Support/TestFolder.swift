import FoundationEssentials
import Glibc
import TestFiles

/// A folder that goes with its last reference.
final class TestFolder: Sendable {
  let path: String

  init() {
    var template = Array("/tmp/easel-kube-XXXXXX".utf8CString)
    precondition(mkdtemp(&template) != nil)
    path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// Writes a file, with the folders above it.
  func write(_ name: String, _ text: String) throws {
    let file = URL(filePath: "\(path)/\(name)")
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    writeTestFile(file.path, text, mode: 0o644)
  }
}
