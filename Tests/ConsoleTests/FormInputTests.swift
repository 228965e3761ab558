import EaselSimulation
import EaselTerminal
import Foundation
import Testing

@testable import EaselCLI
@testable import EaselConsole

struct FormInputTests {
  private let options = ["alpha", "beta", "gamma"].map { Option($0, $0) }

  @Test func `Space or Enter chooses the entry that the arrows have reached`() {
    var form = Form([Field("one", "One", .choice(Choice(options, chosen: ["alpha"])))])
    _ = form.handle(.down)
    #expect(form.text(of: "one") == "alpha")
    _ = form.handle(.space)
    _ = form.handle(.down)
    #expect(form.text(of: "one") == "beta")
    let outcomes = [form.handle(.enter), form.handle(.enter)]
    #expect(form.text(of: "one") == "gamma" && outcomes == [.changed, .submitted])
  }

  @Test func `a suggestion replaces the word that found it, and keeps the other values`() {
    var field = Field("many", "Many", .text(TextField("own")))
    field.suggestions = Suggestions(options, for: "own", isList: true)
    var form = Form([field])
    for key in [Key.down, .space, .up, .space, .c("g"), .down, .space] { _ = form.handle(key) }
    #expect(form.text(of: "many") == "own alpha gamma")
  }

  @Test func `typing replaces a zero, and a pasted secret keeps its blanks`() {
    var form = Form([
      Field("count", "Count", .text(TextField("0"))), Field("secret", "Secret", .text(TextField(isSecret: true))),
    ])
    for key in [Key.c("1"), .c("0"), .tab] { _ = form.handle(key) }
    _ = form.paste(" two words \r\n")
    #expect(form.fields.map(\.text) == ["10", " two words "])
  }

  @Test func `the wizard asks for the name first and once, and trims a pasted one`() async {
    let player = Player(PlaySite(hosts: 3))
    await player.user.settle()
    await player.act("cluster.create")
    player.user.paste(" edge2\n")
    await player.act("form.next")
    #expect(player.shows("Step 2 of 5") && player.open.plainForm?["name"] == nil)
    await player.goOnToPlan()
    #expect(player.plan?.title == "Create cluster edge2")
  }

  @Test func `an editor runs through the shell, which does not read the name of the file`() throws {
    let words = programWords(#""/usr/bin/test" 'a $b' ="#)
    let process = try Process.run(URL(filePath: words[0]), arguments: words.dropFirst() + ["a $b"])
    process.waitUntilExit()
    #expect(process.terminationStatus == 0 && External.program(of: words) == "/usr/bin/test")
    #expect(programWords("code --wait") == ["code", "--wait"])
  }

  @Test func `a time is read as it is written, and is never rounded`() {
    var random = RandomSource(seed: 67)
    for unit in TimeUnit.allCases {
      for _ in 0..<200 {
        let count = Int.random(in: 0...3000, using: &random) * 12
        #expect(unit.count(in: unit.text(count)) == count && unit.count(in: "\(count)") == count)
        let seconds = count * 3600 + 1800
        #expect(unit.count(in: "\(count)h30m") == (seconds.isMultiple(of: unit.length) ? seconds / unit.length : nil))
      }
      for text in ["", "m", "1m1h", "1.5h", "-1d", "1d ", "1w", "٣d", "99999999999999999999d"] {
        #expect(unit.count(in: text) == nil)
      }
    }
  }

  @Test func `every time takes units, and every Kubernetes version goes without its v`() throws {
    func walk(_ command: CommandDefinition) throws {
      for option in command.options {
        func given(_ text: String) -> Invocation {
          Invocation(path: "", command: command, values: [option.name: [text]])
        }
        if let expected = ["SECONDS": 172_800, "MINUTES": 2880, "HOURS": 48, "D": 2][option.value ?? ""] {
          #expect(
            try given("2d").integer(option.name, in: 0...200_000) == expected && given("7").integer(option.name) == 7)
          #expect(throws: (any Error).self) { try given("2x").integer(option.name) }
        } else if option.value == "VERSION", option.field?.example.hasPrefix("1.") != true {
          #expect(
            ["1.35", "1.35.6", "v1.35", "x"].map { given($0).value(option.name) } == ["v1.35", "v1.35.6", "v1.35", "x"])
        }
      }
      try command.subcommands.forEach(walk)
    }
    try walk(rootCommand)
  }
}
