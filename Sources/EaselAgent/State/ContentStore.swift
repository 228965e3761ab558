import CSys
import EaselHostPlan
import EaselProcess
import Glibc

/// Files by digest: complete ones in `content`, partial ones in `partial`. A file is moved to `content` only after it
/// was verified and flushed.
package struct ContentStore: Sendable {
  let state: StateFolder
  /// Links by digest to the content in a box's image, which counts as received.
  var preloaded = "/usr/share/easel/sha256"

  package init(_ state: StateFolder) { self.state = state }

  static func isDigest(_ text: String) -> Bool {
    text.utf8.count == 64 && text.utf8.allSatisfy { (48...57).contains($0) || (97...102).contains($0) }
  }

  func path(_ digest: String) -> String { "\(state.content)/\(digest)" }
  func partialPath(_ digest: String) -> String { "\(state.partial)/\(digest)" }

  private func isPreloaded(_ digest: String) -> Bool {
    Files.status("\(preloaded)/\(digest)", followLinks: true)?.is_file == true
  }

  /// The size of a partial file; nil if it is complete.
  func missing(_ digest: String) -> Int64? {
    if Files.status(path(digest))?.is_file == true || isPreloaded(digest) { return nil }
    return Files.status(partialPath(digest))?.size ?? 0
  }

  /// A descriptor for reading a complete file, owned by the caller.
  func open(_ reference: ContentReference) throws -> Int32 {
    guard ContentStore.isDigest(reference.sha256) else {
      throw StepFailure("BadDigest", "\(reference.sha256) is not a SHA-256 in lower case", retryable: false)
    }
    let digest = reference.sha256
    let fd = isPreloaded(digest) ? csys_open_read("\(preloaded)/\(digest)", true) : csys_open_read(path(digest), false)
    guard fd >= 0 else {
      throw StepFailure("ContentMissing", "\(reference.name) (\(reference.sha256)) was not copied to this host")
    }
    var status = csys_status()
    guard csys_status_of_fd(fd, &status) == 0, status.size == reference.size else {
      _ = close(fd)
      throw StepFailure(
        "ContentSizeDiffers", "\(reference.name) has \(status.size) bytes, the plan says \(reference.size)",
        retryable: false)
    }
    return fd
  }

  func digest(ofFile path: String, isOver: () -> Bool = { false }) throws -> String {
    let fd = csys_open_read(path, true)
    guard fd >= 0 else { throw SystemError("open \(path)") }
    defer { _ = close(fd) }
    var digest = SHA256()
    while true {
      let piece = try Files.readPiece(fd, path, 1 << 20)
      if piece.isEmpty { return digest.finishHex() }
      digest.update(piece)
      if isOver() { throw SystemError("read \(path)", number: ETIME) }
    }
  }

  /// Deletes all files that are not listed, including partial ones that are not being received.
  func prune(keeping keep: Set<String>) -> (removed: Int, bytes: Int64) {
    var (removed, bytes) = (0, Int64(0))
    for name in Files.names(in: state.content) ?? [] where !keep.contains(name) {
      let size = Files.status(path(name))?.size ?? 0
      if unlink(path(name)) == 0 { (removed, bytes) = (removed + 1, bytes + size) }
    }
    for name in Files.names(in: state.partial) ?? [] where !keep.contains(name) {
      let partial = partialPath(name)
      guard let lock = try? FileLock.tryAcquire(csys_open_update(partial, 0o600), path: partial) else { continue }
      defer { lock.release() }
      let size = Files.status(partial)?.size ?? 0
      if unlink(partial) == 0 { (removed, bytes) = (removed + 1, bytes + size) }
    }
    return (removed, bytes)
  }
}

extension [UInt8] {
  /// The bytes with every occurrence of a sequence replaced.
  func replacing(_ old: [UInt8], with new: [UInt8]) -> [UInt8] {
    guard let first = old.first, count >= old.count else { return self }
    var out: [UInt8] = []
    out.reserveCapacity(count)
    var index = 0
    while index < count {
      if self[index] == first, index + old.count <= count, self[index..<(index + old.count)].elementsEqual(old) {
        out += new
        index += old.count
      } else {
        out.append(self[index])
        index += 1
      }
    }
    return out
  }

  /// Whether the sequence occurs.
  func holds(_ other: [UInt8]) -> Bool {
    guard let first = other.first else { return true }
    var index = 0
    while index + other.count <= count {
      if self[index] == first && self[index..<(index + other.count)].elementsEqual(other) { return true }
      index += 1
    }
    return false
  }
}
