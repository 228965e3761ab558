import Foundation
import Testing

/// Form, review and result of a verb, with the real command behind them.
extension TerminalCycleTests {
  /// Runs the console on a new simulated site, and prints the site's settings after it.
  private func withSite(_ name: String, _ body: (TmuxTerminal) throws -> Void) throws {
    try open(
      name,
      command: {
        "\($0) site init --simulated 2 >/dev/null; \($0); echo TARGETS $(\($0) get site -o yaml | grep -cm1 easel-copies)"
      },
      first: "SIMULATED", body)
  }

  private func reachRecoveryKey(_ terminal: TmuxTerminal) throws -> String {
    try terminal.type(":site set --backup-to stick:easel-copies")
    try terminal.press("Enter", "C-n")
    try expect(terminal, "nowhere  ->  stick:easel-copies")
    try terminal.press("Tab", "Enter")
    try expect(terminal, "Type its last group")
    return String(try #require(terminal.screen.firstMatch(of: /(?:\w{4}-){7}\w{4}/)).0)
  }

  @Test func `a recovery key is left only after a warning, and is then not used`() throws {
    try withSite("key-left") { terminal in
      _ = try reachRecoveryKey(terminal)
      try terminal.press("Escape")
      try expect(terminal, "Leave without the recovery key?")
      try terminal.press("Enter", "2", "Q", "Enter")
      try expect(terminal, "not the last group")
      try terminal.press("C-c")
      try expect(terminal, "again to quit")
      try terminal.press("C-c")
      try expect(terminal, "Leave without the recovery key?")
      try terminal.press("Tab", "Enter")
      try expect(terminal, "TARGETS 0")
    }
  }

  @Test(arguments: [false, true])
  func `copies are set up when the recovery key is confirmed or saved`(saves: Bool) throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "easel-\(UUID().uuidString).key")
    defer { try? FileManager.default.removeItem(at: file) }
    try withSite("key-kept-\(saves)") { terminal in
      let key = try reachRecoveryKey(terminal)
      if saves { try terminal.press("Tab") }
      try terminal.type(saves ? file.path : key.suffix(4).lowercased())
      try terminal.press("Enter")
      try expect(terminal, "From now on:")
      #expect(try !saves || String(contentsOf: file, encoding: .utf8) == key + "\n")
      try terminal.press("Q")
      try expect(terminal, "TARGETS 1")
    }
  }

  @Test func `in lines a setting is reviewed before it is applied`() throws {
    let input = "site set --replace-after 30\\nnext\\nyes\\n"
    try open(
      "review", height: 100, command: { "\($0) site init --simulated 2; printf '\(input)' | \($0)" },
      first: "never  ->  30m"
    ) {
      try expect($0, "From now on:")
    }
  }

  @Test func `a missing folder for copies is created on request`() throws {
    let folder = "/tmp/easel-copies-\(UUID().uuidString.prefix(8))"
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try withSite("copies-folder") { terminal in
      try terminal.type(":site set --backup-to \(folder)")
      try terminal.press("Enter", "C-n")
      try expect(terminal, "This will change")
      try terminal.press("Tab", "Enter")
      try expect(terminal, "does not exist")
      #expect(!FileManager.default.fileExists(atPath: folder))
      try terminal.press("Tab", "Enter")
      try expect(terminal, "Type its last group")
      #expect(FileManager.default.fileExists(atPath: folder))
    }
  }

  @Test func `a setting that someone else has changed under a form is not replaced unseen`() throws {
    let signal = FileManager.default.temporaryDirectory.appending(path: "easel-\(UUID().uuidString)").path
    defer { for suffix in ["", ".done"] { try? FileManager.default.removeItem(atPath: signal + suffix) } }
    func command(_ easel: String) -> String {
      let wait = "for i in $(seq 600); do test -e \(signal) && break; sleep 0.1; done"
      let other = "\(wait); \(easel) site set --notify /bin/false; touch \(signal).done"
      return "\(easel) site init --simulated 2 >/dev/null; (\(other)) >/dev/null 2>&1 & \(easel)"
    }
    try open("meanwhile", command: command, first: "SIMULATED") { terminal in
      try terminal.type(":site set --notify /bin/true")
      try terminal.press("Enter", "C-n")
      try expect(terminal, "nobody  ->  /bin/true")
      try Data().write(to: URL(filePath: signal))
      for _ in 0..<600 where !FileManager.default.fileExists(atPath: signal + ".done") { usleep(100_000) }
      try terminal.press("Tab", "Enter")
      try expect(terminal, "/bin/false  ->  /bin/true")
      try terminal.press("Tab", "Enter")
      try expect(terminal, "From now on:")
    }
  }
}
