import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// Copies a file of `OutgoingFiles.folder` from a host, over its own channel, resuming earlier transfers. The file
/// appears at its path only when it is complete, verified and on disk; until then its name ends in `.partial`.
package struct FilePull: Sendable {
  package var client: AgentClient
  /// This site, which must own the host.
  package var fence: Fence
  /// The number of attempts.
  package var attempts = 5

  package init(_ client: AgentClient, fence: Fence) { (self.client, self.fence) = (client, fence) }

  /// Copies a file.
  ///
  /// - Parameters:
  ///   - name: the path in the folder, for example `20261217T120000Z-edge/etcd.db`; without blanks.
  ///   - path: where the file goes; its folder is there.
  /// - Returns: the file's digest and size, as the host said and as they were found.
  package func pull(
    _ name: String, to path: String, progress: @escaping @Sendable (ContentPush.Progress) -> Void = { _ in }
  ) async throws -> ContentReference {
    let target = try await TargetFile(path)
    // An existing partial file may belong to another file of that name.
    var mayBeOther = await target.size > 0
    var left = attempts
    while true {
      do {
        return try await pullOnce(name, into: target, progress)
      } catch let error as EaselError {
        left -= 1
        guard left > 0 else { throw error }
        if error.is(.digestDiffers) && mayBeOther {
          mayBeOther = false
          continue
        }
        guard HostFailure(error)?.passes ?? error.is(.truncated) else { throw error }
        try await Task.sleep(for: .milliseconds(500))
      }
    }
  }

  private func pullOnce(
    _ name: String, into target: TargetFile, _ progress: @Sendable (ContentPush.Progress) -> Void
  ) async throws -> ContentReference {
    let process = try await client.transport.start(["send", "-"])
    do {
      let offset = await target.size
      // If the agent has exited, the reason is in its last message.
      try? await process.input.write(Array("\(name) \(offset) \(fence.site) \(fence.epoch)\n".utf8))
      process.input.close()
      var bytes: [UInt8] = []
      var login = LoginOutputFilter(hasLoginShell: client.transport.hasLoginShell, start: FirstLine.file)
      while !bytes.contains(10), bytes.count < 8192, let more = await next(process) {
        bytes += try login.pass(more, of: process)
      }
      if let refusal = login.refusal { bytes = Array(refusal.utf8) + [10] }
      guard let end = bytes.firstIndex(of: 10) else { throw await ended(process) }
      let file = try announced(String(decoding: bytes[..<end], as: UTF8.self), name)
      try await target.reserve(file.size)
      var piece = Array(bytes[(end + 1)...])
      while true {
        let size = try await target.add(piece, limit: file.size)
        progress(ContentPush.Progress(name: name, sent: size, size: file.size))
        guard size < file.size else { break }
        guard let more = await next(process) else { throw await ended(process) }
        piece = more
      }
      try await target.keep(as: file, from: client.host)
      _ = await process.finish()
      return file
    } catch {
      process.cut()
      _ = await process.finish()
      throw error
    }
  }

  /// The next bytes; nil at the end, also if the connection was lost.
  private func next(_ process: HostProcess) async -> [UInt8]? {
    guard let bytes = try? await process.output.read(), !bytes.isEmpty else { return nil }
    return bytes
  }

  /// Why the transfer is incomplete.
  private func ended(_ process: HostProcess) async -> EaselError {
    let (status, said) = await process.finish()
    guard status != .exited(0) else {
      return EaselError(.failed, .truncated, "\(client.host) sent less of the file than announced")
    }
    return HostFailure.classify(status, said).error(client.host, HostFailure.summary(said))
  }

  /// The first line: `file SIZE SHA256` or `error CODE MESSAGE`.
  private func announced(_ line: String, _ name: String) throws -> ContentReference {
    let words = line.split(separator: " ", maxSplits: 2).map(String.init)
    if words.count == 3, words[0] == "error" {
      throw EaselError(
        .failed, reported: UntrustedHostText.plain(words[1], 64),
        "\(client.host): \(UntrustedHostText.plain(words[2], UntrustedHostText.message))")
    }
    guard words.count == 3, words[0] == "file", let size = Int64(words[1]),
      (0...OutgoingFiles.maximumSize).contains(size)
    else { throw HostFailure.agentError.error(client.host, "its response about \(name) is invalid") }
    return ContentReference(sha256: words[2], size: size, name: name)
  }
}

/// A received file, written on its own thread, since a disk may be slow.
private actor TargetFile {
  private static let executor = ThreadExecutor(name: "files")
  nonisolated var unownedExecutor: UnownedSerialExecutor { TargetFile.executor.asUnownedSerialExecutor() }

  private let lock: FileLock
  private var fd: Int32 { lock.descriptor }
  private let path: String
  private let partial: String
  private(set) var size: Int64 = 0
  private var hash = SHA256()

  /// Opens a partial file, or creates one, exclusively for this process.
  init(_ path: String) async throws {
    (self.path, partial) = (path, "\(path).partial")
    let descriptor = csys_open_update(partial, 0o600)
    guard descriptor >= 0 else { throw TargetFile.failed("open \(partial)") }
    guard let lock = try? FileLock.tryAcquire(descriptor, path: partial) else {
      throw EaselError(.conflict, .fileBusy, "\(partial) is being written by another process")
    }
    self.lock = lock
    var piece = [UInt8](repeating: 0, count: 1 << 20)
    while true {
      let count = read(fd, &piece, piece.count)
      guard count >= 0 else { throw TargetFile.failed("read \(partial)") }
      if count == 0 { break }
      hash.update(piece[..<count])
      size += Int64(count)
    }
  }

  private static func failed(_ doing: String) -> EaselError {
    EaselError(.failed, .fileNotWritten, SystemError(doing).description)
  }

  /// Checks the free space.
  func reserve(_ whole: Int64) throws {
    var (total, free) = (Int64(0), Int64(0))
    guard csys_space(partial, &total, &free) == 0 else { throw TargetFile.failed("check \(partial)") }
    guard whole - size <= free else {
      throw EaselError(
        .failed, .fileNotWritten, "\(path) needs \(whole - size) more bytes, and its disk has \(free) free",
        advice: "free some space on this machine")
    }
  }

  /// Adds bytes, at most up to the limit, and returns the new size.
  func add(_ bytes: [UInt8], limit: Int64) throws -> Int64 {
    var rest = bytes.prefix(Int(max(0, limit - size)))
    while !rest.isEmpty {
      let count = rest.withUnsafeBytes { write(fd, $0.baseAddress, $0.count) }
      guard count > 0 else { throw TargetFile.failed("write \(partial)") }
      hash.update(rest.prefix(count))
      size += Int64(count)
      rest = rest.dropFirst(count)
    }
    return size
  }

  /// Renames the file if its digest is correct; otherwise discards it.
  func keep(as file: ContentReference, from host: String) throws {
    let found = hash.finishHex()
    guard size == file.size, found == file.sha256 else {
      let got = size
      (size, hash) = (0, SHA256())
      guard ftruncate(fd, 0) == 0, lseek(fd, 0, SEEK_SET) == 0 else { throw TargetFile.failed("empty \(partial)") }
      throw EaselError(
        .failed, .digestDiffers,
        "\(host): \(file.name) arrived with \(got) bytes and the digest \(found), not \(file.size) and \(file.sha256)",
        advice: "the data was discarded; copy the file again")
    }
    guard csys_sync_file(fd) == 0, csys_rename_durably(partial, path) == 0 else {
      throw TargetFile.failed("put \(path) in place")
    }
  }
}
