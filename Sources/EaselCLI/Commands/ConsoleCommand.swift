import EaselFiles
import EaselFleet
import EaselAgentProtocol
import EaselConsole
import EaselContent
import EaselProcess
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
  let fleet = try invocation.site.fleet.map { try Fleet($0) }
  let connection =
    try (fleet == nil ? nil : invocation.site.backend).map {
      SiteConnection($0.localClient(), stateDirectory: nil, hasSite: false)
    }
    ?? invocation.site.connect(SessionOptions(isConsole: true))
  let client = connection.client
  let statePath = connection.stateDirectory ?? client.remoteName ?? ""
  let preferences = PreferenceFiles(variables)
  let process = TerminalProcess(
    statePath: statePath, siteArguments: invocation.site.arguments, configFolder: preferences.folder)
  var environment = ConsoleEnvironment(
    client: client, hasSite: connection.hasSite,
    files: LocalFiles(site: client, draftFolder: draftFolder(connection, variables)),
    preferences: preferences, process: process, blocking: { onOwnThread($0) })
  // A site that cannot be opened is an error of the command, not of the screen.
  if let fleet {
    try environment.open(fleet)
  } else if connection.hasSite || invocation.has("read-only") {
    try client.send(Ping())
  }
  (environment.statePath, environment.newSiteContent) = (statePath, try contentOption(invocation))
  environment.pager = programWords(variables["PAGER"] ?? "less")
  environment.editor = programWords(variables["VISUAL"] ?? variables["EDITOR"] ?? "vi")
  let keys = KeyFile(environment: variables)
  (environment.keys, environment.keyProblems) = (keys.keys, keys.problems)
  environment.settings = preferences.settings(problems: &environment.keyProblems)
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
  environment.commandLine = EmbeddedCommandLine(site: invocation.site, isOnBox: isOnBox)
  environment.clock = { client.now() }
  environment.program = invocation.site.program
  options.log = connection.hasSite ? connection.stateDirectory.map { $0 + "/console.log" } : nil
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
      environment, input: { if let typed { typed.next() } else { readLine() } },
      output: { Terminal.writeForConsole($0 + "\n") }, prompt: { Terminal.writeForConsole(isTyped ? $0 : $0 + "\n") }
    ).run()
  }
  if status != 0 { throw Ending(status: status) }
}

/// Whether the console is to be lines instead of a screen: where there is none to draw on, or no keys come in. Lines from a pipe are
/// safe: whatever changes something is planned first and needs a line of its own, and at their end the console ends.
private func wantsLines(_ invocation: Invocation, term: String) -> Bool {
  invocation.has("plain") || !Terminal.inputIsTerminal || !Terminal.outputIsTerminal || term == "dumb"
}

/// In the state directory, or for a remote site in the user's own.
private func draftFolder(_ connection: SiteConnection, _ variables: [String: String]) -> String {
  if let state = connection.stateDirectory { return state + "/drafts" }
  let base =
    variables["XDG_STATE_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? (variables["HOME"] ?? "") + "/.local/state"
  try? makeFolder(base + "/easel-drafts")
  return base + "/easel-drafts/"
    + String((connection.client.remoteName ?? "").map { $0.isLetter || $0.isNumber ? $0 : "_" })
}

/// The program and arguments for `$EDITOR` or `$PAGER`. As in git, a value with the syntax of a shell runs through one.
func programWords(_ command: String) -> [String] {
  guard command.contains(where: "|&;<>()$`\\\"'\t\n*?[#~=%".contains) else {
    return command.split(separator: " ").map(String.init)
  }
  return ["/bin/sh", "-c", command + " \"$@\"", command]
}
