import EaselModel
import EaselTerminal
import Foundation
import Testing

@testable import EaselConsole

/// The pages of docs/ and the screens in the README that are made from the code. `make docs` writes them anew.
struct DocsTests {
  static let root = String(#filePath.dropLast("Tests/ConsoleTests/DocsTests.swift".count))
  static let updates = ProcessInfo.processInfo.environment["EASEL_UPDATE_DOCS"] == "1"

  private func compare(_ text: String, with path: String) throws {
    if Self.updates { return try Data(text.utf8).write(to: URL(filePath: Self.root + path)) }
    let found = FileManager.default.contents(atPath: Self.root + path).map { String(decoding: $0, as: UTF8.self) }
    #expect(found == text, "\(path) differs from what the code says: make docs")
  }

  private func block(_ text: String) -> [String] {
    ["```"] + text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) + ["```"]
  }

  // Keys

  @Test func `the key sheet is what the key maps say`() throws {
    let book = KeyBook()
    var lines = [
      "# Keys", "", "Made from the key maps of the console by `make docs`. Every action can be given other keys in",
      "`$XDG_CONFIG_HOME/easel/keys`: one line `ACTION = KEY KEY` each; `easel --print-keys` prints that file with all actions.",
      "", FormKeys.note, "",
    ]
    for map in [KeyBook.global, KeyBook.move] + KeyBook.screens where !book[map.name].bindings.isEmpty {
      lines += [
        "## \(map.name.prefix(1).uppercased() + map.name.dropFirst())", "", "| keys | what they do | action |",
        "| --- | --- | --- |",
      ]
      for binding in book[map.name].bindings {
        let keys =
          binding.keys.isEmpty
          ? "in the menu" : binding.keys.map { "`\($0.label)`".replacing("|", with: "\\|") }.joined(separator: " ")
        lines.append("| \(keys) | \(binding.help) | `\(binding.action.rawValue)` |")
      }
      lines.append("")
    }
    try compare(lines.joined(separator: "\n"), with: "docs/reference/keys.md")
  }

  @Test func `each error code is explained once`() throws {
    let page = try String(contentsOfFile: Self.root + "docs/reference/errors.md", encoding: .utf8)
    let rows = page.matches(of: /\n\| `(\w+)` \| [^\n]+\. \| [^\n]+\. \|/).map { String($0.1) }
    let codes = ErrorCode.allCases.map(\.text)
    #expect(Set(rows).symmetricDifference(codes) == [])
    #expect(rows.count == codes.count)
  }

  // Command line

  private static func help(_ words: [String]) -> String {
    let arguments = words.isEmpty ? "--all" : words.joined(separator: " ")
    guard
      let file = popen("COLUMNS=80 '\(TmuxTerminal.easel)' help \(arguments) </dev/null 2>&1", "r")
    else { return "" }
    defer { pclose(file) }
    var bytes: [UInt8] = []
    var buffer = [UInt8](repeating: 0, count: 65_536)
    while case let count = fread(&buffer, 1, buffer.count, file), count > 0 { bytes += buffer[..<count] }
    return String(decoding: bytes, as: UTF8.self)
  }

  /// The verbs that a help text lists.
  private static func verbs(in help: String) -> [String] {
    let lines = help.split(separator: "\n", omittingEmptySubsequences: false)
    return lines.indices.filter { lines[$0].hasPrefix("verbs") && lines[$0].hasSuffix(":") }.flatMap { start in
      lines[(start + 1)...].prefix { $0.hasPrefix("  ") }.filter { !$0.hasPrefix("   ") }.compactMap {
        $0.split(separator: " ").first.map(String.init)
      }
    }
  }

  @Test func `the reference of the command line is what help says`() throws {
    var lines = ["# Command line", "", "What `easel ... --help` prints, by `make docs`."]
    var count = 0
    func add(_ words: [String]) {
      let help = Self.help(words)
      count += 1
      lines += [
        "",
        "\(words.isEmpty ? "##" : "###") easel \(words.joined(separator: " "))".trimmingCharacters(in: .whitespaces),
        "",
      ]
      // What works everywhere is said once, at the top.
      let text = words.isEmpty ? help : help.components(separatedBy: "\neverywhere:\n")[0]
      lines += block(text.trimmingCharacters(in: .newlines))
      for verb in Self.verbs(in: help) where words.count < 3 { add(words + [verb]) }
    }
    add([])
    #expect(count > 30, "help names the verbs")
    try compare(lines.joined(separator: "\n") + "\n", with: "docs/reference/cli.md")
  }

  // Screens

  @Test func `the pictures of the screens are what the console draws`() async throws {
    var lines = [
      "# Screens", "",
      "Each screen at 80 by 24, drawn by the console itself from one made-up site in trouble: `make docs`. How they look at",
      "other sizes and with fewer colours is in `Tests/ConsoleTests/Goldens`.",
    ]
    for (name, _) in GoldenTests.places {
      let player = try #require(await GoldenTests.player(in: name))
      lines += ["", "## \(name.replacing("-", with: " "))", ""] + block(player.screen)
    }
    lines += ["", "## start", ""] + block(Player(nil).screen)
    try compare(lines.joined(separator: "\n") + "\n", with: "docs/reference/screens.md")
  }

  @Test func `the picture of the dashboard is what the console draws`() async throws {
    let (player, site) = try await Player.withSample(size: Size(width: 160, height: 52), hosts: 10)
    await player.planCluster("north")
    await player.confirmPlan()
    site.wait(seconds: 60)
    await player.look()
    await player.go("overview")
    try compare(try Picture(theme: "light").svg(of: player.user.grid), with: "docs/dashboard-light.svg")
  }

  @Test func `the animation is what the console draws`() async throws {
    try compare(try Picture(theme: "dark").animation(of: try await Tour().frames), with: "docs/tour.svg")
  }

  @Test func `the reference of a cluster's fields is what the forms say`() throws {
    let actions = Dictionary(KeyBook.screens.flatMap(\.bindings).map { ($0.action, $0) }) { first, _ in first }
    let rows = ClusterField.all.sorted { $0.path < $1.path }.map { field in
      let place =
        switch field.editor {
        case .action(let action): action.flatMap { actions[$0]?.help } ?? "Easel sets it"
        case .form(let section, _, _): "`,` and \(section.title)"
        }
      return "| `\(field.path)` | \(field.help)\(field.isPermanent ? " It cannot be changed later." : "") | \(place) |"
    }
    let head = [
      "# The fields of a cluster", "",
      "These are the fields below `spec` in a cluster's definition. `make docs` writes this page from the table that the console's forms use.",
      "`[]` stands for an entry of a list. Only `profile` and `kubernetesVersion` are required. Controller mode refuses most `settings`, and only it has",
      "`infrastructure`. [Cluster settings](cluster-settings.md) has a whole example.", "",
      "| field | meaning | action in the console |", "| --- | --- | --- |",
    ]
    try compare((head + rows).joined(separator: "\n") + "\n", with: "docs/reference/cluster-fields.md")
  }
}
