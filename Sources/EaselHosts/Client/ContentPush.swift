import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc
import Synchronization

/// Copies files into a host's content store, each over its own channel, resuming earlier transfers.
package struct ContentPush: Sendable {
  /// A local file.
  package struct File: Sendable, Hashable {
    package var reference: ContentReference
    package var path: String

    package init(_ reference: ContentReference, path: String) { (self.reference, self.path) = (reference, path) }

    /// How much of it the host has, limited to the file's size.
    fileprivate func part(_ said: Int64?) -> Int64 { min(max(0, said ?? 0), reference.size) }
  }

  /// The progress of a file.
  package struct Progress: Sendable, Hashable {
    package var name: String
    package var sent: Int64
    package var size: Int64
  }

  package var client: AgentClient
  /// The number of parallel transfers.
  package var parallelism = 4
  /// The number of retries when a channel closes early.
  package var attempts = 5

  package init(_ client: AgentClient) { self.client = client }

  /// Copies the missing files to the host. Returns the number of bytes sent.
  ///
  /// - Parameter progress: gets how many bytes of all the missing files the host has, and their size.
  package func push(
    _ files: [File], progress: @escaping @Sendable (_ sent: Int64, _ size: Int64) -> Void = { _, _ in }
  ) async throws -> Int64 {
    let missing = try await client.missingContent(files.map(\.reference.sha256))
    var seen: Set<String> = []
    let wanted = files.filter {
      missing.missing[$0.reference.sha256] != nil && seen.insert($0.reference.sha256).inserted
    }
    let needed = wanted.reduce(Int64(0)) { sum, file in
      sum + file.reference.size - file.part(missing.missing[file.reference.sha256])
    }
    guard needed <= missing.freeBytes else {
      throw HostFailure.diskFull.error(
        client.host, "the files need \(needed) bytes and the content store has \(missing.freeBytes)")
    }
    let size = wanted.reduce(0) { $0 + $1.reference.size }
    let offsets = Mutex(wanted.map { $0.part(missing.missing[$0.reference.sha256]) })
    let report: @Sendable (Int, Int64) -> Void = { index, offset in
      offsets.withLock {
        $0[index] = offset
        progress($0.reduce(0, +), size)
      }
    }
    return try await withThrowingTaskGroup(of: Int64.self) { group in
      var sent: Int64 = 0
      for (index, file) in wanted.enumerated() {
        if index >= parallelism { sent += try await group.next() ?? 0 }
        let isPartial = file.part(missing.missing[file.reference.sha256]) > 0
        group.addTask { try await send(file, isPartial: isPartial) { report(index, $0.sent) } }
      }
      for try await more in group { sent += more }
      return sent
    }
  }

  private func send(_ file: File, isPartial: Bool, _ progress: @escaping @Sendable (Progress) -> Void) async throws
    -> Int64
  {
    var left = attempts
    var sent: Int64 = 0
    while true {
      do {
        sent += try await sendOnce(file, mayResume: isPartial || left < attempts, progress)
        return sent
      } catch let error as EaselError {
        left -= 1
        guard left > 0, HostFailure(error)?.passes ?? error.is(.truncated, .contentBusy) else {
          throw error
        }
        try await Task.sleep(for: .milliseconds(500))
      }
    }
  }

  private func sendOnce(_ file: File, mayResume: Bool, _ progress: @escaping @Sendable (Progress) -> Void) async throws
    -> Int64
  {
    let reference = file.reference
    let source = try await SourceFile(file, host: client.host)
    let process = try await client.transport.start(["receive", "-"])
    var answers = LineSplitter(limit: 4096)
    var lines: [String] = []
    var login = LoginOutputFilter(hasLoginShell: client.transport.hasLoginShell) { line in
      FirstLine.offset(in: line) { $0 == 0 || $0 == reference.size || mayResume && $0 < reference.size }
    }
    func nextLine() async throws -> String? {
      while lines.isEmpty {
        let bytes = try await process.output.read()
        if bytes.isEmpty { return login.refusal }
        lines += try answers.add(login.pass(bytes, of: process)).map { String(decoding: $0, as: UTF8.self) }
      }
      return lines.removeFirst()
    }
    var sent: Int64 = 0
    do {
      try await process.input.write(Array("\(reference.sha256) \(reference.size)\n".utf8))
      if let line = try await nextLine() {
        if line.hasPrefix("error ") { throw refusal(line) }
        var offset = file.part(Int64(line.split(separator: " ").last ?? ""))
        progress(Progress(name: reference.name, sent: offset, size: reference.size))
        while offset < reference.size {
          let piece = try await source.read(at: offset, min(256 << 10, Int(reference.size - offset)))
          guard !piece.isEmpty else {
            throw EaselError(
              .failed, .contentChanged, "\(file.path) is shorter than the \(reference.size) bytes in the index",
              advice: Self.mend)
          }
          try await process.input.write(piece)
          offset += Int64(piece.count)
          sent += Int64(piece.count)
          progress(Progress(name: reference.name, sent: offset, size: reference.size))
        }
        process.input.close()
        if let end = try await nextLine() {
          guard end == "ok" else { throw refusal(end, of: file) }
          _ = await process.finish()
          return sent
        }
      }
    } catch let error as SystemError {
      // The connection was lost; the reason is in its last message or its exit status.
      if let line = try? await nextLine(), line.hasPrefix("error ") { throw refusal(line) }
      _ = error
    } catch {
      process.cut()
      _ = await process.finish()
      throw error
    }
    let (status, said) = await process.finish()
    throw HostFailure.classify(status, said).error(client.host, HostFailure.summary(said))
  }

  fileprivate static let mend: Advice =
    "check with: \(easel: "doctor"); then replace it with the file that content.json describes"

  private func refusal(_ line: String, of file: File? = nil) -> EaselError {
    let words = line.split(separator: " ", maxSplits: 2).map(String.init)
    let (code, message) = words.count == 3 ? (words[1], words[2]) : ("ContentRefused", line)
    if let file, code == "DigestDiffers" {
      return EaselError(
        .failed, reported: code,
        "\(file.path) is not the file that content.json describes: \(UntrustedHostText.plain(message, UntrustedHostText.message))",
        advice: Self.mend)
    }
    return EaselError(
      .failed, reported: UntrustedHostText.plain(code, 64),
      "\(client.host): \(UntrustedHostText.plain(message, UntrustedHostText.message))")
  }
}

