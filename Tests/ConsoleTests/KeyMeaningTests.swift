import EaselTerminal
import Foundation
import Testing

@testable import EaselConsole

struct KeyMeaningTests {
  /// The keys that several kinds of action share, with the last words of those actions.
  private static let synonyms: [Character: Set<String>] = [
    "&": ["schedule", "approve"],
    "*": ["all", "files", "steps"], "/": ["filter", "search"], "<": ["file", "apply", "import"],
    "=": ["compare", "previous", "resolve"], ">": ["save", "export", "wanted"],
    "A": ["abort", "halt", "stop"], "C": ["check", "verify", "doctor"],
    "D": ["delete", "remove", "reject", "content-remove"],
    "L": ["log", "logs", "container", "choose"], "N": ["previous", "older"], "n": ["next", "newer"],
    "c": ["create", "add", "new", "download", "accept"],
    "e": ["edit", "open", "renew", "version"], "r": ["again", "restart", "retry", "sync"],
    "t": ["target", "cluster", "clusters"],
    "u": ["upgrade", "upgrade-agent", "rollout"],
  ]

  @Test func `a key has one meaning on all screens`() {
    var meanings: [Character: Set<String>] = [:]
    for binding in ([KeyBook.global, KeyBook.move] + KeyBook.screens).flatMap(\.bindings) {
      for key in binding.keys.compactMap(\.typed) where key != " " {
        meanings[key, default: []].insert(String(binding.action.rawValue.split(separator: ".").last ?? ""))
      }
    }
    #expect(meanings.filter { $1.count > 1 } == Self.synonyms)
  }

  @Test func `a key file with all earlier actions and keys still gives each action its keys`() throws {
    let text = try String(contentsOfFile: DocsTests.root + "Tests/Fixtures/earlier.keys", encoding: .utf8)
    let changes = Dictionary(
      uniqueKeysWithValues: text.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }.map {
        ($0[0], Array($0.dropFirst(2)))
      })
    #expect(changes.count > 100)
    // People change a few keys, or uncomment the whole template.
    for file in changes.map({ [$0: $1] }) + [changes] {
      let book = KeyBook(changes: file)
      #expect(book.problems == [], "\(file.keys.prefix(2))")
      for map in KeyBook.screens {
        for binding in map.bindings {
          for key in (file[binding.action.rawValue] ?? []).compactMap({ Key(name: $0) }) {
            #expect(book.effective(map.name).action(for: key) == binding.action, "\(map.name)")
          }
        }
      }
    }
  }
}
