/// Text as editors save it.
package enum TextEncoding {
  /// Converts UTF-16 with a byte order mark, as PowerShell and Notepad write it; anything else is returned as it is.
  package static func utf8(_ bytes: [UInt8]) -> [UInt8] {
    let isLittleEndian = bytes.starts(with: [0xff, 0xfe])
    guard isLittleEndian || bytes.starts(with: [0xfe, 0xff]), bytes.count % 2 == 0 else { return bytes }
    let units = stride(from: 2, to: bytes.count, by: 2).map { index in
      let unit = UInt16(bytes[index]) << 8 | UInt16(bytes[index + 1])
      return isLittleEndian ? unit.byteSwapped : unit
    }
    return String(validating: units, as: UTF16.self).map { Array($0.utf8) } ?? bytes
  }

  /// Without a byte order mark; nil if it is neither UTF-8 nor UTF-16.
  package static func text(_ bytes: [UInt8]) -> String? {
    let bytes = utf8(bytes)
    return String(validating: bytes.dropFirst(bytes.starts(with: [0xef, 0xbb, 0xbf]) ? 3 : 0), as: UTF8.self)
  }
}
