import Testing

@testable import EaselCLI

/// Every `easel ...` command that a message advises is one that the program accepts.
@Suite struct AdviceTests {
  /// Their commands are put together from many texts, and have tests of their own.
  private static let generators = ["CommandText.swift", "Completion.swift"]

  /// The commands in a text: after a colon, a backtick or a word that introduces one, up to the end of the clause.
  static func commands(in text: String) -> [[String]] {
    text.ranges(of: "easel ").compactMap { range in
      let before = text[..<range.lowerBound]
      guard [": ", ":  ", "`", "(", " with ", "then ", "run ", "until "].contains(where: before.hasSuffix) else {
        return nil
      }
      var clause = text[range.upperBound...].prefix { !",;`)[\n".contains($0) }
      if let end = clause.firstRange(of: ". ") { clause = clause[..<end.lowerBound] }
      if clause.hasSuffix(".") { clause = clause.dropLast() }
      let words = clause.prefix { $0 != "|" }.split(separator: " ").map(String.init)
      return words == ["with", "sudo"] ? nil : words
    }
  }

  /// Why the parser refuses a command; nil if it does not. `{1}` and capitals stand for any value.
  static func problem(_ words: [String]) -> String? {
    if words.first?.hasPrefix("{") == true { return nil }
    let command = words.reduce(rootCommand) { $0.subcommand($1) ?? $0 }
    var filled = words
    for (index, word) in words.enumerated().dropFirst() where word.hasPrefix("{") || word.allSatisfy(\.isUppercase) {
      if let choice = command.options.first(where: { "--\($0.name)" == words[index - 1] })?.choices.first {
        filled[index] = choice
      } else if index > 1, word.hasPrefix("{"), index == words.count - 1, words[index - 1].hasPrefix("{") {
        // Options that the code appends.
        filled.removeLast()
      }
    }
    do {
      _ = try ArgumentParser(root: rootCommand).parseDeclared(filled)
      return nil
    } catch { return "\(error)" }
  }

  @Test func `every advised command parses`() throws {
    var count = 0
    for file in Checkout.files(below: "Sources", ending: ".swift")
    where !file.hasPrefix("Sources/easel-bench") && !Self.generators.contains(where: file.hasSuffix) {
      let source = try Checkout.text(file)
      guard source.contains("easel ") || source.contains("easel:") else { continue }
      for literal in SwiftTexts(source).literals where !["discussion", "summary"].contains(literal.label) {
        for words in Self.commands(in: literal.label == "easel" ? ": easel " + literal.text : literal.text) {
          count += 1
          #expect(Self.problem(words) == nil, "\(file):\(literal.line): easel \(words.joined(separator: " "))")
        }
      }
    }
    #expect(count > 80)
  }

  @Test(arguments: ["easel adopt", "easel host add", "easel retry {1} --force", "easel repair {1}"])
  func `a missing verb or argument and an unknown option are found`(command: String) throws {
    let found = Self.commands(in: "do it with: \(command), or wait")
    #expect(found.count == 1 && Self.problem(found[0]) != nil)
  }
}
