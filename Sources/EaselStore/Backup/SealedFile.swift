import CSodium
import EaselModel
import Glibc

/// The cost of the key derivation (Argon2id). It is stored in the file, so that it can be raised.
package struct PassphraseCost: Sendable {
  /// The number of passes over the memory.
  var rounds: UInt64
  var bytes: UInt64

  /// 256 MiB and almost a second.
  package static let usual = PassphraseCost(
    rounds: UInt64(crypto_pwhash_opslimit_moderate()), bytes: UInt64(crypto_pwhash_memlimit_moderate()))
  /// For random keys, and for tests.
  package static let least = PassphraseCost(
    rounds: UInt64(crypto_pwhash_opslimit_min()), bytes: UInt64(crypto_pwhash_memlimit_min()))
}

/// Who can read an encrypted file.
package enum Encryption: Sendable {
  case passphrase(Secret, PassphraseCost = .usual)
  /// Whoever has its `RecoveryKey`.
  case publicKey(BackupKey)
}

/// An encrypted file: a plain header, then blocks of libsodium's secretstream. Each block depends on
/// the previous ones and the last one is marked, so a changed or truncated file does not open.
///
/// The header: a mark of 8 bytes; format, passes, memory and time as 64-bit numbers; the salt; the stream's own header.
/// Format 1 is for a passphrase. In format 2, the stream's key in a sealed box takes the place of the salt.
enum SealedFile {
  static let mark = Array("EASELBAK".utf8)
  static let format: UInt64 = 2
  static let keySize = Int(crypto_secretstream_xchacha20poly1305_keybytes())
  static let sealedKeySize = keySize + Int(crypto_box_sealbytes())
  static let blockSize = 1 << 16
  static let saltSize = Int(crypto_pwhash_saltbytes())
  static let startSize = Int(crypto_secretstream_xchacha20poly1305_headerbytes())
  static let tagSize = Int(crypto_secretstream_xchacha20poly1305_abytes())
  static let lastTag = UInt8(crypto_secretstream_xchacha20poly1305_tag_final())

  static func key(_ passphrase: Secret, _ cost: PassphraseCost, salt: [UInt8]) throws -> [UInt8] {
    try Keys.startSodium()
    var key = [UInt8](repeating: 0, count: keySize)
    let status = passphrase.withBytes { bytes in
      crypto_pwhash(
        &key, UInt64(key.count), bytes.map { CChar(bitPattern: $0) }, UInt64(bytes.count), salt, cost.rounds,
        Int(cost.bytes), crypto_pwhash_alg_argon2id13())
    }
    guard status == 0 else {
      throw EaselError(
        .failed, .memoryMissing, "deriving the key from the passphrase: this needs \(cost.bytes >> 20) MiB of memory",
        advice: "stop other programs, or use a machine with more memory")
    }
    return key
  }
}

/// Writes an encrypted file to a temporary name, and renames it when it is complete and on disk.
final class SealedFileWriter {
  private let path: String
  private let aside: String
  private let descriptor: Int32
  private var state = crypto_secretstream_xchacha20poly1305_state()
  private var block: [UInt8] = []
  /// Additional authenticated data of the first block.
  private var header: [UInt8]

