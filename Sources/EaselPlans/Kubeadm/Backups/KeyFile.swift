internal import FoundationEssentials

/// Reads enough of certificates and keys in PEM to tell whether they are intact and belong together (RFC 5280, 5208 and 8017).
enum KeyFile {
  typealias Bytes = ArraySlice<UInt8>

  private static let integerTag: UInt8 = 2

  struct PrivateKey {
    private let encoded: Bytes
    /// The modulus and the public exponent; nil for another algorithm than RSA.
    private let rsa: [Bytes]?

    /// Nil if the file has no key, or an RSA key whose numbers do not agree.
    init?(_ file: [UInt8]) {
      guard let block = blocks(in: file).first(where: { $0.label.hasSuffix("PRIVATE KEY") }),
        let outer = sequence(block.bytes)
      else { return nil }
      encoded = block.label == "PRIVATE KEY" && outer.count >= 3 ? outer[2] : block.bytes
      guard sequence(encoded)?.count ?? 0 >= 9 || block.label == "RSA PRIVATE KEY" else {
        rsa = nil
        return
      }
      guard let fields = sequence(encoded, of: integerTag), fields.count >= 9, isConsistentRSA(fields) else {
        return nil
      }
      rsa = [fields[1], fields[2]]
    }

    /// A key on a NIST curve contains its public point. One of Ed25519, whose public key has 32 bytes, cannot be compared.
    func matches(_ publicKey: Bytes) -> Bool {
      guard let rsa else { return publicKey.count == 32 || encoded.firstRange(of: publicKey) != nil }
      return sequence(publicKey, of: integerTag) == rsa
    }
  }

  /// Of each certificate and public key in the file.
  static func publicKeys(in file: [UInt8]) -> [Bytes] {
    blocks(in: file).compactMap { label, bytes in
      var info = label == "PUBLIC KEY" ? sequence(bytes) : nil
      if label == "CERTIFICATE", let parts = sequence(bytes), parts.count == 3, let fields = elements(parts[0]) {
        // After the optional version: serial number, algorithm, issuer, validity and subject.
        info = fields.dropFirst(parts[0].first == 0xa0 ? 6 : 5).first.flatMap { elements($0) }
      }
      // A bit string starts with the number of its unused bits.
      return info.flatMap { $0.count == 2 && $0[1].count > 1 ? $0[1].dropFirst() : nil }
    }
  }

  private static func blocks(in file: [UInt8]) -> [(label: Substring, bytes: Bytes)] {
    var found: [(label: Substring, bytes: Bytes)] = []
    var (label, text) = (Substring(), "")
    for line in String(decoding: file, as: UTF8.self).split(whereSeparator: \.isNewline) {
      if line.hasPrefix("-----BEGIN ") {
        (label, text) = (line.dropFirst(11).prefix { $0 != "-" }, "")
      } else if line.hasPrefix("-----END \(label)-----") {
        if let data = Data(base64Encoded: text) { found.append((label, Array(data)[...])) }
      } else {
        text += line.filter { !$0.isWhitespace }
      }
    }
    return found
  }

  /// The contents of consecutive DER elements; nil if one is cut off, or has another tag than the given one.
  private static func elements(_ bytes: Bytes, of tag: UInt8? = nil) -> [Bytes]? {
    var (rest, found) = (bytes, [Bytes]())
    while !rest.isEmpty {
      guard let element = CertificateValidity.element(&rest), element.tag == tag ?? element.tag else { return nil }
      found.append(element.body)
    }
    return found
  }

  private static func sequence(_ bytes: Bytes, of tag: UInt8? = nil) -> [Bytes]? {
    guard bytes.first == 0x30, let outer = elements(bytes), outer.count == 1 else { return nil }
    return elements(outer[0], of: tag)
  }

  /// The relations of RFC 8017, section 3.2, which Go checks when it loads a key. Damage to any of the numbers breaks one.
  private static func isConsistentRSA(_ fields: [Bytes]) -> Bool {
    guard fields.allSatisfy({ $0.count <= 2049 }) else { return false }
    let (modulus, exponent, privateExponent) = (fields[1], fields[2], fields[3])
    return [(fields[4], fields[6]), (fields[5], fields[7])].allSatisfy { prime, primeExponent in
      guard let last = prime.last, last & 1 == 1 else { return false }
      let order: Bytes = prime.dropLast() + [last - 1]
      return product(modulus, [1], modulo: prime, is: 0) && product(exponent, privateExponent, modulo: order, is: 1)
        && product(exponent, primeExponent, modulo: order, is: 1)
    } && product(fields[8], fields[5], modulo: fields[4], is: 1)
  }

  /// By doubling and adding, on big-endian numbers. OpenSSL's big numbers would make the program larger.
  private static func product(_ a: Bytes, _ b: Bytes, modulo modulus: Bytes, is expected: UInt8) -> Bool {
    // Words of seven bytes, the lowest first, leave room for a carry.
    let (width, mask) = (modulus.count / 7 + 1, UInt64(1) << 56 - 1)
    func words(_ bytes: Bytes) -> [UInt64] {
      var words = [UInt64](repeating: 0, count: width)
      for (index, byte) in bytes.reversed().enumerated() { words[index / 7] |= UInt64(byte) << (index % 7 * 8) }
      return words
    }
    let limit = words(modulus)
    func sum(_ x: [UInt64], _ y: [UInt64]) -> [UInt64] {
      var (sum, reduced, carry, borrow, index) = (x, x, UInt64(0), UInt64(0), 0)
      while index < width {
        let total = x[index] + y[index] + carry
        let difference = (total & mask) &- limit[index] &- borrow
        (sum[index], reduced[index], carry, borrow) = (total & mask, difference & mask, total >> 56, difference >> 63)
        index += 1
      }
      return borrow == 0 ? reduced : sum
    }
    func times(_ factor: Bytes, _ other: [UInt64]) -> [UInt64] {
      var result = words([])
      for byte in factor {
        for bit in (0..<8).reversed() {
          result = sum(result, result)
          if byte >> bit & 1 == 1 { result = sum(result, other) }
        }
      }
      return result
    }
    return times(a, times(b, words([1]))) == words([expected])
  }
}
