import Testing

/// The texts that people read use the terms of `docs/internals/words.md`, and none of the words in its last column.
@Suite struct WordTests {
  private static let list = "docs/internals/words.md"
  /// The list itself, and drawn screens, whose texts are checked in the sources.
  private static let drawn = [list, "docs/reference/screens.md"]

  /// One word with its line; punctuation is an empty word, so that no phrase continues across it.
  private struct Word {
    var text: String
    var line: Int
  }

  private static func words(_ text: String, firstLine: Int = 1) -> [Word] {
    var words: [Word] = []
    var word: [UInt8] = []
    var line = firstLine
    func isPart(_ byte: UInt8) -> Bool {
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "0")...UInt8(ascii: "9"), 0x80...: true
      default: byte == UInt8(ascii: "'") || byte == UInt8(ascii: "-") || byte == UInt8(ascii: "_")
      }
    }
    for byte in text.lowercased().utf8 + [UInt8(ascii: "\n")] {
      if isPart(byte) {
        word.append(byte)
        continue
      }
      if !word.isEmpty { words.append(Word(text: String(decoding: word, as: UTF8.self), line: line)) }
      word = []
      if byte == UInt8(ascii: "\n") {
        line += 1
      } else if byte != UInt8(ascii: " ") {
        words.append(Word(text: "", line: line))
      }
    }
    return words
  }

  /// The replaced phrases by their first word, each with the term to use.
  private static func replaced(in list: String) -> [String: [(phrase: [String], term: String)]] {
    var found: [String: [(phrase: [String], term: String)]] = [:]
    for line in list.split(separator: "\n") where line.hasPrefix("| ") {
      let cells = line.split(separator: "|", omittingEmptySubsequences: false).dropFirst().dropLast()
        .map { $0.split(separator: " ").joined(separator: " ") }
      guard cells.count == 3, cells[2] != "replaces", cells[2] != "---" else { continue }
      for phrase in cells[2].split(separator: ",") {
        let words = phrase.lowercased().split(separator: " ").map(String.init)
        if let first = words.first { found[first, default: []].append((words, cells[0])) }
      }
    }
    return found
  }

  private static func findings(
    _ words: [Word], _ file: String, _ replaced: [String: [(phrase: [String], term: String)]]
  ) -> [String] {
    words.indices.flatMap { index in
      (replaced[words[index].text] ?? [])
        .filter { words[index...].prefix($0.phrase.count).map(\.text) == $0.phrase }
        .map { "\(file):\(words[index].line): \"\($0.phrase.joined(separator: " "))\", use \"\($0.term)\"" }
    }
  }

  @Test func `texts use the terms of the word list`() throws {
    let replaced = Self.replaced(in: try Checkout.text(Self.list))
    #expect(replaced.count > 20, "\(Self.list) lists what each term replaces")
    var findings: [String] = []
    for file in Checkout.files(below: "Sources", ending: ".swift") {
      for literal in SwiftTexts(try Checkout.text(file)).literals {
        findings += Self.findings(Self.words(literal.text, firstLine: literal.line), file, replaced)
      }
    }
    let pages = [
      "README.md", "CONTRIBUTING.md", "CHANGELOG.md", "Tests/Lab/README.md", "Tests/Scenarios/README.md",
      "assets/easel.pot",
    ]
    for file in pages + Checkout.files(below: "docs", ending: ".md") where !Self.drawn.contains(file) {
      findings += Self.findings(Self.words(try Checkout.text(file)), file, replaced)
    }
    #expect(findings.isEmpty, "\(findings.joined(separator: "\n"))")
  }

  @Test func `a replaced word is found with its line, also across a line break`() {
    let replaced = Self.replaced(
      in: "| term | meaning | replaces |\n| --- | --- | --- |\n| continue | proceed | goes on, go on |")
    let text = "One.\nIt goes\non. Go. On and cargo on."
    #expect(Self.findings(Self.words(text), "a.md", replaced) == ["a.md:2: \"goes on\", use \"continue\""])
  }

  @Test func `the paths that the documentation names exist`() throws {
    for file in ["README.md", "CONTRIBUTING.md"] + Checkout.files(below: "docs", ending: ".md") {
      let spans = try Checkout.text(file).split(separator: "`", omittingEmptySubsequences: false)
      for path in spans where path.hasPrefix("Sources/") || path.hasPrefix("Tests/") {
        guard !path.contains(where: { " *\n".contains($0) }), !path.contains("NAME") else { continue }
        #expect(Checkout.exists(String(path)), "\(file) names \(path)")
      }
    }
  }
}
