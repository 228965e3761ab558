internal import EaselFiles
internal import EaselHostPlan
internal import EaselModel

/// A part of a file: known bytes, or data with a known digest from a source.
enum FilePart: Sendable {
  case bytes([UInt8])
  case stream(Stream)

  struct Stream: Sendable {
    /// For messages: `kubelet v1.35.6 amd64`.
    var name: String
    /// Its sources; one with wrong data is moved to the end.
    var sources: [String]
    var sha256: String
    var size: Int64?
    /// Reads from the first working source, from an offset on.
    var read: @Sendable (_ sources: [String], Int64, @escaping (UnsafeRawBufferPointer) throws -> Void) throws -> Void
  }

  var size: Int64? {
    switch self {
    case .bytes(let bytes): Int64(bytes.count)
    case .stream(let stream): stream.size
    }
  }
}

/// A file being written sequentially, so that its length shows where to resume.
struct PartialFile {
  var path: String

  /// Writes the missing parts and flushes the file. Existing data is verified against its digest first.
  ///
  /// - Throws: `ContentDigest` if no source has the right data; the valid part is kept.
  func complete(_ parts: [FilePart], _ progress: Progress) throws -> (sha256: String, size: Int64) {
    let file = try OpenFile(path)
    var length = try file.size()
    var position: Int64 = 0
    // A single part is the whole file.
    var whole = parts.count > 1 ? SHA256() : nil
    var last = ""
    for part in parts {
      switch part {
      case .bytes(let bytes):
        try bytes.withUnsafeBytes { try file.write($0, at: position) }
        whole?.update(bytes)
        position += Int64(bytes.count)
        progress.add(Int64(bytes.count), found: length >= position)
        length = max(length, position)
      case .stream(var stream):
        var tries = stream.sources.count
        while true {
          let (end, digest, hash) = try fill(file, position, length, stream, whole, progress)
          last = digest
          if digest == stream.sha256 {
            (position, length, whole) = (end, max(length, end), hash)
            break
          }
          progress.add(position - end)
          try file.truncate(to: position)
          // The earlier data may have been damaged, not the source.
          if length <= position {
            tries -= 1
            stream.sources.append(stream.sources.removeFirst())
          }
          length = position
          guard tries > 0 else {
            throw EaselError(
              .failed, .contentDigest,
              "\(stream.name) from \(stream.sources.map(\.withoutLogin).joined(separator: ", ")) does not match the published file: "
                + "its SHA-256 is \(digest), expected \(stream.sha256)",
              advice: "repeat the command; if it fails again, the source or a proxy changes files")
          }
        }
      }
    }
    try file.truncate(to: position)
    try file.sync()
    return (whole?.finishHex() ?? last, position)
  }

  /// Verifies the existing data of a part and fetches the rest. `earlier` hashes the file before this part, and `whole` up to its end.
  private func fill(
    _ file: OpenFile, _ start: Int64, _ length: Int64, _ stream: FilePart.Stream, _ earlier: SHA256?,
    _ progress: Progress
  ) throws -> (end: Int64, digest: String, whole: SHA256?) {
    var digest = SHA256()
    var whole = earlier
    var end = start
    func take(_ bytes: UnsafeRawBufferPointer, found: Bool) {
      digest.update(bytes)
      whole?.update(bytes)
      end += Int64(bytes.count)
      progress.add(Int64(bytes.count), found: found)
    }
    let most = stream.size ?? .max
    try file.read(from: start, length: max(0, min(length - start, most))) { take($0, found: true) }
    guard end - start < most else { return (end, digest.finishHex(), whole) }
    do {
      try stream.read(stream.sources, end - start) { bytes in
        try progress.check()
        let wanted = UnsafeRawBufferPointer(rebasing: bytes.prefix(Int(clamping: most - (end - start))))
        try file.write(wanted, at: end)
        take(wanted, found: false)
        if wanted.count < bytes.count { throw Surplus() }
      }
    } catch is Surplus {}
    return (end, digest.finishHex(), whole)
  }
}

/// A source sends too much data; the digest shows whether the start is correct.
private struct Surplus: Error {}
