import EaselModel

/// Stands between restic on a node and the SFTP server of a target (draft-ietf-secsh-filexfer-02, and OpenSSH's PROTOCOL).
///
/// The server has the site's rights, so the node may name only paths in its own repository. The filter also adds requests that restic
/// does not make, and drops their replies: it checks the free space before each file of data, and flushes each file before it is
/// closed. Without the flush, a stick that is pulled could keep an index of data that it has lost.
///
/// Every error ends the connection.
struct SFTPFilter: Sendable {
  /// What a target keeps free.
  struct Reserve: Sendable {
    /// Room for a copy of the site, and for the files that restic has open.
    static let least: Int64 = 192 << 20

    var percent: Int64 = 0

    func bytes(of total: Int64) -> Int64 { total / 100 * percent + Self.least }
  }

  private enum Packet: UInt8 {
    case initialize = 1
    case version, open, close, read, write, lstat, fstat, setstat, fsetstat, opendir, readdir, remove, mkdir, rmdir
    case realpath, stat, rename
    case status = 101
    case handle = 102
    case extended = 200
    case extendedReply = 201
  }

  /// The IDs of the filter's own requests. restic counts from 1.
  private enum Own: UInt32 {
    case folder = 0xffff_fff0
    case space, flush
  }

  /// OpenSSH's limit.
  private static let largestPacket = 256 << 10

  /// The target's folder, which must exist, and the repository two levels below it.
  private let folder: String
  private let repository: String
  private let writes: Bool
  private let reserve: Reserve
  private var pending = (requests: [UInt8](), replies: [UInt8]())
  private var extensions: Set<String> = []
  private var hasCheckedFolder = false
  /// The requests that open a file for writing, and then their handles.
  private var opening: Set<UInt32> = []
  private var writing: Set<[UInt8]> = []
  /// How many requests the server has not answered yet.
  private(set) var unanswered = 0

  init(folder: String, repository: String, writes: Bool, reserve: Reserve) {
    self.folder = folder
    self.repository = repository
    self.writes = writes
    self.reserve = reserve
  }

  /// - Returns: what goes to the server.
  mutating func requests(_ bytes: [UInt8]) throws -> [UInt8] {
    var output: [UInt8] = []
    output.reserveCapacity(bytes.count + pending.requests.count + 1024)
    for packet in try Self.split(bytes, after: &pending.requests) {
      for own in try check(request: packet) { output += own }
      output += packet
      unanswered += 1
    }
    return output
  }

  /// - Returns: what goes to restic.
  mutating func replies(_ bytes: [UInt8]) throws -> [UInt8] {
    var output: [UInt8] = []
    output.reserveCapacity(bytes.count + pending.replies.count)
    for packet in try Self.split(bytes, after: &pending.replies) where try isForClient(reply: packet) {
      output += packet
      unanswered -= 1
    }
    return output
  }

  // MARK: Requests

  /// - Returns: the filter's own requests, which precede it.
  private mutating func check(request packet: ArraySlice<UInt8>) throws -> [[UInt8]] {
    var fields = SFTPFields(packet.dropFirst(5))
    let type = Packet(rawValue: packet[packet.startIndex + 4])
    let id = try fields.number()
    if type == .initialize { return [] }
    guard Own(rawValue: id) == nil else { throw refusal("a reserved ID") }
    var own = hasCheckedFolder ? [] : [Self.request(.stat, .folder, [Array(folder.utf8)])]
    hasCheckedFolder = true
    switch type {
    case .read, .fstat, .readdir, .write: break
    case .stat, .lstat: if case let path = try fields.text(), path != folder { try confine(path, orParent: true) }
    case .opendir: try confine(fields.text())
    case .open:
      let path = try fields.text()
      let isWritten = try fields.number() != 1
      try confine(path, changes: isWritten)
      try requirePlainMode(&fields)
      guard isWritten else { break }
      opening.insert(id)
      if path.hasPrefix(repository + "/data/") { own += extended("statvfs", .space, Array(repository.utf8)) }
    case .close:
      if let handle = writing.remove(try fields.bytes()) { own += extended("fsync", .flush, handle) }
    case .mkdir, .setstat:
      try confine(fields.text(), changes: true, orParent: true)
      try requirePlainMode(&fields)
    case .fsetstat:
      guard writing.contains(try fields.bytes()) else { throw refusal("a change of a file that is open for reading") }
      try requirePlainMode(&fields)
    case .remove, .rmdir: try confine(fields.text(), changes: true)
    case .rename: for _ in 0..<2 { try confine(fields.text(), changes: true) }
    case .extended:
      switch try fields.text() {
      case "posix-rename@openssh.com": for _ in 0..<2 { try confine(fields.text(), changes: true) }
      case "statvfs@openssh.com": try confine(fields.text())
      case "fsync@openssh.com": break
      default: throw refusal("an extension")
      }
    default: throw refusal("the request \(packet[packet.startIndex + 4])")
    }
    return own
  }

