import Glibc
import EaselAppliance
import EaselConsole
import EaselModel
import EaselProcess
import EaselSiteAPI
import EaselTerminal
import Synchronization

private let userOption = OptionDefinition.value("user", "NAME", "A user of the box (default: its first administrator)")

/// What the units of an appliance image start.
let boxCommand = CommandDefinition(
  name: "box", summary: "The programs of a box",
  subcommands: [
    CommandDefinition(
      name: "console", summary: "Show the box's console on this terminal",
      options: [.flag("logged-in", "Ask for no password: SSH has checked a key"), userOption]
    ) { invocation in
      let name = invocation.value("user") ?? BoxUser.first.name
      // `easel --site ssh://root@BOX` asks for this.
      if invocation.has("logged-in"), ProcessEnvironment.current()["SSH_ORIGINAL_COMMAND"] == "easel serve" {
        return try serve(invocation)
      }
      var options = TerminalOptions(environment: ProcessEnvironment.current())
      (options.canSuspend, options.mouse) = (false, false)
      let status = try Console.run(
        box: try boxService(invocation),
        siteConsole: [ThisMachine.program(), "--state", LocalBoxService.sitePath, "box", "site", "--user"],
        remoteUser: invocation.has("logged-in") ? name : nil, options: options, blocking: { onOwnThread($0) })
      if status != 0 { throw Ending(status: status) }
    },
    CommandDefinition(
      name: "site", summary: "Open the site's console, without a way to a shell", options: [userOption], run: openSite),
    CommandDefinition(name: "serve", summary: "Serve the site to a user of the box", options: [userOption], run: serve),
    CommandDefinition(name: "install", summary: "Install as box.yaml on the stick says") {
      try boxService($0).installUnattended()
    },
    CommandDefinition(name: "setup", summary: "Apply box.yaml at the first boot") {
      try boxService($0).applyAnswers()
    },
  ], hidden: true)

private func boxService(_ invocation: Invocation) throws -> LocalBoxService {
  let backend = invocation.site.backend
  let sessions = Mutex<[String: SiteSession]>([:])
  return try LocalBoxService { name in
    try sessions.withLock { sessions in
      // A restore replaces the database.
      var file = stat()
      let key = "\(name) \(stat(LocalBoxService.sitePath + "/state.db", &file) == 0 ? file.st_ino : 0)"
      let session =
        sessions[key]
        ?? SiteSession(backend, state: LocalBoxService.sitePath) {
          SiteUser(.current(named: name), role: .administrator)
        }
      sessions[key] = session
      return try session.connect().client
    }
  }
}

private func boxUser(_ invocation: Invocation) throws -> UserLookup {
  let (users, name) = (try boxService(invocation).users, invocation.value("user") ?? BoxUser.first.name)
  return { SiteUser(.current(named: name), role: try users.user(named: name).role) }
}

private func serve(_ invocation: Invocation) throws {
  try invocation.site.backend?.serve(state: LocalBoxService.sitePath, as: boxUser(invocation))
}

private func openSite(_ given: Invocation) throws {
  var invocation = given
  let lookup = try boxUser(invocation)
  let user = try lookup()
  if user.role == .administrator {
    invocation.site = SiteSession(given.site.backend, state: given.site.state, as: lookup)
  } else {
    // The console reads and saves files, so it must not stay root.
    let server = Transport(name: ThisMachine.hostName()) { _ in
      [ThisMachine.program(), "box", "serve", "--user", user.name]
    }
    invocation.site = try SiteSession(through: server, options: SessionOptions(isConsole: true))
    try LocalBoxService.dropPrivileges(for: user.name)
  }
  try openConsole(invocation, isOnBox: true)
}
