import EaselAppliance
import EaselConsole
import EaselProcess
import EaselSiteAPI
import EaselTerminal

/// What the units of an appliance image start.
let boxCommand = CommandDefinition(
  name: "box", summary: "The programs of a box",
  subcommands: [
    CommandDefinition(
      name: "console", summary: "Show the box's console on this terminal",
      options: [.flag("logged-in", "Ask for no password: SSH has checked a key")]
    ) { invocation in
      var options = TerminalOptions(environment: ProcessEnvironment.current())
      (options.canSuspend, options.mouse) = (false, false)
      let status = try Console.run(
        box: try boxService(invocation),
        siteConsole: [ThisMachine.program(), "--state", LocalBoxService.sitePath, "box", "site"],
        isRemote: invocation.has("logged-in"), options: options, blocking: { onOwnThread($0) })
      if status != 0 { throw Ending(status: status) }
    },
    CommandDefinition(name: "site", summary: "Open the site's console, without a way to a shell") {
      try openConsole($0, isOnBox: true)
    },
    CommandDefinition(name: "install", summary: "Install as box.yaml on the stick says") {
      try boxService($0).installUnattended()
    },
    CommandDefinition(name: "setup", summary: "Apply box.yaml at the first boot") {
      try boxService($0).applyAnswers()
    },
  ], hidden: true)

private func boxService(_ invocation: Invocation) throws -> LocalBoxService {
  let site = SiteSession(invocation.site.backend, state: LocalBoxService.sitePath)
  return try LocalBoxService { try? site.connect().client.snapshot() }
}