  /// No request can make a link, so a path without `..` stays inside.
  private func confine(_ path: String, changes: Bool = false, orParent: Bool = false) throws {
    let bytes = Array(path.utf8)
    let parent = repository.utf8.prefix(upTo: repository.utf8.lastIndex(of: 47) ?? repository.endIndex)
    let below = bytes.dropFirst(repository.utf8.count)
    let isInside =
      bytes.starts(with: repository.utf8) && below.first ?? 47 == 47 && !below.contains(0)
      && !below.split(separator: 47).contains([46, 46])
    guard isInside || orParent && bytes.elementsEqual(parent) else { throw refusal("a path outside its repository") }
    guard writes || !changes else { throw refusal("a change during a restore") }
  }

  /// The attributes may have permissions without setuid, and nothing else.
  private func requirePlainMode(_ fields: inout SFTPFields) throws {
    let flags = try fields.number()
    guard flags == 0 || flags == 4, try flags == 0 || fields.number() & 0o6000 == 0 else {
      throw refusal("an owner, a size or a special mode")
    }
  }

  private func extended(_ name: String, _ id: Own, _ argument: [UInt8]) -> [[UInt8]] {
    let name = name + "@openssh.com"
    return extensions.contains(name) ? [Self.request(.extended, id, [Array(name.utf8), argument])] : []
  }

  private static func request(_ type: Packet, _ id: Own, _ strings: [[UInt8]]) -> [UInt8] {
    SFTPFields.string([type.rawValue] + SFTPFields.number(id.rawValue) + strings.flatMap(SFTPFields.string))
  }

  private func refusal(_ what: String) -> EaselError {
    EaselError(.refused, .targetFailed, "the node has asked the target for \(what)")
  }

  // MARK: Replies

  private mutating func isForClient(reply packet: ArraySlice<UInt8>) throws -> Bool {
    var fields = SFTPFields(packet.dropFirst(5))
    let type = Packet(rawValue: packet[packet.startIndex + 4])
    let id = try fields.number()
    while type == .version, !fields.isEmpty {
      extensions.insert(try fields.text())
      _ = try fields.bytes()
    }
    if type != .version, opening.remove(id) != nil, type == .handle { writing.insert(try fields.bytes()) }
    guard let own = Own(rawValue: id) else { return true }
    let status = type == .status ? try fields.number() : 0
    switch own {
    case .folder where status != 0:
      throw EaselError(.failed, .targetFailed, "the folder \(folder) does not exist, or cannot be read")
    // The status 8 means that the server does not support it after all.
    case .flush where status != 0 && status != 8:
      throw EaselError(.failed, .targetFailed, "it has failed to write a file to its disk")
    case .space where type == .extendedReply: try requireSpace(&fields)
    default: break
    }
    return false
  }

  private func requireSpace(_ fields: inout SFTPFields) throws {
    // The fields of statvfs(3).
    let values = try (0..<5).map { _ in Double(try fields.number()) * 0x1p32 + Double(try fields.number()) }
    let total = Int64(min(values[1] * values[2], 0x1p62))
    let free = Int64(min(values[1] * values[4], 0x1p62))
    guard total > 0, free < reserve.bytes(of: total) else { return }
    throw EaselError(
      .failed, .diskFull,
      "it is full: it has \(free.asBytes) free, and keeps \(reserve.bytes(of: total).asBytes) in reserve")
  }

  /// The complete packets, each with its length. What is left stays in `pending`.
  private static func split(_ bytes: [UInt8], after pending: inout [UInt8]) throws -> [ArraySlice<UInt8>] {
    let all = pending.isEmpty ? bytes : pending + bytes
    var packets: [ArraySlice<UInt8>] = []
    var start = 0
    while all.count - start >= 4 {
      var header = SFTPFields(all[start...])
      let length = Int(try header.number())
      guard (5...largestPacket).contains(length) else { throw SFTPFields.malformed }
      guard all.count - start >= 4 + length else { break }
      packets.append(all[start..<start + 4 + length])
      start += 4 + length
    }
    pending = Array(all[start...])
    return packets
  }
}

/// Reads and writes the fields of a packet.
struct SFTPFields {
  static let malformed = EaselError(.failed, .targetFailed, "a message of SFTP is malformed")

  private var rest: ArraySlice<UInt8>

  init(_ bytes: ArraySlice<UInt8>) { rest = bytes }

  var isEmpty: Bool { rest.isEmpty }

  mutating func number() throws -> UInt32 { try take(4).reduce(0) { $0 << 8 | UInt32($1) } }
  mutating func bytes() throws -> [UInt8] { Array(try take(Int(number()))) }

  mutating func text() throws -> String {
    guard let text = String(validating: try bytes(), as: UTF8.self) else { throw Self.malformed }
    return text
  }

  private mutating func take(_ count: Int) throws -> ArraySlice<UInt8> {
    guard rest.count >= count else { throw Self.malformed }
    defer { rest = rest.dropFirst(count) }
    return rest.prefix(count)
  }

  static func number(_ value: UInt32) -> [UInt8] { [24, 16, 8, 0].map { UInt8(truncatingIfNeeded: value >> $0) } }
  static func string(_ bytes: [UInt8]) -> [UInt8] { number(UInt32(bytes.count)) + bytes }
}