  init(_ path: String, _ encryption: Encryption, madeAt: Timestamp) throws {
    try Keys.startSodium()
    var (key, salt, numbers) = ([UInt8](repeating: 0, count: SealedFile.keySize), [UInt8](), [UInt64]())
    switch encryption {
    case .passphrase(let passphrase, let cost):
      (salt, numbers) = ([UInt8](repeating: 0, count: SealedFile.saltSize), [1, cost.rounds, cost.bytes])
      randombytes_buf(&salt, salt.count)
      key = try SealedFile.key(passphrase, cost, salt: salt)
    case .publicKey(let recipient):
      (salt, numbers) = ([UInt8](repeating: 0, count: SealedFile.sealedKeySize), [2, 0, 0])
      randombytes_buf(&key, key.count)
      guard crypto_box_seal(&salt, key, UInt64(key.count), recipient.bytes) == 0 else {
        throw EaselError(.failed, .invalidKey, "nothing can be encrypted to the key \(recipient)")
      }
    }
    defer { sodium_memzero(&key, key.count) }
    var start = [UInt8](repeating: 0, count: SealedFile.startSize)
    var state = state
    crypto_secretstream_xchacha20poly1305_init_push(&state, &start, key)
    self.state = state
    numbers.append(UInt64(bitPattern: madeAt.milliseconds))
    header = SealedFile.mark + numbers.flatMap(\.bytes) + salt + start
    self.path = path
    aside = "\(path).new-\(getpid())"
    unlink(aside)
    descriptor = open(aside, O_CREAT | O_EXCL | O_WRONLY | O_CLOEXEC | O_NOFOLLOW, 0o600)
    guard descriptor >= 0 else { throw StoreFailure.system("writing", path) }
    try put(header)
  }

  deinit {
    close(descriptor)
    sodium_memzero(&state, MemoryLayout.size(ofValue: state))
    unlink(aside)
  }

  func write(_ bytes: ArraySlice<UInt8>) throws {
    var rest = bytes
    while !rest.isEmpty {
      // A full block is written when more data arrives, because the last one is marked.
      if block.count == SealedFile.blockSize { try seal(tag: 0) }
      let part = rest.prefix(SealedFile.blockSize - block.count)
      block += part
      rest = rest.dropFirst(part.count)
    }
  }

  func finish() throws {
    try seal(tag: SealedFile.lastTag)
    guard fsync(descriptor) == 0, rename(aside, path) == 0 else { throw StoreFailure.system("writing", path) }
    StoreFolder.sync(path.lastIndex(of: "/").map { String(path[...$0]) } ?? ".")
  }

  private func seal(tag: UInt8) throws {
    var sealed = [UInt8](repeating: 0, count: block.count + SealedFile.tagSize)
    crypto_secretstream_xchacha20poly1305_push(
      &state, &sealed, nil, block, UInt64(block.count), header, UInt64(header.count), tag)
    (header, block) = ([], [])
    block.reserveCapacity(SealedFile.blockSize)
    try put(sealed)
  }

  private func put(_ bytes: [UInt8]) throws {
    guard StoreFolder.write(bytes[...], to: descriptor) else { throw StoreFailure.system("writing", path) }
  }
}

/// Reads an encrypted file sequentially and verifies it.
final class SealedFileReader {
  private(set) var madeAt = Timestamp.zero
  private let path: String
  private let descriptor: Int32
  private var state = crypto_secretstream_xchacha20poly1305_state()
  private var header: [UInt8] = []
  private var block: ArraySlice<UInt8> = []
  private var isFirst = true
  private var isLast = false

  /// - Throws: `NoBackup`, `NewerBackup` (refused), `BackupDamaged`.
  init(_ path: String, passphrase: Secret) throws {
    self.path = path
    descriptor = open(path, O_RDONLY | O_CLOEXEC)
    guard descriptor >= 0 else { throw StoreFailure.system("reading", path) }
    let salt = SealedFile.mark.count + 32
    header = try Self.read(salt, path, descriptor)
    let hasPublicKey = UInt64(header.dropFirst(SealedFile.mark.count).prefix(8)) == 2
    let start = salt + (hasPublicKey ? SealedFile.sealedKeySize : SealedFile.saltSize)
    header += try Self.read(start - salt + SealedFile.startSize, path, descriptor)
    guard header.starts(with: SealedFile.mark) else {
      throw EaselError(.failed, .noBackup, "reading \(path): it is not a site backup")
    }
    guard header.count == start + SealedFile.startSize else { throw Self.damaged(path, "it is truncated") }
    let numbers = (0..<4).map { UInt64(header[(8 + 8 * $0)..<(16 + 8 * $0)]) }
    guard numbers[0] <= SealedFile.format else {
      throw EaselError(
        .refused, .newerBackup,
        "reading \(path): it has format \(numbers[0]), this Easel supports up to \(SealedFile.format)",
        advice: "use the newer Easel that wrote it")
    }
    // Limit the memory that an invalid header can request.
    guard numbers[1] <= 1000, numbers[2] <= 1 << 32 else { throw Self.damaged(path, "its header was changed") }
    madeAt = Timestamp(milliseconds: Int64(bitPattern: numbers[3]))
    let cost = PassphraseCost(rounds: numbers[1], bytes: numbers[2])
    let stored = Array(header[salt..<start])
    guard
      var key = try hasPublicKey ? RecoveryKey(passphrase).open(stored) : SealedFile.key(passphrase, cost, salt: stored)
    else {
      throw EaselError(
        .refused, .wrongPassphrase, "opening \(path): this is not its recovery key",
        advice: "type the eight groups of four characters that were shown when the copies were set up")
    }
    defer { sodium_memzero(&key, key.count) }
    crypto_secretstream_xchacha20poly1305_init_pull(&state, Array(header[start...]), key)
  }

