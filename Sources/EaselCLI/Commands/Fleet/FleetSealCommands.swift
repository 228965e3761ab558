import EaselFleet
import EaselModel

private let laterSites =
  "With --selector or --all, this clone also gives it to sites that join or get those labels later."

let fleetSealCommand = CommandDefinition(
  name: "seal", summary: "Encrypt masked values and logins of a cluster to the keys of sites", discussion: laterSites,
  arguments: [fleetClusterArgument, fleetSitesArgument],
  options: siteChoiceOptions + [
    .value(
      "set-file", "NAME=FILE", "The value of a masked variable; - asks for it", repeats: true, completes: .files,
      field: FormField(
        "Values from files", example: "password=/root/password.txt",
        help: "A name, an equals sign and the file with the value; - as the file asks for the value")),
    registryLoginOption, proxyLoginOption,
    .value(
      "remove", "NAME", "Remove a sealed value from the orders; a cluster that has it keeps it", repeats: true,
      field: FormField("Values to remove", example: "password")),
  ] + waveOptions + [yesOption]
) { invocation in
  var values: [String: Secret?] = [:]
  for name in invocation.all("remove") { values[name] = .some(nil) }
  let variables = try pairs(invocation, "set-file")
  for (name, file) in variables {
    let value = try GivenValues.value(name, file)
    guard !value.isEmpty else { throw invocation.usage("the value for \(name) is empty") }
    values[name] = Secret(value)
  }
  for (host, login) in try RegistryLoginFiles(invocation).byHost {
    values[host + Cluster.Settings.Registry.loginSuffix] = login
  }
  guard !values.isEmpty else { throw invocation.usage("give --set-file, --registry-login, --proxy-login or --remove") }
  let cluster = invocation.arguments[0]
  if let problem = Syntax.labelProblem(cluster) {
    throw invocation.usage("\"\(cluster)\" cannot name a cluster: \(problem)")
  }
  try invocation.orderInWaves { session in
    let sites = try invocation.sitesToSealFor(in: session).map(\.name)
    try session.requireNoTypo(in: Array(variables.keys), of: cluster, at: sites)
    return try session.seal(values, of: cluster, for: sites, and: invocation.audience)
  }
}

let fleetSealURLCommand = CommandDefinition(
  name: "seal-url", summary: "Give sites receivers or a new address of the repository, encrypted to their keys",
  discussion:
    "The file has the receivers, one per line, or the repository's address with its token. A site changes to that address\n"
    + "only when it can fetch and report there. " + laterSites,
  arguments: [
    ArgumentDefinition(
      name: "KIND", help: "notify, heartbeat or repository",
      completes: .choices(Member.SiteValue.allCases.map(\.rawValue)),
      field: FormField(
        "Address of",
        names: [
          "notify": "The receivers of alerts", "heartbeat": "The receivers of heartbeats",
          "repository": "The repository",
        ])),
    fleetSitesArgument,
  ],
  options: siteChoiceOptions + [
    .value(
      "file", "FILE", "The file with the addresses; - asks for one", completes: .files,
      field: FormField("File with the addresses", example: "receivers.txt")),
    .flag(
      "remove", "Remove it from the orders; receivers return to the site's own, and the repository stays",
      field: FormField("Remove it instead")),
  ] + waveOptions + [yesOption]
) { invocation in
  guard let kind = Member.SiteValue(rawValue: invocation.arguments[0]) else {
    throw invocation.usage("KIND is notify, heartbeat or repository")
  }
  guard invocation.has("file") != invocation.has("remove") else { throw invocation.usage("give --file or --remove") }
  let value = try invocation.value("file").map { try addresses(of: kind, in: GivenValues.value("URL", $0)) }
  try invocation.orderInWaves { session in
    var sites = try invocation.sitesToSealFor(in: session)
    for site in sites where value != nil && site.report != nil {
      _ = try session.currentReport(of: site, for: "sealed addresses")
    }
    if kind == .repository { sites.removeAll { $0.report?.byStick == true && !invocation.arguments.contains($0.name) } }
    return try session.seal(
      [kind.rawValue: value], of: Member.siteValues, for: sites.map(\.name), and: invocation.audience)
  }
}

private func addresses(of kind: Member.SiteValue, in text: String) throws -> Secret {
  let lines = text.split(whereSeparator: \.isNewline).map { String($0).trimmed }.filter {
    !$0.isEmpty && !$0.hasPrefix("#")
  }
  guard !lines.isEmpty, kind != .repository || lines.count == 1 else {
    throw EaselError(
      .usage, .invalidURL, kind == .repository ? "the file must have one address" : "the file has no address")
  }
  if kind == .repository { return try RemoteAddress(ofRepository: lines[0]).whole }
  for line in lines { _ = try Receiver(option: "file", line) }
  return Secret(lines.joined(separator: "\n"))
}

extension Invocation {
  /// A selector need not match a site yet.
  fileprivate func sitesToSealFor(in session: FleetSession) throws -> [FleetSite] {
    try chosenSites(arguments.dropFirst(), in: session.view, mayBeEmpty: has("all"))
  }
}
