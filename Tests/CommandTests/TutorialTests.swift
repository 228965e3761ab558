import Foundation
import Testing

/// Runs the blocks of docs/start/tutorial.md that are marked `sh`. A block marked `text` has parts of what the commands before it print.
@Suite struct TutorialTests {
  @Test func `the tutorial's commands print what it says`() async throws {
    let site = try TestSite()
    let blocks = try String(contentsOfFile: Fixtures.checkout + "/docs/start/tutorial.md", encoding: .utf8).components(
      separatedBy: "```")
    var (output, count) = ("", 0)
    func words(_ text: some StringProtocol) -> String {
      text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    for block in blocks.map({ $0.split(separator: "\n") }) {
      if block.first == "text" {
        for line in block.dropFirst() { #expect(words(output).contains(words(line)), "\(output)") }
      } else if block.first == "sh" {
        output = ""
        for line in block.dropFirst() where !line.hasPrefix("alias ") {
          let run = try await site.easel(line.split(separator: " ").dropFirst().map(String.init))
          try #require(run.status == 0 || line.hasPrefix("easel diagnose"), "\(line): \(run)")
          (output, count) = (output + run.output + run.errors, count + 1)
        }
      }
    }
    #expect(count > 10)
  }
}
