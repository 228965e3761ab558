import EaselModel
import FoundationEssentials

/// `allowed_signers`, as ssh-keygen(1) describes it under ALLOWED SIGNERS.
struct SignerList {
  static let file = "allowed_signers"

  struct Entry {
    let name: String
    /// The type and the key, as a `.pub` file has them.
    let key: String
    let line: String
    /// The options as they are written, by their names in lower case.
    fileprivate let options: [String: String]

    /// Whether an order that is signed at this time counts.
    func canSign(at now: Timestamp) -> Bool {
      let digits = now.description.filter(\.isNumber)
      let isEarly = options["valid-after"].map { $0.filter(\.isNumber) > digits } ?? false
      let isLate = options["valid-before"].map { $0.filter(\.isNumber) < digits } ?? false
      let namespaces = options["namespaces"]?.split(separator: ",") ?? ["git"]
      return !isEarly && !isLate && namespaces.contains { $0 == "git" || $0 == "*" }
    }
  }

  private(set) var entries: [Entry] = []
  /// The lines that ssh-keygen cannot use.
  private(set) var problems: [EaselError] = []

  /// How many fields the key of each type has, with the type itself.
  private static let fieldCounts = [
    "ssh-ed25519": 2, "ssh-rsa": 3, "ecdsa-sha2-nistp256": 3, "ecdsa-sha2-nistp384": 3, "ecdsa-sha2-nistp521": 3,
    "sk-ssh-ed25519@openssh.com": 3, "sk-ecdsa-sha2-nistp256@openssh.com": 4,
  ]

  init(_ bytes: [UInt8]) {
    let lines = (TextEncoding.text(bytes) ?? "").split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (index, line) in lines.map({ String($0).trimmed }).enumerated() where !line.isEmpty && !line.hasPrefix("#") {
      if let entry = Self.parse(line) {
        entries.append(entry)
        continue
      }
      problems.append(
        EaselError(
          .usage, .invalidKey, "\"\(line.oneLine(30))...\" is not a name followed by a public SSH key",
          advice: "the name is one word, such as a mail address, and the key is the whole line of a .pub file",
          file: Self.file, line: index + 1))
    }
  }

  private static func parse(_ line: String) -> Entry? {
    let words = split(line, at: " \t")
    guard let name = words.first, name.wholeMatch(of: #/[^"!,\s]+(,[^"!,\s]+)*|"[^"!,]+"/#) != nil,
      let start = [1, 2].first(where: { $0 + 1 < words.count && isKey(words[$0 + 1], ofType: words[$0]) })
    else { return nil }
    var options: [String: String] = [:]
    for option in start == 2 ? split(words[1], at: ",") : [] {
      guard
        option.wholeMatch(of: #/(?i)cert-authority|namespaces="[^"]+"|valid-(after|before)="\d{8}(\d{4}(\d\d)?)?Z?"/#)
          != nil
      else { return nil }
      let parts = option.split(separator: "=", maxSplits: 1)
      options[parts[0].lowercased()] = parts.dropFirst().joined().filter { $0 != "\"" }
    }
    return Entry(
      name: name.filter { $0 != "\"" }, key: "\(words[start]) \(words[start + 1])", line: line, options: options)
  }

  /// Separators in quotes do not count.
  private static func split(_ text: String, at separators: String) -> [String] {
    var isQuoted = false
    return text.split { character in
      if character == "\"" { isQuoted.toggle() }
      return !isQuoted && separators.contains(character)
    }.map(String.init)
  }

  /// A key is a sequence of fields with their lengths, so one that was cut short is noticed.
  private static func isKey(_ text: String, ofType type: String) -> Bool {
    guard let count = fieldCounts[type], let data = Data(base64Encoded: text) else { return false }
    var rest = Array(data)[...]
    var fields: [ArraySlice<UInt8>] = []
    while rest.count >= 4 {
      let length = rest.prefix(4).reduce(0) { $0 << 8 | Int($1) }
      guard length <= rest.count - 4 else { return false }
      fields.append(rest.dropFirst(4).prefix(length))
      rest = rest.dropFirst(4 + length)
    }
    return rest.isEmpty && fields.count == count && fields[0].elementsEqual(type.utf8)
  }
}
