import Glibc

/// The record of who owns each field of an object. The API server cannot be asked to leave it out.
enum ManagedFields {
  /// Inside a JSON string its quotes would be escaped, so this is always a key.
  private static let start = Array(#""managedFields":["#.utf8)

  /// JSON text in which those lists are empty.
  @Sendable static func emptied(in text: [UInt8]) -> [UInt8] {
    var result: [UInt8] = []
    result.reserveCapacity(text.count)
    text.withUnsafeBufferPointer { bytes in
      var (index, kept) = (0, 0)
      while index + start.count <= bytes.count {
        guard bytes[index] == start[0], let base = bytes.baseAddress, memcmp(base + index, start, start.count) == 0
        else {
          index += 1
          continue
        }
        index += start.count
        result += bytes[kept..<index]
        index = end(ofListAt: index, in: bytes)
        kept = index
      }
      result += bytes[kept...]
    }
    return result
  }

  /// The index of the closing bracket; the end of the text if there is none.
  private static func end(ofListAt first: Int, in bytes: UnsafeBufferPointer<UInt8>) -> Int {
    var (index, depth, isString) = (first, 0, false)
    while index < bytes.count {
      switch (bytes[index], isString) {
      case (UInt8(ascii: "\\"), true): index += 1
      case (UInt8(ascii: "\""), _): isString.toggle()
      case (UInt8(ascii: "["), false): depth += 1
      case (UInt8(ascii: "]"), false) where depth == 0: return index
      case (UInt8(ascii: "]"), false): depth -= 1
      default: break
      }
      index += 1
    }
    return bytes.count
  }
}
