internal import EaselModel
package import EaselProcess
internal import Glibc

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
