import EaselContent
import EaselFiles
import EaselModel
import EaselSiteAPI
import FoundationEssentials
import Glibc

/// The user's files on this machine.
struct LocalFileService: FileService {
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

  func completions(of prefix: String) -> [String] { OperatorFile.completions(of: prefix) }

  func saveLog(_ text: String, named name: String) throws -> String {
    let plain = String(name.map { $0 == "/" ? "-" : $0 })
    let stem = plain.hasSuffix(".log") ? String(plain.dropLast(4)) : plain
    for number in 1...999 {
      let path = FileManager.default.currentDirectoryPath + "/" + (number == 1 ? plain : "\(stem)-\(number).log")
      let file = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
      if file < 0 {
        if errno == EEXIST { continue }
        throw EaselError(.failed, .notSaved, "saving \(path): \(String(cString: strerror(errno)))")
      }
      defer { close(file) }
      let bytes = Array(text.utf8)
      var written = 0
      while written < bytes.count {
        let count = bytes[written...].withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
        if count <= 0 { throw EaselError(.failed, .notSaved, "saving \(path): \(String(cString: strerror(errno)))") }
        written += count
      }
      return path
    }
    throw EaselError(.failed, .notSaved, "saving \(plain): 999 numbered copies already exist")
  }
}
