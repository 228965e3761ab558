import CSys
import EaselAgentProtocol
import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc

/// An entry in the journal of a plan, a JSON line, flushed before the action that it announces.
enum JournalEntry: Codable, Hashable {
  /// `number` increases by one with every plan on this host.
  case accepted(number: Int64, key: String, digest: String, fence: Fence, plan: HostPlan)
  /// Execution started or continued in this boot of the host.
  case running(bootID: String)
  case started(step: String)
  /// `output` is the captured output, unless it is secret.
  case finished(step: String, output: String?)
  case ended(failure: RunFailure?, secretOutputs: [String])
}

/// The journal of a plan: append-only, every line flushed. An incomplete last line, left by a crash, is ignored.
final class Journal {
  private let fd: Int32
  private let path: String

  private init(fd: Int32, path: String) { (self.fd, self.path) = (fd, path) }

  deinit { _ = close(fd) }

  /// Creates the journal of a new plan. Space for later lines is reserved, so that a full disk is detected before the
  /// first step.
  static func create(in folder: String, accepted: JournalEntry) throws -> Journal {
    try Files.makeDirectories(folder, mode: 0o700)
    let path = "\(folder)/journal"
    let line = try encode(accepted)
    let fd = csys_open_append(path, 0o600)
    guard fd >= 0 else { throw SystemError("create \(path)") }
    let journal = Journal(fd: fd, path: path)
    if csys_reserve(fd, 0, Int64(line.count + 128 << 10)) != 0 {
      let error = SystemError("reserve space for \(path)")
      // Some file systems do not support this (EOPNOTSUPP).
      if error.isDiskFull { throw error }
    }
    try Files.write(fd, line, path)
    try journal.flush()
    guard csys_sync_directory(folder) == 0, csys_sync_directory(Files.parent(of: folder)) == 0 else {
      throw SystemError("flush \(folder)")
    }
    return journal
  }

  /// Opens the journal of an interrupted plan, and removes an incomplete last line.
  static func reopen(in folder: String) throws -> Journal {
    let path = "\(folder)/journal"
    let whole = try Files.read(path)
    let fd = csys_open_append(path, 0o600)
    guard fd >= 0 else { throw SystemError("open \(path)") }
    let journal = Journal(fd: fd, path: path)
    let end = whole.lastIndex(of: 10).map { $0 + 1 } ?? 0
    if end < whole.count {
      guard ftruncate(fd, off_t(end)) == 0 else { throw SystemError("truncate \(path)") }
    }
    return journal
  }

  func append(_ entry: JournalEntry) throws {
    try Files.write(fd, try Journal.encode(entry), path)
    try flush()
  }

  /// Releases the reserved space after the last line.
  func giveBackReserve() {
    var status = csys_status()
    if csys_status_of_fd(fd, &status) == 0 { _ = ftruncate(fd, off_t(status.size)) }
  }

  private func flush() throws(SystemError) {
    guard csys_sync_file(fd) == 0 else { throw SystemError("flush \(path)") }
  }

  private static func encode(_ entry: JournalEntry) throws -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return Array(try encoder.encode(entry)) + [10]
  }

  /// The complete entries of a journal, up to the first unreadable line.
  static func entries(in folder: String) -> [JournalEntry] {
    guard let bytes = try? Files.read("\(folder)/journal"), let end = bytes.lastIndex(of: 10) else { return [] }
    var entries: [JournalEntry] = []
    for line in bytes[...end].split(separator: 10) {
      guard let entry = try? JournalEntry(json: Array(line)) else { break }
      entries.append(entry)
    }
    return entries
  }
}
