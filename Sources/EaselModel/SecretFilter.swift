import FoundationEssentials
import Glibc

/// Removes secrets from text that leaves the site: the values that the site knows, and what has the form of one.
package struct SecretFilter {
  package static let mask = "<secret>"
  /// Shorter values would match ordinary words.
  private static let minimumLength = 4
  /// Of a line in a file of keys; shorter ones are its structure.
  private static let minimumEncodedLength = 40

  /// Longest first, so that a value is removed before its parts.
  private let values: [[UInt8]]

  /// Each with a cheap test that spares most lines the expression. The first group stays.
  private let patterns: [(hints: [[UInt8]], expression: Regex<(Substring, Substring)>)] = [
    (["@"], #/(://)(?:[^/\s]+|[^/\s:]+:[^\s@]*[^\d\s@/][^\s@]*(?=@[^/\s]+/))(?=@)/#),
    (
      ["sig=", "signature=", "credential=", "auth=", "code="],
      #/(?i)([?&][\w-]*(?:sig|signature|credential|auth|code)=)[^\s&"']+/#
    ),
    // A kubelet prints the whole container when it cannot start one.
    (["envvar{"], #/(EnvVar\{Name:[^,]*,Value:)(?!,ValueFrom:).+?(?=,ValueFrom:|$)/#),
    (
      ["\"value"],
      #/(?i)(name\\?": ?\\?"[\w.-]*(?:pass|token|secret|key)[\w.-]*\\?", ?\\?"value\\?": ?\\?")[^"]*[^"\\]/#
    ),
    (["eyj"], #/()eyJ[\w-]{8,}\.[\w-]+\.[\w-]*/#),
    (["token ", "token=", "token:", "token\""], #/(^|[^a-z0-9.-])[a-z0-9]{6}\.[a-z0-9]{16}(?![a-z0-9])/#),
    (["bearer ", "basic "], #/(?i)(authorization\W{1,4}(?:bearer|basic) )[^\s"']+/#),
    (
      ["password", "passwd", "token", "secret", "key", "key-data"].flatMap { name in
        ["=", ":", "\"", "'", "\\"].map { name + $0 }
      },
      #/(?i)((?:passw(?:or)?d|token|secret|(?:api|access|private|secret|certificate)[_-]?key|key-data)\\?["']?(?:=|: ?)\\?["']?)[^\s"'\\,\[{]{4,}/#
    ),
  ].map { hints, expression in (hints.map { Array($0.utf8) }, expression) }

  package init(values known: [String]) {
    // The store has masked variables and logins in base64.
    let decoded = known.compactMap { Data(base64Encoded: $0).flatMap { String(validating: $0, as: UTF8.self) } }
    let all = (known + decoded).flatMap { value -> [String] in
      let lines = value.split(whereSeparator: \.isNewline)
      guard lines.count > 1 else { return lines.flatMap { [String($0), Data($0.utf8).base64EncodedString()] } }
      return [value]
        + value.split(whereSeparator: \.isWhitespace).filter { $0.count >= Self.minimumEncodedLength }.map(String.init)
    }
    values = Set(all).filter { $0.count >= Self.minimumLength }.map { Array($0.utf8) }.sorted { $0.count > $1.count }
  }

  package init(secretsOf owners: [ObjectReference], in store: any SiteStore) throws {
    self.init(values: try store.read { reader in try owners.flatMap { try reader.secrets(of: $0).values.map(\.text) } })
  }

  /// What an outside program has said about its failure. It repeats the addresses from its own configuration, whose paths and queries
  /// can be tokens that Easel has never seen.
  package static func ofProgram(_ output: String) -> String {
    let filtered = SecretFilter(values: []).filter(output)
    guard filtered.contains("://") else { return filtered }
    return filtered.replacing(#/(://[^/?\s"']+)([/?](?:[^\s"']*[^\s"':;,.)])?)/#) { match in
      match.2 == "/" ? match.0 : match.1 + "/..."
    }
  }

  package func filter(_ text: String) -> String {
    var bytes = Array(text.utf8)
    for value in values where Self.contains(bytes, value) { bytes.replace(value, with: Self.mask.utf8) }
    var isInKey = false
    return bytes.split(separator: 10, omittingEmptySubsequences: false).map { line in
      let lowercased = line.map { (65...90).contains($0) ? $0 + 32 : $0 }
      func has(_ word: String) -> Bool { Self.contains(lowercased, Array(word.utf8)) }
      if has("private key-----") || isInKey {
        isInKey = !has("-----end")
        return Self.mask
      }
      return patterns.reduce(String(decoding: line, as: UTF8.self)) { line, pattern in
        guard pattern.hints.contains(where: { Self.contains(lowercased, $0) }) else { return line }
        return line.replacing(pattern.expression) { $0.1 + Self.mask }
      }
    }.joined(separator: "\n")
  }

  private static func contains(_ bytes: [UInt8], _ part: [UInt8]) -> Bool {
    bytes.withUnsafeBytes { buffer in
      guard let base = buffer.baseAddress, let first = part.first else { return false }
      var start = 0
      while start + part.count <= buffer.count,
        let found = memchr(base + start, Int32(first), buffer.count - part.count - start + 1)
      {
        if memcmp(found, part, part.count) == 0 { return true }
        start = UnsafeRawPointer(found) - base + 1
      }
      return false
    }
  }
}