  deinit {
    close(descriptor)
    sodium_memzero(&state, MemoryLayout.size(ofValue: state))
  }

  /// Returns up to `count` bytes; none at the end.
  func read(upTo count: Int) throws -> ArraySlice<UInt8> {
    while block.isEmpty, !isLast { try nextBlock() }
    defer { block = block.dropFirst(count) }
    return block.prefix(count)
  }

  /// - Throws: `BackupDamaged` if there are fewer.
  func read(exactly count: Int) throws -> [UInt8] {
    var bytes: [UInt8] = []
    while bytes.count < count {
      let more = try read(upTo: count - bytes.count)
      if more.isEmpty { throw Self.damaged(path, "it is truncated") }
      bytes += more
    }
    return bytes
  }

  private func nextBlock() throws {
    let sealed = try Self.read(SealedFile.blockSize + SealedFile.tagSize, path, descriptor)
    guard sealed.count >= SealedFile.tagSize else { throw Self.damaged(path, "it is truncated") }
    var opened = [UInt8](repeating: 0, count: sealed.count - SealedFile.tagSize)
    var tag: UInt8 = 0
    let status = crypto_secretstream_xchacha20poly1305_pull(
      &state, &opened, nil, &tag, sealed, UInt64(sealed.count), header, UInt64(header.count))
    guard status == 0 else {
      guard isFirst else { throw Self.damaged(path, "it was changed or truncated") }
      throw EaselError(
        .refused, .wrongPassphrase,
        "opening \(path): the passphrase is wrong, or the file was changed or truncated",
        advice: "try again; nothing was restored")
    }
    (header, isFirst, isLast, block) = ([], false, tag == SealedFile.lastTag, opened[...])
    if isLast, try !Self.read(1, path, descriptor).isEmpty {
      throw Self.damaged(path, "data was appended to it")
    }
  }

  private static func read(_ count: Int, _ path: String, _ descriptor: Int32) throws -> [UInt8] {
    var bytes = [UInt8](repeating: 0, count: count)
    var filled = 0
    while filled < count {
      let more = bytes.withUnsafeMutableBytes {
        Glibc.read(descriptor, $0.baseAddress?.advanced(by: filled), count - filled)
      }
      if more < 0 && errno == EINTR { continue }
      guard more >= 0 else { throw StoreFailure.system("reading", path) }
      if more == 0 { break }
      filled += more
    }
    return Array(bytes[..<filled])
  }

  static func damaged(_ path: String, _ why: String) -> EaselError {
    EaselError(
      .failed, .backupDamaged, "reading \(path): \(why)", advice: "use another copy of it; nothing was restored")
  }
}

/// Eight bytes, little-endian.
extension UInt64 {
  var bytes: [UInt8] { (0..<8).map { UInt8(truncatingIfNeeded: self >> (8 * $0)) } }

  init(_ bytes: some BidirectionalCollection<UInt8>) { self = bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) } }
}
