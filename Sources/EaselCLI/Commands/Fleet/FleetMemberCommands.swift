import EaselFleet
import EaselModel
import EaselSiteAPI

private let labelOption = OptionDefinition.value(
  "label", "KEY=VALUE", "A label, which selects the site's groups; KEY= removes one", repeats: true)
private let sshOption = OptionDefinition.value(
  "ssh", "URL", "Where the console reaches the site live: ssh://USER@HOST, or none")
private let clusterArgument = ArgumentDefinition(name: "CLUSTER", help: "The cluster's name")

private func sshAddress(_ invocation: Invocation) throws -> String? {
  guard let url = invocation.value("ssh"), url != "none" else { return nil }
  _ = try Transport.sshArguments(url)
  return url
}

let fleetAcceptCommand = CommandDefinition(
  name: "accept", summary: "Accept a site that has joined",
  discussion: "The definitions of its clusters are taken into the repository from its report.",
  arguments: [ArgumentDefinition(name: "SITE", help: fleetSiteArgument.help, required: false)],
  options: [
    .value("fingerprint", "SHA256:...", "What easel fleet status shows at the site"), labelOption,
    sshOption,
    .value("file", "FILE", "Many sites, a line each: NAME FINGERPRINT KEY=VALUE ...", completes: .files),
  ]
) { invocation in
  let (labels, ssh) = (try pairs(invocation, "label"), try sshAddress(invocation))
  var sites: [FleetSession.Acceptance] = []
  if let name = invocation.argument(0), let fingerprint = invocation.value("fingerprint"), !invocation.has("file") {
    sites = [.init(name: name, fingerprint: fingerprint.trimmed, labels: labels)]
  } else if let file = invocation.value("file"), invocation.arguments.isEmpty, ssh == nil {
    for (number, line) in try readText(file).split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .enumerated()
    {
      let words = line.prefix { $0 != "#" }.split { $0.isWhitespace || ",;\"".contains($0) }.map(String.init)
      let own = words.dropFirst(2).map { $0.split(separator: "=").map(String.init) }
      if words.isEmpty { continue }
      guard words.count > 1, words[1].hasPrefix("SHA256:"), own.allSatisfy({ $0.count == 2 }) else {
        throw EaselError(
          .usage, .invalidArgument, "the line is not NAME SHA256:... KEY=VALUE ...", file: file, line: number + 1)
      }
      sites.append(
        .init(name: words[0], fingerprint: words[1], labels: labels.merging(own.map { ($0[0], $0[1]) }) { $1 }))
    }
  }
  guard !sites.isEmpty else {
    throw invocation.usage("\(invocation.path) needs SITE with --fingerprint, or a --file with sites")
  }
  try invocation.atHeadquarters { session in
    try session.accept(sites, ssh: ssh)
    Terminal.out("accepted \(invocation.argument(0) ?? siteCount(sites.count))")
  }
}

let fleetSetCommand = CommandDefinition(
  name: "set", summary: "Change a site's labels, or its address for the live console", arguments: [fleetSiteArgument],
  options: [labelOption, sshOption]
) { invocation in
  let (name, labels, ssh) = (invocation.arguments[0], try pairs(invocation, "label"), try sshAddress(invocation))
  guard !labels.isEmpty || invocation.has("ssh") else { throw invocation.usage("give --label or --ssh") }
  try invocation.atHeadquarters { session in
    try session.changeMembers([name], "Change \(name)") { order in
      order.member.labels = (order.member.labels ?? [:]).merging(labels) { $1 }.filter { !$1.isEmpty }
      if invocation.has("ssh") { order.member.ssh = ssh }
      return [:]
    }
    Terminal.out("changed \(name)")
  }
}

let fleetSealCommand = CommandDefinition(
  name: "seal", summary: "Encrypt masked values and logins of a cluster to the keys of sites",
  arguments: [clusterArgument, ArgumentDefinition(name: "SITE", help: "The sites", required: false, repeats: true)],
  options: [
    selectorOption("Also the sites with these labels"),
    .value("set-file", "NAME=FILE", "The value of a masked variable; - asks for it", repeats: true, completes: .files),
    registryLoginOption, proxyLoginOption,
  ]
) { invocation in
  var values: [String: Secret] = [:]
  for (name, file) in try pairs(invocation, "set-file") { values[name] = Secret(try GivenValues.value(name, file)) }
  for (host, login) in try RegistryLoginFiles(invocation).byHost {
    values[host + Cluster.Settings.Registry.loginSuffix] = login
  }
  guard !values.isEmpty else { throw invocation.usage("give --set-file, --registry-login or --proxy-login") }
  let (cluster, selector) = (invocation.arguments[0], try invocation.selector)
  try invocation.atHeadquarters { session in
    let sites = Set(
      invocation.arguments.dropFirst()
        + session.view.sites.filter { $0.key != nil && selector?.matches($0.labels) == true }.map(\.name))
    guard !sites.isEmpty else { throw invocation.usage("no site is named or selected") }
    let what = "\(abridged(values.keys.sorted())) of \(cluster) for \(abridged(sites.sorted()))"
    try session.changeMembers(sites.sorted(), "Seal \(what)") { order in
      try order.member.seal(values, for: cluster)
      return [:]
    }
    Terminal.out("sealed \(what)")
  }
}

let fleetDeleteCommand = CommandDefinition(
  name: "delete-cluster", summary: "Order a site to delete a cluster with all its data",
  arguments: [fleetSiteArgument, clusterArgument], options: [yesOption]
) { invocation in
  let (name, cluster) = (invocation.arguments[0], invocation.arguments[1])
  try invocation.atHeadquarters { session in
    guard
      let uid = session.fleet.report(of: try session.view.site(name))?.clusters.first(where: { $0.name == cluster })?
        .uid
    else {
      throw EaselError(
        .notFound, .unknownCluster, "\(name) has reported no cluster \"\(cluster)\"",
        advice: "see: \(easel: "fleet status \(name)")")
    }
    Terminal.out("The cluster \(cluster) of \(name) will be deleted with all its workloads and data.")
    try invocation.confirmFleetChange("", typing: [name])
    try session.changeMembers([name], "Delete the cluster \(cluster) of \(name)") { order in
      order.member.deleteClusters = (order.member.deleteClusters ?? [:]).merging([cluster: uid.oneLine(64)]) { $1 }
      return [:]
    }
  }
}

let fleetRemoveCommand = CommandDefinition(
  name: "remove", summary: "Remove a site from the fleet; its clusters stay", arguments: [fleetSiteArgument],
  options: [yesOption]
) { invocation in
  try invocation.atHeadquarters { session in
    let name = try session.view.site(invocation.arguments[0]).name
    try invocation.confirmFleetChange("Remove \(name) and its folder from the fleet?")
    try session.remove(name)
    Terminal.out("removed \(name); end its access to the git host too")
  }
}
