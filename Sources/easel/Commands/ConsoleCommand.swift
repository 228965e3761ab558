import EaselAgentProtocol
import EaselConsole
import EaselSite
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselTerminal
import FoundationEssentials

/// Opens the console on the site, or on the start page when there is none; in lines where there is no screen.
///
/// - Parameter isOnBox: allows nothing that leads to a shell.
func openConsole(_ invocation: Invocation, isOnBox: Bool = false) throws {
  if invocation.has("version") { return Terminal.out("easel \(Build.current)") }
  if invocation.has("print-keys") { return Terminal.write(Console.keyFile, to: 1) }
  let variables = ProcessInfo.processInfo.environment
  var options = TerminalOptions(environment: variables)
  options.noColour = invocation.has("no-color")
  options.terminfoDirectories = ThisMachine.shared("terminfo")
  Language.open(ThisMachine.shared("locale"))
  let inLines = wantsLines(invocation, term: options.term)
  let directory = SiteOpening.directory(invocation)
  if invocation.has("read-only") { try directory.requireSite() }
  let service = LocalSiteService(directory, contentFolder: try contentFolder(invocation), wait: waitSilently)
  let preferences = PreferenceFiles(variables)
  let process = TerminalProcess(directory: directory, configFolder: preferences.folder)
  var environment = try consoleEnvironment(service, preferences, process, variables)
  // In lines nobody is put into an editor that was not chosen: vi takes the whole screen and says nothing.
  if inLines, (variables["VISUAL"] ?? variables["EDITOR"]) == nil { environment.editor = [] }
  if invocation.has("read-only") { environment.isReadOnly = true }
  environment.mouse = !options.isRemote
  if isOnBox {
    (environment.pager, environment.editor) = (
      ["env", "LESSSECURE=1", "less"], ["nano", "--restricted", "--ignorercfiles"]
    )
    (environment.endsWhenIdle, environment.mouse, options.canSuspend) = (true, false, false)
  }
  if invocation.has("state") { environment.program = SiteOpening.program(directory) }
  options.log = directory.holdsSite ? directory.path + "/console.log" : nil
  if let name = invocation.value("theme") {
    do { options.theme = try preferences.theme(named: name) } catch { throw invocation.usage("--theme: \(error)") }
    environment.settings.theme = name
  } else if let name = environment.settings.theme {
    do { options.theme = try preferences.theme(named: name) } catch {
      environment.keyProblems.append("settings: theme \(name): \(error)")
      environment.settings.theme = nil
    }
  }
  options.onOpen = { process.report.note($0) }
  if !inLines {
    do {
      let status = try Console.run(environment, options: options)
      if status != 0 { throw Ending(status: status) }
      return
    } catch let error as TerminalError {
      Terminal.err("\(error)\nFalling back to linear mode.")
    }
  }
  let isTyped = process.isInteractive
  let typed = isTyped ? TypedLines() : nil
  let status = try blocking { [environment] in
    await PlainConsole(
      environment, input: { if let typed { typed.next() } else { readLine() } }, output: { Terminal.out($0) },
      prompt: { Terminal.write(isTyped ? $0 : $0 + "\n", to: 1) }
    ).run()
  }
  if status != 0 { throw Ending(status: status) }
}

/// Whether the console is to be lines instead of a screen: where there is none to draw on, or no keys come in. Lines from a pipe are
/// safe: whatever changes something is planned first and needs a line of its own, and at their end the console ends.
private func wantsLines(_ invocation: Invocation, term: String) -> Bool {
  invocation.has("plain") || !Terminal.inputIsTerminal || !Terminal.outputIsTerminal || term == "dumb"
}

private func consoleEnvironment(
  _ service: LocalSiteService, _ preferences: PreferenceFiles, _ process: TerminalProcess, _ variables: [String: String]
) throws -> ConsoleEnvironment {
  let opened = try service.open()
  var environment = ConsoleEnvironment(
    site: opened?.site, actor: .current(), services: .local(service), preferences: preferences, process: process,
    blocking: { onOwnThread($0) })
  if let error = opened?.writeError {
    environment.isReadOnly = true
    environment.copyReason = error.is(.diskFull) ? .diskIsFull : .fileSystemIsReadOnly
  }
  environment.statePath = process.directory.path
  environment.pager = words(variables["PAGER"] ?? "less")
  environment.editor = words(variables["VISUAL"] ?? variables["EDITOR"] ?? "vi")
  let keys = KeyFile(environment: variables)
  (environment.keys, environment.keyProblems) = (keys.keys, keys.problems)
  environment.settings = preferences.settings(problems: &environment.keyProblems)
  return environment
}

private func words(_ command: String) -> [String] { command.split(separator: " ").map(String.init) }
