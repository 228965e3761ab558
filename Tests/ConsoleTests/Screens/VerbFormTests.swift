import EaselSimulation
import EaselModel
import EaselSiteAPI
import EaselTerminal
import Foundation
import Synchronization
import Testing

@testable import EaselCLI
@testable import EaselConsole

/// Walks the command tree.
struct VerbFormTests {
  private let commands = EmbeddedCommandLine.commands(isOnBox: false)

  @Test func `every verb and option is in the console, or is listed with a reason`() {
    var (missing, options) = (Set<String>(), Set<String>())
    func walk(_ definition: CommandDefinition, _ path: [String]) {
      if let command = commands.first(where: { $0.path == path }) {
        let fields = CommandScreen(CommandCall(command)).plainForm?.fields.map(\.id) ?? []
        options.formUnion(Set(definition.options.map(\.name) + definition.arguments.map(\.name)).subtracting(fields))
      } else if definition.run != nil, !path.isEmpty {
        missing.insert(path.joined(separator: " "))
      }
      for verb in definition.subcommands where !verb.hidden { walk(verb, path + [verb.name]) }
    }
    walk(rootCommand, [])
    #expect(commands.count > 80)
    #expect(
      missing == Set(EmbeddedCommandLine.omittedVerbs.keys) && options == Set(EmbeddedCommandLine.omittedOptions.keys))
  }

  @Test(arguments: Shortcut.all.map(\.binding.action.rawValue))
  func `a shortcut is a valid command, also on a box, and is on its screens`(action: String) throws {
    let shortcut = try #require(Shortcut.named(ActionID(rawValue: action)))
    let words = shortcut.line.split(separator: " ").map(String.init).filter { $0 != ">" }
    let call = try #require(CommandCall(words, among: EmbeddedCommandLine.commands(isOnBox: true)))
    #expect(call.words.sorted() == words.sorted())
    #expect(shortcut.screens.allSatisfy { KeyBook()[$0].bindings.contains { $0.action == shortcut.binding.action } })
  }

  @Test func `whatever is typed into a form reaches the verb as that value`() throws {
    var random = RandomSource(seed: 39)
    for command in commands + commands + commands {
      var call = CommandCall(command)
      for parameter in command.parameters where parameter.form == .argument || Bool.random(using: &random) {
        let text = String((0...4).compactMap { _ in "--a =\"'$é".randomElement(using: &random) })
        call.values[parameter.name] = [parameter.form == .flag ? "" : parameter.choices.first ?? text]
      }
      #expect(CommandCall.split(call.words.map(\.shellWord).joined(separator: " ")) == call.words)
      let invocation = try ArgumentParser(root: rootCommand).parse(call.words)
      #expect(
        invocation.arguments
          == command.parameters.filter { $0.form == .argument }.flatMap { call.values[$0.name] ?? [] })
      for option in command.parameters where option.form == .option {
        #expect(invocation.all(option.name) == call.values[option.name] ?? [])
      }
    }
  }

  @Test func `every output of every verb refuses a device`() {
    func calls(_ definition: CommandDefinition) -> [Invocation] {
      let bare = Invocation(path: definition.name, command: definition)
      var own = definition.options.filter { $0.completes == .newFiles }.map { option in
        var call = bare
        call.values[option.name] = ["/dev/null"]
        return call
      }
      if definition.arguments.contains(where: { $0.completes == .newFiles }) {
        own.append(
          Invocation(path: bare.path, command: definition, arguments: definition.arguments.map { _ in "/dev/null" }))
      }
      return own + definition.subcommands.flatMap(calls)
    }
    #expect(calls(rootCommand).count > 15)
    for call in calls(rootCommand) {
      let error = #expect(throws: EaselError.self) { try call.checkOutputs() }
      #expect(error?.is(.fileNotWritten) == true, "\(call.path)")
    }
  }

  @Test func `labels may be separated by commas`() throws {
    let label = try #require(commands.first { $0.name == "set cluster" }?.parameters.first { $0.name == "label" })
    #expect(label.values(in: Field("label", "Labels", .text(TextField("a=1, b=2", limit: 40)))) == ["a=1", "b=2"])
  }
}
