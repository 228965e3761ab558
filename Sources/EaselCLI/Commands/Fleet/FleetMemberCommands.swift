import EaselFiles
import EaselFleet
import EaselModel
import EaselSiteAPI

private let labelOption = OptionDefinition.value(
  "label", "KEY=VALUE", "A label, which selects the site's groups. Earlier labels are dropped", repeats: true,
  field: FormField("Labels", example: "region=south", source: .labels, help: "Labels select the site's groups"))
private let changedLabelOption = OptionDefinition.value(
  "label", "KEY=VALUE", "A label, which selects the site's groups; KEY= removes one", repeats: true,
  field: FormField(
    "Labels", example: "region=south", source: .labels,
    help: "Labels select the site's groups. One without a value, such as region=, is removed"))
private let sshOption = OptionDefinition.value(
  "ssh", "URL", "Where the console reaches the site live: ssh://USER@HOST, or none",
  field: FormField(
    "SSH address", example: "ssh://root@shop-17.example.com", emptyValue: "none",
    help: "Where the console reaches the site live"))
let fleetClusterArgument = ArgumentDefinition(
  name: "CLUSTER", help: "The cluster's name", field: FormField("Cluster", example: "edge"))

private func sshAddress(_ invocation: Invocation) throws -> String? {
  guard let url = invocation.value("ssh"), url != "none" else { return nil }
  _ = try Transport.sshArguments(url)
  return url
}

let fleetAcceptCommand = CommandDefinition(
  name: "accept", summary: "Accept a site that has joined",
  discussion: "The definitions of its clusters are taken into the repository from its report.",
  arguments: [
    ArgumentDefinition(
      name: "SITE", help: fleetSiteArgument.help, required: false,
      field: FormField("Site", example: "shop-17", source: .fleetSites))
  ],
  options: [
    .value(
      "fingerprint", "SHA256:...", "What easel fleet status shows at the site",
      field: FormField("Fingerprint", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")), labelOption,
    sshOption,
    .value(
      "file", "FILE", "Many sites, a line each: NAME FINGERPRINT KEY=VALUE ...", completes: .files,
      field: FormField(
        "List of sites", example: "sites.txt",
        help: "Many sites, a line each, with the name, the fingerprint and any labels")),
  ]
) { invocation in
  let (labels, ssh) = (try pairs(invocation, "label"), try sshAddress(invocation))
  var sites: [SiteList.Entry] = []
  if let name = invocation.argument(0), let fingerprint = invocation.value("fingerprint"), !invocation.has("file") {
    sites = [.init(name: name, fingerprint: fingerprint.trimmed, labels: labels)]
  } else if let file = invocation.value("file"), invocation.arguments.isEmpty, ssh == nil {
    sites = try SiteList(readText(file), file: file, needsFingerprints: true, labels: labels).entries
  }
  guard !sites.isEmpty else {
    throw invocation.usage("\(invocation.path) needs SITE with --fingerprint, or a --file with sites")
  }
  try invocation.atHeadquarters { session in
    let count = try session.accept(sites, ssh: ssh)
    Terminal.out("accepted \(invocation.argument(0) ?? siteCount(count))")
  }
}

let fleetInviteCommand = CommandDefinition(
  name: "invite", summary: "Accept new sites in advance, and write the file with which each of them joins",
  discussion:
    "Each gets its groups' files, their sealed values and the versions of the last rollouts. An invitation contains the site's\n"
    + "key: keep it secret, and delete it after its use. The file authorized_keys has the public keys, for the git host.",
  arguments: [
    ArgumentDefinition(
      name: "SITE", help: "The names of the sites", required: false, repeats: true,
      field: FormField("New sites", example: "shop-201"))
  ],
  options: [
    .value(
      "file", "FILE", "Many sites, a line each: NAME KEY=VALUE ...", completes: .files,
      field: FormField(
        "List of sites", example: "sites.txt", help: "Many sites, a line each, such as: shop-201 region=south")),
    labelOption,
    .value(
      "to", "DIR", "The folder for the invitations, outside of the clone", completes: .newFiles,
      field: FormField("Folder", example: "/media/stick/invitations", isRequired: true)),
    .value(
      "url", "URL", "The repository as the sites reach it (default: this clone's, without its login)",
      field: FormField("Repository", example: "git@git.example.com:shops.git")),
  ]
) { invocation in
  let file = invocation.value("file")
  let text = try file.map(readText) ?? invocation.arguments.map { $0 + " " }.joined(separator: "\n")
  let sites = try SiteList(text, file: file ?? "SITE", needsFingerprints: false, labels: pairs(invocation, "label"))
    .entries
  guard !sites.isEmpty, file == nil || invocation.arguments.isEmpty,
    let folder = invocation.value("to").map(OperatorFile.normalized)
  else {
    throw invocation.usage("\(invocation.path) needs --to DIR, and either the names of sites or a --file with them")
  }
  let url = try invocation.value("url").map { try RemoteAddress(ofRepository: $0).whole.text }
  try invocation.atHeadquarters { session in
    guard !(folder + "/").hasPrefix(session.fleet.git.folder + "/") else {
      throw invocation.usage("--to must be outside of the clone, so that no invitation is committed")
    }
    let count = try session.invite(
      sites, url: url ?? session.fleet.remote.map { RemoteAddress($0).description }, to: folder)
    Terminal.out("invited \(siteCount(count)); at each of them: easel fleet join --invitation \(folder)/NAME.yaml")
  }
}

let fleetSetCommand = CommandDefinition(
  name: "set", summary: "Change a site's labels, or its address for the live console", arguments: [fleetSiteArgument],
  options: [changedLabelOption, sshOption]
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

let fleetDeleteCommand = CommandDefinition(
  name: "delete-cluster", summary: "Order a site to delete a cluster with all its data",
  arguments: [fleetSiteArgument, fleetClusterArgument], options: [yesOption]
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
    try invocation.confirmChange("", typing: [name])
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
    try invocation.confirmChange("Remove \(name) and its folder from the fleet?")
    try session.remove(name)
    Terminal.out("removed \(name); end its access to the git host too")
  }
}
