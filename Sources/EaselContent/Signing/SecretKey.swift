internal import CSodium
internal import EaselFiles
internal import EaselModel
internal import FoundationEssentials

extension Minisign {
  /// A secret key in minisign's format, with or without a password.
  package struct SecretKey: Sendable {
    private var number: [UInt8]
    private var key: [UInt8]

    package var publicKey: PublicKey { PublicKey(number: number, key: Array(key[32...])) }

    /// Creates a new key.
    package init() {
      _ = sodium_init()
      var publicKey = [UInt8](repeating: 0, count: Int(crypto_sign_PUBLICKEYBYTES))
      key = [UInt8](repeating: 0, count: Int(crypto_sign_SECRETKEYBYTES))
      number = [UInt8](repeating: 0, count: 8)
      _ = crypto_sign_keypair(&publicKey, &key)
      randombytes_buf(&number, number.count)
    }

    /// - Parameter password: called if the file is encrypted.
    /// - Throws: `InvalidKey` (usage), also for a wrong password.
    package init(file: String, password: () throws -> String) throws {
      func invalid(_ why: String) -> EaselError {
        EaselError(.usage, .invalidKey, why, advice: "create one with: \(easel: "content keygen FILE")")
      }
      let line = file.split(whereSeparator: \.isNewline).last { !$0.trimmed.isEmpty }.map(\.trimmed) ?? ""
      let bytes = Data(base64Encoded: line).map(Array.init) ?? []
      guard bytes.count == 158, bytes.starts(with: "Ed".utf8), Array(bytes[4..<6]) == Array("B2".utf8) else {
        throw invalid("this is not a secret key of minisign or Easel")
      }
      var body = Array(bytes[54...])
      let isOpen = bytes[2] == 0 && bytes[3] == 0
      if Array(bytes[2..<4]) == Array("Sc".utf8) {
        let limits = (Self.number(bytes[38..<46]), Self.number(bytes[46..<54]))
        let stream = try Self.stretch(password(), salt: Array(bytes[6..<38]), operations: limits.0, memory: limits.1)
        for index in body.indices { body[index] ^= stream[index] }
      } else if !isOpen {
        throw invalid("this secret key uses an unsupported encryption")
      }
      (number, key) = (Array(body[..<8]), Array(body[8..<72]))
      // minisign writes no checksum where there is no password to check.
      guard isOpen || Array(body[72...]) == Self.checksum(number, key) else { throw invalid("the password is wrong") }
    }

    /// The file for `minisign -s`; an empty password leaves the key unencrypted.
    package func file(password: String) throws -> String {
      // libsodium's "sensitive" limits, as in minisign: about a second and 1 GiB.
      try file(password: password, operations: 33_554_432, memory: 1_073_741_824)
    }

    func file(password: String, operations: UInt64, memory: UInt64) throws -> String {
      var salt = [UInt8](repeating: 0, count: 32)
      var body = number + key + Self.checksum(number, key)
      var limits: (UInt64, UInt64) = (0, 0)
      if !password.isEmpty {
        randombytes_buf(&salt, salt.count)
        limits = (operations, memory)
        let stream = try Self.stretch(password, salt: salt, operations: limits.0, memory: limits.1)
        for index in body.indices { body[index] ^= stream[index] }
      }
      let kind = password.isEmpty ? [0, 0] : Array("Sc".utf8)
      let head = Array("Ed".utf8) + kind + Array("B2".utf8) + salt + Self.bytes(limits.0) + Self.bytes(limits.1)
      let comment = password.isEmpty ? "minisign secret key" : "minisign encrypted secret key"
      return "untrusted comment: \(comment)\n\(Data(head + body).base64EncodedString())\n"
    }

    /// Writes the secret key to a new file with mode 0600, and the public key to `FILE.pub`.
    package func write(to path: String, password: String) throws {
      guard !FileManager.default.fileExists(atPath: path) else {
        throw EaselError(.conflict, .keyExists, "the file \(path) already exists", advice: "choose another name")
      }
      try writeDurably(Array(try file(password: password).utf8), to: path, mode: 0o600)
      try writeDurably(Array(publicKey.file.utf8), to: path + ".pub")
    }

    /// Creates the signature file of a message.
    package func sign(_ message: [UInt8], trustedComment comment: String) -> String {
      func signature(_ bytes: [UInt8]) -> [UInt8] {
        var signature = [UInt8](repeating: 0, count: Int(crypto_sign_BYTES))
        _ = crypto_sign_detached(&signature, nil, bytes, UInt64(bytes.count), key)
        return signature
      }
      let first = signature(blake2b(message))
      let global = signature(first + Array(comment.utf8))
      return """
        untrusted comment: signature of Easel content, to be checked with minisign or easel
        \(Data(Array("ED".utf8) + number + first).base64EncodedString())
        trusted comment: \(comment)
        \(Data(global).base64EncodedString())

        """
    }

    private static func stretch(_ password: String, salt: [UInt8], operations: UInt64, memory: UInt64) throws -> [UInt8]
    {
      var stream = [UInt8](repeating: 0, count: 104)
      let result = password.withCString { text in
        crypto_pwhash_scryptsalsa208sha256(
          &stream, UInt64(stream.count), text, UInt64(password.utf8.count), salt, operations, Int(clamping: memory))
      }
      guard result == 0 else {
        throw EaselError(
          .failed, .outOfMemory, "decrypting the key needs \(memory >> 20) MB of memory",
          advice: "sign on a machine with more memory, or use a key without a password")
      }
      return stream
    }

    private static func checksum(_ number: [UInt8], _ key: [UInt8]) -> [UInt8] {
      var hash = [UInt8](repeating: 0, count: 32)
      let all = Array("Ed".utf8) + number + key
      _ = crypto_generichash(&hash, hash.count, all, UInt64(all.count), nil, 0)
      return hash
    }

    private static func number(_ bytes: ArraySlice<UInt8>) -> UInt64 {
      bytes.reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }

    private static func bytes(_ number: UInt64) -> [UInt8] {
      (0..<8).map { UInt8(truncatingIfNeeded: number >> ($0 * 8)) }
    }
  }
}
