/// Reads the revisions in a snapshot of etcd, which is a bbolt database: a tree of pages, beside free pages with outdated data.
///
/// The file is read once for each level of the tree, so it can stay sealed on the disk, and only one page is in memory. A scratch
/// etcd would need its programs and twice the file's size for every backup.
struct SnapshotReader {
  struct Malformed: Error {}

  struct Revision {
    let key: String
    let number: UInt64
    /// Nil for a deletion.
    let value: ArraySlice<UInt8>?
  }

  private typealias Bytes = ArraySlice<UInt8>
  /// Of a page's header, of an element in it, and of a bucket's header.
  private static let headerBytes = 16

  /// Passes the whole file in pieces.
  let read: ((ArraySlice<UInt8>) throws -> Void) throws -> Void

  /// Ends a read early.
  private struct HasEnough: Error {}

  /// In no order.
  func forEachRevision(_ visit: (Revision) throws -> Void) throws {
    // In a snapshot the first of the two meta pages is the current one.
    var meta: Bytes = []
    do {
      try read { bytes in
        meta += bytes.prefix(64 - meta.count)
        if meta.count == 64 { throw HasEnough() }
      }
    } catch is HasEnough {}
    let pageBytes = try meta.number(at: 24, bytes: 4)
    guard try meta.number(at: 16, bytes: 4) == 0xED0C_DAED, (512...1 << 20).contains(pageBytes) else {
      throw Malformed()
    }
    var bucket: Bytes = []
    try walk(from: meta.number(at: 32, bytes: 8), pageBytes) { if $0.elementsEqual("key".utf8) { bucket = $1 } }
    let root = try bucket.number(at: 0, bytes: 8)
    // A small bucket has its only page after its header.
    guard root != 0 else {
      _ = try Self.children(of: bucket.dropFirst(Self.headerBytes)) { try visit(Self.revision($0, $1)) }
      return
    }
    try walk(from: root, pageBytes) { try visit(Self.revision($0, $1)) }
  }

  private func walk(from root: Int, _ pageBytes: Int, _ visit: (Bytes, Bytes) throws -> Void) throws {
    var level = [root]
    var visited: Set<Int> = []
    while !level.isEmpty {
      guard level.allSatisfy({ visited.insert($0).inserted }) else { throw Malformed() }
      var next: [Int] = []
      try readPages(level.sorted(), pageBytes) { next += try Self.children(of: $0, visit) }
      level = next
    }
  }

  /// Each with the pages that it overflows into.
  private func readPages(_ numbers: [Int], _ pageBytes: Int, _ visit: (Bytes) throws -> Void) throws {
    var remaining = numbers[...]
    var page: Bytes = []
    var offset = 0
    func length() throws -> Int { try pageBytes * (page.count < pageBytes ? 1 : page.number(at: 12, bytes: 4) + 1) }
    try read { piece in
      while let number = remaining.first, case let start = number * pageBytes + page.count - offset, start < piece.count
      {
        guard start >= 0 else { throw Malformed() }
        let missing = try length() - page.count
        page += piece.dropFirst(start).prefix(missing)
        guard try page.count == length() else { continue }
        try visit(page)
        page = []
        remaining.removeFirst()
      }
      offset += piece.count
    }
    guard remaining.isEmpty else { throw Malformed() }
  }

  /// Returns the pages below a branch, or visits the keys and values of a leaf.
  private static func children(of page: Bytes, _ visit: (Bytes, Bytes) throws -> Void) throws -> [Int] {
    let elements = try (0..<page.number(at: 10, bytes: 2)).map { page.dropFirst(headerBytes * ($0 + 1)) }
    let kind = try page.number(at: 8, bytes: 2)
    guard kind != 1 else { return try elements.map { try $0.number(at: 8, bytes: 8) } }
    guard kind == 2 else { throw Malformed() }
    for element in elements {
      let data = try element.dropFirst(element.number(at: 4, bytes: 4))
      let keyBytes = try element.number(at: 8, bytes: 4)
      try visit(data.prefix(keyBytes), data.dropFirst(keyBytes).prefix(element.number(at: 12, bytes: 4)))
    }
    return []
  }

  /// The key begins with the revision, and has 18 bytes for a deletion. The value is the protocol buffer `mvccpb.KeyValue`.
  private static func revision(_ key: Bytes, _ message: Bytes) -> Revision {
    var rest = message
    var fields: [UInt64: Bytes] = [:]
    while !rest.isEmpty {
      let tag = rest.popVarint()
      let length = Int(clamping: rest.popVarint())
      guard tag & 7 == 2 else { continue }
      fields[tag >> 3] = rest.prefix(length)
      rest = rest.dropFirst(length)
    }
    return Revision(
      key: String(decoding: fields[1] ?? [], as: UTF8.self), number: key.prefix(8).reduce(0) { $0 << 8 | UInt64($1) },
      value: key.count == 18 ? nil : fields[5] ?? [])
  }
}

extension ArraySlice<UInt8> {
  /// Little-endian, and small enough to be multiplied by the size of a page.
  fileprivate func number(at offset: Int, bytes: Int) throws -> Int {
    let value = dropFirst(offset).prefix(bytes).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
    guard offset + bytes <= count, value < 1 << 40 else { throw SnapshotReader.Malformed() }
    return Int(value)
  }

  fileprivate mutating func popVarint() -> UInt64 {
    let digits = prefix(prefix { $0 >= 0x80 }.count + 1)
    self = dropFirst(digits.count)
    return digits.reversed().reduce(0) { $0 << 7 | UInt64($1 & 0x7f) }
  }
}
