import CSys
import EaselContent
import EaselFiles
import EaselModel
import EaselProcess
import Glibc

/// Runs a program of this machine to its end. Blocks.
package enum Program {
  /// - Parameters:
  ///   - timeoutSeconds: after which it is killed.
  ///   - onLine: gets each line of its output and of its errors.
  /// - Returns: its output.
  /// - Throws: `ProgramFailed` with its last errors.
  @discardableResult
  package static func run(
    _ arguments: [String], input: String? = nil, timeoutSeconds: Double? = nil,
    onLine: @escaping @Sendable (String) -> Void = { _ in }
  ) throws -> String {
    let bytes = try output(
      of: .init(arguments), input: input.map { Array($0.utf8) }, timeoutSeconds: timeoutSeconds, onLine: onLine)
    return try lines(in: bytes).joined(separator: "\n")
  }

  private static func lines(in bytes: [UInt8]) throws -> [String] {
    var splitter = LineSplitter(limit: 1 << 24)
    return try splitter.add(bytes + [10]).filter { !$0.isEmpty }.map { String(decoding: $0, as: UTF8.self) }
  }

  /// The same with every byte of its output.
  package static func output(
    of given: ChildProcess.Launch, input: [UInt8]?, timeoutSeconds: Double?, onLine: (@Sendable (String) -> Void)? = nil
  ) throws -> [UInt8] {
    var launch = given
    let arguments = launch.arguments
    (launch.input, launch.output, launch.errors) = (input == nil ? .null : .pipe, .pipe, .pipe)
    @Sendable func read(_ channel: ByteChannel?) async throws -> [UInt8] {
      var (splitter, all) = (LineSplitter(limit: 1 << 24), [UInt8]())
      while let bytes = try? await channel?.read() {
        all += bytes
        if let onLine {
          for line in try splitter.add(bytes.isEmpty ? [10] : bytes) where !line.isEmpty {
            onLine(String(decoding: line, as: UTF8.self))
          }
        }
        if bytes.isEmpty { break }
      }
      return all
    }
    return try blocking { [launch] in
      let child = try ChildProcess(launch)
      let watchdog = timeoutSeconds.map { seconds in
        Task {
          try await Task.sleep(for: .seconds(seconds))
          child.signal(SIGKILL)
          // What it has left running may hold them open.
          for channel in [child.input, child.output, child.errors] { channel?.close() }
        }
      }
      defer { watchdog?.cancel() }
      Task {
        try? await child.input?.write(input ?? [])
        child.input?.close()
      }
      async let errors = read(child.errors)
      let (output, complaints) = (try await read(child.output), try await errors)
      let status = await child.wait()
      guard status == .exited(0) else {
        watchdog?.cancel()
        if let timeoutSeconds, (try? await watchdog?.value) != nil {
          throw EaselError(.failed, .programFailed, "\(arguments[0]) has not ended within \(timeoutSeconds.asDuration)")
        }
        let reason = try lines(in: complaints).suffix(6).map {
          SecretFilter.ofProgram(String($0.prefix(4000))).prefix(300)
        }
        .joined(separator: "; ")
        throw EaselError(.failed, .programFailed, reason.isEmpty ? "\(arguments[0]): \(status)" : reason)
      }
      return output
    }
  }
}

/// Small text files of this machine.
package enum TextFile {
  /// Nil if it cannot be read. Files of /proc and /sys have no size, so it reads to the end.
  package static func read(_ path: String) -> String? {
    (try? InputFile.read(path)).map { String(decoding: $0, as: UTF8.self) }
  }

  /// Creates its folder too.
  package static func write(_ text: String, to path: String, mode: UInt32 = 0o644) throws {
    try makeFolder(String(path[..<(path.lastIndex(of: "/") ?? path.startIndex)]))
    try writeDurably(Array(text.utf8), to: path, mode: mode)
    _ = chmod(path, mode)
  }

  package static func exists(_ path: String) -> Bool { access(path, F_OK) == 0 }

  /// Opens and locks a file; closing the result unlocks it. Nil while another process has it.
  package static func lock(_ path: String) throws -> Int32? {
    let file = csys_open_append(path, 0o600)
    guard file >= 0 else { throw EaselError(.failed, .fileNotWritten, SystemError("open \(path)").description) }
    if csys_lock_file(file, true, false) == 0 { return file }
    _ = close(file)
    return nil
  }
}
