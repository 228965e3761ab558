package import EaselModel
internal import Glibc

/// Reads files that users name. A wrong name, such as that of a disk image, must not fill the memory.
package enum InputFile {
  package static let maxBytes = 8 << 20

  /// - Returns: nil if it does not exist or cannot be read; `errno` then has the reason.
  /// - Throws: `TooLarge`.
  package static func read(_ path: String, limit: Int = maxBytes) throws(EaselError) -> [UInt8]? {
    let descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { return nil }
    defer { close(descriptor) }
    return try read(descriptor: descriptor, named: path, limit: limit)
  }

  /// Reads a file, pipe or device to its end.
  package static func read(descriptor: Int32, named name: String, limit: Int = maxBytes) throws(EaselError) -> [UInt8]?
  {
    var status = stat()
    var bytes: [UInt8] = []
    if fstat(descriptor, &status) == 0, status.st_mode & S_IFMT == S_IFREG {
      guard status.st_size <= limit else { throw tooLarge(name, limit) }
      bytes.reserveCapacity(Int(status.st_size))
    }
    var buffer = [UInt8](repeating: 0, count: 65_536)
    while true {
      let count = Glibc.read(descriptor, &buffer, buffer.count)
      if count < 0, errno == EINTR { continue }
      guard count > 0 else { return count == 0 ? bytes : nil }
      guard bytes.count + count <= limit else { throw tooLarge(name, limit) }
      bytes += buffer[..<count]
    }
  }

  private static func tooLarge(_ name: String, _ limit: Int) -> EaselError {
    EaselError(
      .usage, .tooLarge, "it is too large: at most \(limit) bytes are read",
      advice: "check that this is the right file",
      file: name)
  }
}
