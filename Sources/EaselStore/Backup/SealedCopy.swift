import EaselModel
import Glibc

/// Files that are encrypted with the site's key.
package enum SealedCopy {
  /// Replaces a plain file with its encrypted copy, with the suffix `.sealed`.
  package static func seal(_ path: String, in directory: String) throws {
    let descriptor = Glibc.open(path, O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
    guard descriptor >= 0 else { throw StoreFailure.system("reading", path) }
    defer { close(descriptor) }
    let writer = try SealedFileWriter(
      "\(path).sealed", .passphrase(try key(directory), .least), madeAt: .wallClock())
    var piece = [UInt8](repeating: 0, count: 1 << 20)
    while true {
      let count = read(descriptor, &piece, piece.count)
      guard count >= 0 else { throw StoreFailure.system("reading", path) }
      if count == 0 { break }
      try writer.write(piece[..<count])
    }
    try writer.finish()
    unlink(path)
  }

  /// Decrypts a file.
  package static func open(_ sealed: String, in directory: String, _ write: (ArraySlice<UInt8>) throws -> Void) throws {
    let reader = try SealedFileReader(sealed, passphrase: try key(directory))
    while case let piece = try reader.read(upTo: 1 << 20), !piece.isEmpty { try write(piece) }
  }

  private static func key(_ directory: String) throws -> Secret {
    Secret(try Keys(directory: StoreFolder(directory, create: false)).seal())
  }
}
