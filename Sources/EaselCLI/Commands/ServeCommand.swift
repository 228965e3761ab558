import EaselModel
import EaselSiteAPI

let serveCommand = CommandDefinition(
  name: "serve", summary: "Serve the site to one client on standard input and output",
  discussion:
    "You need not run it yourself: `easel --site ssh://USER@HOST` starts it over ssh, and easel.socket starts it for the members of the\n"
    + "groups easel-viewer and easel-operator. See docs/reference/roles.md.",
  options: [
    .value("user", "NAME", "With --role: the name for the audit log, as in a forced command of authorized_keys"),
    .value("role", "ROLE", "Give the client only this role", choices: UserRole.allCases.map(\.rawValue)),
  ]
) { invocation in
  if invocation.has("site") { throw invocation.usage("easel serve takes no --site") }
  guard invocation.has("user") == invocation.has("role") else {
    throw invocation.usage("--user and --role need each other")
  }
  let name = invocation.value("user") ?? ""
  let user = invocation.value("role").flatMap(UserRole.init).map { role -> UserLookup in
    { SiteUser(.current(named: name), role: role) }
  }
  try invocation.site.backend?.serve(state: invocation.site.state, as: user)
}