/// A file that is read on its own thread, since a disk may be slow.
private actor SourceFile {
  private static let executor = ThreadExecutor(name: "content")
  nonisolated var unownedExecutor: UnownedSerialExecutor { SourceFile.executor.asUnownedSerialExecutor() }

  private let fd: Int32
  private let path: String

  /// - Throws: `ContentMissing`, or `ContentChanged` if the size differs from the index; nothing has been sent then.
  init(_ file: ContentPush.File, host: String) async throws {
    path = file.path
    var status = csys_status()
    guard csys_status_of(path, true, &status) == 0 else {
      throw EaselError(.failed, .contentMissing, "sending a file to \(host): \(SystemError("open \(path)"))")
    }
    // Opening other file types could block.
    guard status.is_file else {
      throw EaselError(.failed, .contentUnreadable, "sending a file to \(host): \(path) is not a regular file")
    }
    guard status.size == file.reference.size else {
      throw EaselError(
        .failed, .contentChanged,
        "\(path) has \(status.size) bytes, but \(file.reference.size) in content.json", advice: ContentPush.mend)
    }
    fd = csys_open_read(path, true)
    guard fd >= 0 else {
      throw EaselError(.failed, .contentMissing, "sending a file to \(host): \(SystemError("open \(path)"))")
    }
  }

  deinit { _ = close(fd) }

  func read(at offset: Int64, _ length: Int) throws -> [UInt8] {
    var failed: Int32 = 0
    let bytes = [UInt8](unsafeUninitializedCapacity: length) { buffer, count in
      let got = pread(fd, buffer.baseAddress, length, off_t(offset))
      failed = got < 0 ? csys_errno() : 0
      count = max(0, got)
    }
    if failed != 0 {
      throw EaselError(.failed, .contentUnreadable, SystemError("read \(path)", number: failed).description)
    }
    return bytes
  }
}
