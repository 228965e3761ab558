import EaselAppliance
import EaselConsole
import EaselFiles
import EaselModel
import EaselTerminal
import Synchronization

/// Offers the verbs of the command line to the console, and runs them in its process. A new verb or option needs nothing else.
struct EmbeddedCommandLine: CommandLineRunner {
  /// The verbs that the console does not offer, with the reason.
  static let omittedVerbs = [
    "engine": "it runs in the foreground; the console starts an engine when one is needed",
    "serve": "ssh and systemd start it",
    "completion": "it is for shells",
    "help": "each form shows the help of its verb",
  ]
  /// The same for options.
  static let omittedOptions = [
    "yes": "the console asks", "wait": "the console follows the operation", "timeout": "it belongs to --wait",
    "dry-run": "the console shows the plan first", "follow": "the console's own pages follow logs and events",
    "passphrase-file": "the console asks for the passphrase",
    "sudo-password-stdin": "the console asks for the password",
    "no-wait": "the Invite page waits for the host", "credential": "it is for kubectl",
  ]
  /// These run programs that the user names, which would open a shell on a box.
  private static let omittedOnBox: Set = ["appliance", "image", "move", "fleet init"]
  private static let optionOmittedOnBox = "ssh-config"

  private static let allCommands = commands(isOnBox: false)
  private static let boxCommands = commands(isOnBox: true)

  let site: SiteSession
  var isOnBox = false

  var commands: [Command] {
    (isOnBox ? Self.boxCommands : Self.allCommands).filter { site.fleet == nil || $0.path[0] == fleetCommand.name }
  }

  static func commands(isOnBox: Bool) -> [Command] {
    func walk(_ definition: CommandDefinition, _ path: [String]) -> [Command] {
      if definition.hidden || isOnBox && Self.omittedOnBox.contains(path.joined(separator: " ")) { return [] }
      let isOffered = definition.run != nil && !path.isEmpty && Self.omittedVerbs[path.joined(separator: " ")] == nil
      return (isOffered ? [command(definition, path, isOnBox: isOnBox)] : [])
        + definition.subcommands.flatMap { walk($0, path + [$0.name]) }
    }
    return walk(rootCommand, [])
  }

  private static func command(_ definition: CommandDefinition, _ path: [String], isOnBox: Bool) -> Command {
    var offered = definition
    offered.options.removeAll { omittedOptions[$0.name] != nil || isOnBox && $0.name == optionOmittedOnBox }
    return Command(offered, path: path)
  }

  func wait(for session: CommandSession) {
    for _ in 0..<500 where !session.needsUser && !session.isCancelled { pause(milliseconds: 10) }
  }

  func run(_ words: [String], in session: CommandSession) {
    // Commands share the process's streams.
    guard
      Terminal.session.withLock({ current in
        defer { current = current ?? session }
        return current == nil
      })
    else {
      return session.end(.failed(EaselError(.conflict, .conflict, "another command of this console has not ended yet")))
    }
    let end: CommandSession.End
    do {
      var invocation = try ArgumentParser(root: rootCommand).parse(words)
      invocation.site = site
      try session.replaced.map(requireUnchanged)
      let (read, written) = (
        invocation.paths(.files), invocation.paths(.newFiles) + (session.outputPath.map { [$0] } ?? [])
      )
      if isOnBox,
        let path = (read + written).first(where: {
          !$0.hasPrefix("/run/media/") || $0.split(separator: "/").contains("..")
        })
      {
        // The console runs as root there, whatever the user's role.
        throw EaselError(
          .refused, .fileUnreadable, "\(path) is on no stick", advice: "on a box, commands use only files on sticks")
      }
      let note = try Sticks.using(read + written, writes: !written.isEmpty) {
        try invocation.run()
        guard let path = session.outputPath else { return }
        try OperatorFile.write(session.output, to: path, mode: 0o600)
        Terminal.err("written to \(path)")
      }.note
      end = .finished(note: note)
    } catch let proposal as Proposal {
      end = .proposed(proposal)
    } catch let outdated as Outdated {
      end = .outdated(current: outdated.current)
    } catch is Ending {
      end = .foundProblems
    } catch {
      end = .failed(EaselError(wrapping: error))
    }
    Terminal.session.withLock { $0 = nil }
    session.end(end)
  }
}
