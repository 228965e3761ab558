internal import EaselModel
internal import FoundationEssentials
internal import Glibc

/// A folder that is removed with its last reference. Only its owner can read it.
package final class TemporaryFolder: Sendable {
  package let path: String

  /// - Parameter prefix: what its path begins with; nil for one in the system's temporary folder.
  package init(prefix: String? = nil) throws {
    var template = Array("\(prefix ?? FileManager.default.temporaryDirectory.path + "/easel-")XXXXXX".utf8CString)
    guard mkdtemp(&template) != nil else {
      throw EaselError(
        .failed, .unwritableFolder, "creating a temporary folder: \(String(cString: strerror(errno)))",
        advice: "set TMPDIR to a folder that you can write to")
    }
    path = String(decoding: template.dropLast().map { UInt8(bitPattern: $0) }, as: UTF8.self)
  }

  deinit { try? FileManager.default.removeItem(atPath: path) }

  /// - Returns: the file's path.
  package func write(_ name: String, _ bytes: [UInt8]) throws -> String {
    let file = "\(path)/\(name)"
    guard !name.split(separator: "/").contains("..") else {
      throw EaselError(.usage, .invalidProfile, "the path \(name) leaves its folder")
    }
    try FileManager.default.createDirectory(
      atPath: String(file[..<(file.lastIndex(of: "/") ?? file.endIndex)]), withIntermediateDirectories: true)
    try Data(bytes).write(to: URL(filePath: file))
    return file
  }
}
