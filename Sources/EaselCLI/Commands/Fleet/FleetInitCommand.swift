import EaselFiles
import EaselFleet
import EaselModel
import EaselSiteAPI

let fleetInitCommand = CommandDefinition(
  name: "init", summary: "Create the repository of a fleet, with you as its first signer",
  arguments: [
    ArgumentDefinition(
      name: "DIR", help: "A new folder; it names the fleet", completes: .newFiles,
      field: FormField("Folder", example: "shops"))
  ],
  options: [
    .value(
      "remote", "URL", "An empty repository at a git host; without one, sites join the folder itself, or by stick",
      field: FormField("Repository", example: "git@git.example.com:shops.git")),
    .value(
      "key", "FILE", "Your SSH key (default: git's user.signingkey, one in ~/.ssh, or a new one)", completes: .files,
      field: FormField("Signing key", example: "/home/alice/.ssh/id_ed25519")),
    .value(
      "signer", "NAME", "Your name in the sites' audit logs (default: your user)",
      field: FormField("Your name", example: "alice")),
    .value(
      "simulated", "N", "With N simulated sites, 1 to 100000",
      field: FormField(
        "Simulated sites", example: "200", help: "For a simulated fleet: how many sites it has, 1 to 100000")),
  ]
) { invocation in
  try Terminal.requireWritable()
  let path = OperatorFile.normalized(invocation.arguments[0])
  let name = String(path.split(separator: "/").last { $0 != "." } ?? "fleet")
  let signer = invocation.value("signer") ?? String(Actor.current().name.prefix { $0 != " " })
  let program = "easel --fleet \(invocation.arguments[0].shellWord)"
  if let count = try invocation.integer("simulated", in: 1...100_000) {
    if invocation.has("remote") || invocation.has("key") {
      throw invocation.usage("a simulated fleet has a git host and a key of its own")
    }
    _ = try SimulatedFleet.create(path, name: name, count: count, signer: signer)
    return Terminal.out("created the simulated fleet \(name) with \(siteCount(count)); open it with: \(program)")
  }
  let fleet = try Fleet(
    creating: path, FleetSettings(name: name), signer: signer, key: invocation.value("key").map(OperatorFile.absolute),
    remote: invocation.value("remote").map { try RemoteAddress(ofRepository: $0).whole.text },
    isInteractive: Terminal.embedded == nil && Terminal.canAsk)
  var created = invocation
  created.site = SiteSession(invocation.site.backend, fleet: path)
  try created.atHeadquarters { session in
    let (key, url) = (
      try fleet.git.run("config", "user.signingkey"), fleet.remote.map { RemoteAddress($0).description.shellWord }
    )
    Terminal.out(
      """
      created the fleet \(name), with the id \(session.view.id)
      \(signer) signs with \(key); add a second signer to allowed_signers in case that key is lost
      at each site: easel fleet join \(url ?? "URL") --name NAME --id \(session.view.id)
      """)
    if url == nil {
      Terminal.out("for a git host, first run git remote add origin URL in the folder, then: \(program) fleet sync")
    }
  }
}
