import EaselModel
import EaselSiteAPI

let siteCommand = CommandDefinition(
  name: "site", summary: "Create, load, show, back up or restore a site",
  subcommands: [
    CommandDefinition(
      name: "init", summary: "Create a site in the state directory",
      discussion:
        "On a simulated site all of Easel works, on hosts that exist only in memory; every screen says that it is simulated.",
      options: [
        .value(
          "simulated", "N", "With N simulated hosts, 1 to 10000",
          field: FormField(
            "Simulated hosts", example: "8", help: "For a simulated site: how many hosts it has, 1 to 10000")),
        .flag(
          "appliance", "The simulated hosts are boxes with the image demo-os@1; the site also has demo-os@2",
          field: FormField("The hosts are boxes")),
        .flag(
          "sample", "Also a running cluster named sample, with workloads, load and a backup",
          field: FormField("With a sample cluster")),
        .value("name", "NAME", "The site's name (default: site)", field: FormField("Name", example: "plant-7")),
        .value(
          "content", "DIR", "The folder with content.json", completes: .files,
          field: FormField("Content folder", example: "/srv/content")),
        .value("seed", "SEED", "Seed of the simulated world", field: FormField("Seed", example: "42")),
        .value(
          "fault-rate", "RATE", "Chance of a fault per simulated task, 0 to 1 (default 0)",
          field: FormField("Chance of a fault", example: "0.1")),
      ], formats: OutputFormat.structures, run: initialiseSite),
    CommandDefinition(
      name: "load", summary: "Create a simulated site with running clusters",
      options: [
        .flag("simulated", "Required: only simulated sites can be loaded", field: FormField("Simulated")),
        .value("clusters", "N", "How many clusters (default 10)", field: FormField("Clusters", example: "100")),
        .value(
          "machines", "N", "Machines in each: three control planes from five machines on, else one (default 10)",
          field: FormField("Machines in each", example: "5")),
        .value(
          "version", "VERSION", "Their Kubernetes version (default v1.31.4)", completes: .versions,
          field: FormField("Kubernetes", example: "v1.35.6")),
        .value("name", "NAME", "The site's name (default: site)", field: FormField("Name", example: "plant-7")),
      ], run: loadSite),
    siteSetCommand,
    CommandDefinition(name: "show", summary: "Show the site", formats: OutputFormat.all) { invocation in
      let snapshot = try invocation.site.snapshot(toShow: .site)
      let format = invocation.format
      try printObjects([snapshot.site], type: .site, single: true, in: snapshot, format: format)
      if format == .table || format == .wide { warnOfBuild(try invocation.site.send(GetEngine()), invocation.site) }
    },
    backupCommand, restoreCommand,
  ])

private func initialiseSite(_ invocation: Invocation) throws {
  let count = try invocation.integer("simulated", in: 1...10_000)
  for option in ["seed", "fault-rate", "appliance", "sample"] where count == nil && invocation.has(option) {
    throw invocation.usage("--\(option) needs --simulated N")
  }
  var simulation = count.map { _ in Site.Simulation() }
  if invocation.has("appliance") { simulation?.appliance = true }
  if let seed = invocation.value("seed") {
    guard let number = UInt64(seed) else { throw invocation.usage("--seed takes a whole number, not \"\(seed)\"") }
    simulation?.seed = number
  }
  if let text = invocation.value("fault-rate") {
    guard let rate = Double(text), (0...1).contains(rate) else {
      throw invocation.usage("--fault-rate takes a number from 0 to 1, not \"\(text)\"")
    }
    simulation?.faultRate = rate
  }
  var request = CreateSite(
    name: invocation.value("name") ?? "site", simulation: simulation, simulatedHosts: count ?? 0,
    content: try contentOption(invocation))
  request.withSample = invocation.has("sample") ? true : nil
  let (path, snapshot) = (try invocation.site.send(request), try invocation.snapshot)
  if invocation.format.isStructured { return try printObject(snapshot.site, format: invocation.format) }
  Terminal.out(
    count.map { "created the simulated site".naming(snapshot.site.name) + " with \($0) hosts in \(path)" }
      ?? "created the site".naming(snapshot.site.name) + " in \(path); add hosts with: easel host add NAME")
}

private func loadSite(_ invocation: Invocation) throws {
  guard invocation.has("simulated") else { throw invocation.usage("easel site load needs --simulated") }
  let clusters = try invocation.integer("clusters", in: 1...10_000) ?? 10
  let machines = try invocation.integer("machines", in: 1...200) ?? 10
  let text = invocation.value("version") ?? "v1.31.4"
  guard let version = KubernetesVersion(text) else {
    throw invocation.usage("--version takes a Kubernetes version such as v1.31.4, not \"\(text)\"")
  }
  Terminal.out(
    try invocation.site.send(
      LoadSite(name: invocation.value("name") ?? "site", clusters: clusters, machines: machines, version: version)))
}
