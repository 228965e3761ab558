import EaselModel
import Testing

@testable import EaselCLI

@Suite struct GrammarTests {
  private let parser = ArgumentParser(root: rootCommand)
  private let commands = Self.walk(rootCommand, [])

  private static func walk(_ command: CommandDefinition, _ path: [String]) -> [([String], CommandDefinition)] {
    [(path, command)] + command.subcommands.flatMap { walk($0, path + [$0.name]) }
  }

  private func words(_ line: String) -> [String] { line.split(separator: " ").map(String.init) }

  private func meaning(_ invocation: Invocation) -> String {
    "\(invocation.path) \(invocation.arguments) \(invocation.values.sorted { $0.key < $1.key })"
  }

  @Test func `every declared command keeps its meaning, also for objects that are named like keywords`() throws {
    for (path, command) in commands where command.run != nil {
      for name in ["edge", "cluster", "host", "list", "delete", "fleet", "status"] {
        let arguments = command.arguments.map { $0.completes == .types ? "hosts" : name }
        var line = ["--state", name] + path + arguments
        var values = ["state": [name]]
        for option in command.options {
          let value = option.value == nil ? nil : option.choices.first ?? name
          line += ["--\(option.name)", value].compactMap(\.self)
          values[option.name] = [value ?? ""]
        }
        let parsed = try parser.parse(line)
        #expect(words(parsed.path) == ["easel"] + path && parsed.arguments == arguments && parsed.values == values)
      }
    }
  }

  @Test func `every command of two words works in the other order, unless that has a meaning of its own`() throws {
    var count = 0
    for (path, command) in commands where path.count == 2 && command.run != nil {
      let arguments = command.arguments.map { _ in "edge" }
      let swapped = [path[1], path[0]] + arguments
      let own = try? parser.parseDeclared(swapped)
      #expect(try meaning(parser.parse(swapped)) == meaning(own ?? parser.parseDeclared(path + arguments)))
      if own == nil { count += 1 }
    }
    #expect(count > 90)
  }

  @Test(arguments: [
    "cluster list = get cluster", "list hosts -o json = host list -o json", "delete host n1 = host remove n1",
    "--state add reboot -ojson hosts a b = host reboot a b --state add -o json",
    "kubeconfig cluster edge = kubeconfig edge", "cluster kubeconfig cluster = kubeconfig cluster",
    "node drain n1 = drain n1", "host diagnose n1 = diagnose host n1", "backup list = get backup",
    "upgrade tills --version 1.32 = upgrade cluster tills --version 1.32", "upgrade site1 = upgrade cluster site1",
    "backup edge = backup cluster edge", "describe edge = describe cluster edge", "describe site = describe site",
    "describe Site = describe Site", "describe host/n1 = describe host/n1", "events edge = events cluster edge",
    "--fleet shops status = fleet status --fleet shops", "get sites --fleet=shops = fleet status --all --fleet shops",
    "--fleet shops sync = fleet sync --fleet shops", "--fleet shops backup verify = backup verify --fleet shops",
    "restore cluster edge --from-backup b = restore cluster edge --from b", "image --output-file f = image --output f",
    "kubeconfig edge --output-file f = kubeconfig edge --file f",
    "backup verify --from-file f = backup verify --file f",
  ])
  func `another spelling means the declared command`(pair: String) throws {
    let sides = pair.split(separator: " = ").map { words(String($0)) }
    #expect(try meaning(parser.parse(sides[0])) == meaning(parser.parseDeclared(sides[1])))
  }

  @Test(arguments: [
    ("delete edge --yes", "easel delete cluster edge"), ("restore edge", "easel restore cluster edge"),
    ("recover edge", "cluster edge"), ("forget edge", "cluster edge"), ("create edge", "cluster edge"),
    ("upgrade clustr edge", "mean cluster?"), ("backup verfy", "mean verify?"), ("cluster delte edge", "mean delete?"),
    ("reboot n1", "mean host reboot?"), ("rebot host n1", "mean reboot?"), ("kube", "mean kubeconfig?"),
    ("delete machine m", "remove, replace"), ("frobnicate", "easel --help"), ("--fleet shops remove lyon", "one of"),
  ])
  func `what is unclear is refused with the nearest command`(line: String, advice: String) {
    let error = #expect(throws: EaselError.self) { try parser.parse(words(line)) }
    #expect(error?.advice.contains(advice) == true, "\(String(describing: error))")
  }

  @Test func `no missing letter or word turns a command into another one that destroys something`() {
    let destructive: Set = ["delete", "delete-cluster", "remove", "forget", "restore", "recover", "reset", "replace"]
    for (path, _) in commands {
      for (place, word) in path.enumerated() {
        for typo in word.indices.map({ [String(word[..<$0] + word[$0...].dropFirst())] }) + [[]] {
          var line = path
          line.replaceSubrange(place...place, with: typo)
          for line in [line, line + ["edge"], line.reversed() + ["edge"]] {
            // Without its middle word, `content trust remove` is another declared command.
            guard path.count < 3 || !typo.isEmpty, let parsed = try? parser.parse(line) else { continue }
            #expect(destructive.isDisjoint(with: words(parsed.path)), "\(line)")
          }
        }
      }
    }
  }

  @Test func `each ambiguous option has an explicit name that no other option of its command has`() {
    for (path, command) in commands {
      let names = command.options.map(\.name) + command.options.compactMap(\.explicitName)
      #expect(Set(names).count == names.count, "\(path)")
      for option in command.options where ["from", "file", "output"].contains(option.name) {
        #expect(option.explicitName != nil, "\(path) --\(option.name)")
      }
    }
  }

  @Test func `every help page fits 80 columns and loses no word, and the first is short`() {
    for (path, command) in commands {
      for explainsVerbs in [false, true] {
        let text = helpText(command, path: (["easel"] + path).joined(separator: " "), explainsVerbs: explainsVerbs)
        #expect(text.split(separator: "\n").allSatisfy { $0.count <= 80 }, "\(path)")
        let source = ([command.summary, command.discussion] + command.options.map(\.fullHelp)).joined(separator: " ")
        let shown = Set(text.split(whereSeparator: \.isWhitespace))
        #expect(source.split(whereSeparator: \.isWhitespace).filter { !shown.contains($0) } == [], "\(path)")
      }
    }
    #expect(helpText(rootCommand, path: "easel").count(where: \.isNewline) < 45)
  }
}
