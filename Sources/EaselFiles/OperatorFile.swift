internal import EaselModel
internal import FoundationEssentials
internal import Glibc

/// Files that an operator names.
package enum OperatorFile {
  package static func absolute(_ path: String) -> String {
    if path == "~" || path.hasPrefix("~/") {
      return (ProcessInfo.processInfo.environment["HOME"] ?? "") + path.dropFirst()
    }
    return path.hasPrefix("/") ? path : FileManager.default.currentDirectoryPath + "/" + path
  }

  /// Absolute, and without a slash at its end, which completion adds.
  package static func normalized(_ path: String) -> String {
    "/" + absolute(path).split(separator: "/").joined(separator: "/")
  }

  /// Whether both lead to one regular file, also through links.
  package static func isSameFile(_ first: String, _ second: String) -> Bool {
    var (a, b) = (stat(), stat())
    guard stat(first, &a) == 0, stat(second, &b) == 0 else { return false }
    return a.st_mode & S_IFMT == S_IFREG && a.st_dev == b.st_dev && a.st_ino == b.st_ino
  }

  /// Whether it leads to a device, a pipe, a socket, or a stream such as /dev/stdout. A rename would replace that, and not write to it.
  package static func isSpecial(_ path: String) -> Bool {
    if (try? FileManager.default.destinationOfSymbolicLink(atPath: path))?.hasPrefix("/proc/") == true { return true }
    var status = stat()
    return stat(path, &status) == 0 && ![S_IFREG, S_IFDIR].contains(status.st_mode & S_IFMT)
  }

  /// What a shell would complete a path to: hidden files only where a dot was typed.
  package static func completions(of text: String) -> [String] {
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
  package static func write(_ text: String, to path: String, mode: UInt32 = 0o644) throws {
    try create(absolute(path), with: Array(text.utf8), mode: mode, shownAs: path)
  }

  /// Writes a file, or replaces it. It is never left half written.
  package static func replace(_ path: String, with bytes: [UInt8], mode: UInt32 = 0o644) throws {
    // The rename would also replace a device, or a link such as /dev/stdout.
    var status = stat()
    if lstat(absolute(path), &status) == 0, status.st_mode & S_IFMT != S_IFREG {
      throw EaselError(.failed, .fileNotWritten, "\(path) is not a regular file", advice: "choose another name")
    }
    let partial = "\(absolute(path)).\(getpid()).partial"
    defer { unlink(partial) }
    try create(partial, with: bytes, mode: mode, shownAs: path)
    guard rename(partial, absolute(path)) == 0 else { throw notWritten(path, advice: "choose another name") }
  }

  private static func notWritten(_ path: String, advice: Advice = "") -> EaselError {
    EaselError(.failed, .fileNotWritten, "writing \(path): \(String(cString: strerror(errno)))", advice: advice)
  }

  private static func create(_ target: String, with content: [UInt8], mode: UInt32, shownAs path: String) throws {
    let file = open(target, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode)
    guard file >= 0 else {
      throw notWritten(path, advice: errno == EEXIST ? "choose another name" : "choose a folder that you can write to")
    }
    defer { close(file) }
    var bytes = content[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { Glibc.write(file, $0.baseAddress, $0.count) }
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { throw notWritten(path) }
      bytes = bytes.dropFirst(count)
    }
  }
}
