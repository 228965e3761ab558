import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselProcess
import Glibc

/// Reads limited parts of the logs of units, static pods and files.
struct HostLogs {
  static let maximumLines = 5000
  /// The cursor of a journal that has no entry yet.
  private static let beginning = "beginning"

  var searchPath: String
  /// The directory of readable files, with a trailing slash.
  var folder = "/var/log/"

  func read(_ request: LogsRequest) async throws -> LinesReply {
    let count = min(max(1, request.lines), HostLogs.maximumLines)
    switch (request.unit, request.path) {
    case (let unit?, nil):
      if let reply = try StaticPodLogs(pods: folder + "pods").read(unit, after: request.after, count: count) {
        return reply
      }
      // A static pod's files are gone for a moment while its manifest is replaced.
      if request.after?.contains(":") == true { return LinesReply(lines: [], cursor: request.after) }
      return try await journal(unit, request, count)
    case (nil, let path?): return try tail(path, after: request.after, count)
    default: throw RPCFailure(code: -32602, "BadParameters", "logs needs either a unit or a path")
    }
  }

  private func journal(_ unit: String, _ request: LogsRequest, _ count: Int) async throws -> LinesReply {
    guard UnitName.isValid(unit) else { throw RPCFailure(code: -32602, "BadUnitName", "\(unit) is not a unit name") }
    var arguments = [
      "journalctl", "--no-pager", "--quiet", "--output=short-iso", "--show-cursor", "--lines=\(count)",
      "--unit=\(unit)",
    ]
    if let since = request.since {
      guard since.utf8.count < 40, since.utf8.allSatisfy({ $0 >= 32 && $0 < 127 }) else {
        throw RPCFailure(code: -32602, "BadParameters", "since is not a time")
      }
      arguments.append("--since=\(since)")
    }
    if let after = request.after, after != HostLogs.beginning {
      guard HostLogs.isCursor(after) else { throw RPCFailure(code: -32602, "BadParameters", "after is not a cursor") }
      arguments.append("--after-cursor=\(after)")
    }
    let runner = CommandRunner(
      searchPath: searchPath, marker: "logs", secrets: [:], redactor: Redactor(), graceSeconds: 1)
    let command = Command.reading(arguments)
    let outcome: CommandRunner.Outcome
    do {
      outcome = try await runner.run(command, milliseconds: 20_000, capture: true) { _ in }
    } catch let error as SystemError {
      throw RPCFailure("NoJournal", "the journal of \(unit) cannot be read: \(error)")
    }
    // Without an entry there is no cursor to show, and journalctl fails silently.
    let isEmpty = outcome.status == .exited(1) && outcome.output.isEmpty && outcome.lastErrors.isEmpty
    guard outcome.succeeded(command) || isEmpty else {
      throw RPCFailure(
        "NoJournal", "the journal of \(unit) cannot be read: \(outcome.lastErrors.last ?? outcome.status.description)")
    }
    var lines = LogTail.lines(outcome.output, count + 1)
    var cursor = request.after ?? HostLogs.beginning
    if let last = lines.last, last.hasPrefix(HostLogs.cursorMark) {
      cursor = String(last.dropFirst(HostLogs.cursorMark.count))
      lines.removeLast()
    }
    return LinesReply(lines: Array(lines.suffix(count)), cursor: cursor)
  }

  /// The prefix of journalctl's cursor line.
  private static let cursorMark = "-- cursor: "

  private static func isCursor(_ text: String) -> Bool {
    (1...512).contains(text.utf8.count)
      && text.utf8.allSatisfy {
        (48...57).contains($0) || (65...90).contains($0) || (97...122).contains($0) || "=;-_".utf8.contains($0)
      }
  }

  /// The cursor of a file is its inode and offset: reading restarts after the file was rotated or truncated.
  private func tail(_ path: String, after: String?, _ count: Int) throws -> LinesReply {
    try SafePath.check(path)
    guard path.hasPrefix(folder) else { throw RPCFailure("NoSuchLog", "\(path) is not a file below \(folder)") }
    let fd: Int32
    do { fd = try Files.open(String(path.dropFirst(folder.utf8.count)), below: folder) } catch {
      throw RPCFailure("NoSuchLog", "\(path) is not a file below \(folder) (links are not followed): \(error)")
    }
    defer { _ = close(fd) }
    var status = csys_status()
    guard csys_status_of_fd(fd, &status) == 0 else { throw SystemError("check \(path)") }
    let known = (after ?? "").split(separator: ":").compactMap { UInt64($0) }
    let offset = known.count == 2 && known[0] == status.inode ? Int64(clamping: known[1]) : 0
    let tail = try LogTail(fd, path, from: offset, size: status.size, count: count)
    return LinesReply(lines: tail.lines, cursor: "\(status.inode):\(tail.end)")
  }
}
