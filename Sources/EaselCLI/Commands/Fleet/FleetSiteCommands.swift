import EaselAppliance
import EaselFiles
import EaselFleet
import EaselModel
import EaselSiteAPI
import EaselYAML

private let modes = Membership.Mode.allCases.map(\.rawValue)
private let modeNames = ["follow": "Are applied", "approve": "Wait for an approval here", "hold": "Are not applied"]
private let modeHelp =
  "Whether the site applies orders (follow), asks for approval first (approve), or applies none (hold)"

let fleetJoinCommand = CommandDefinition(
  name: "join", summary: "Let this site follow a fleet",
  discussion:
    "It prints the fingerprint with which headquarters accepts the site. Join again to change the address; the key stays.",
  arguments: [
    ArgumentDefinition(
      name: "URL", help: "The git repository; leave it out with --stick", required: false,
      field: FormField(
        "Repository", example: "git@git.example.com:shops.git",
        help:
          "The fleet's git repository. Leave it empty if you have an invitation, or if only a stick reaches this site"))
  ],
  options: [
    .value(
      "name", "NAME", "The site's name in the fleet (default: its own)",
      field: FormField("Name of this site", example: "shop-17")), stickOption,
    .value(
      "id", "ID", "The fleet's id; without it, the site trusts the fleet that it finds first",
      field: FormField("Fleet's id", example: "3f9c2a7be41d05c86e12")),
    .value(
      "invitation", "FILE", "The site's file from easel fleet invite", completes: .files,
      field: FormField("Invitation", example: "/media/stick/shop-17.yaml")),
    .value(
      "mode", "MODE", modeHelp, choices: modes,
      field: FormField("Orders", empty: "As before, or as invited", names: modeNames)),
  ], formats: OutputFormat.structures
) { invocation in
  var request = try invocation.value("invitation").map(invitation) ?? JoinFleet(name: nil, url: nil)
  let stick = invocation.value("stick").map(OperatorFile.normalized)
  if stick != nil { request.url = nil }
  if let url = invocation.argument(0) { request.url = SentSecret(try RemoteAddress(ofRepository: url).whole) }
  guard request.key == nil || !invocation.has("name") && !invocation.has("id") else {
    throw invocation.usage("an invitation has the site's name and the fleet's id")
  }
  request.name = request.name ?? invocation.value("name")
  request.fleetID = request.fleetID ?? invocation.value("id")
  request.mode = invocation.value("mode").flatMap(Membership.Mode.init) ?? request.mode
  guard request.url != nil || stick != nil else {
    throw invocation.usage("\(invocation.path) needs the URL of the repository, or --stick DIR")
  }
  if let problem = Membership.problem(name: request.name, fleetID: request.fleetID) {
    throw EaselError(.usage, .invalidName, problem)
  }
  _ = try stick.map { try FleetStick(findingIn: $0, fleet: request.fleetID) }
  try invocation.createSiteIfMissing(named: request.name)
  try invocation.site.send(request)
  let snapshot = try invocation.snapshot
  if snapshot.site.spec.simulation == nil, snapshot.site.status.needsEngine == true || !snapshot.engineRuns {
    Terminal.err("note: \(Site.Spec.engineAdvice)")
  }
  try invocation.show(invocation.site.send(SyncFleet(stick: stick)))
}

private func invitation(_ file: String) throws -> JoinFleet {
  let entry = try YAMLReader.value(FleetEntry.self, bytes: readFile(file), file: file)
  guard let entry, entry.problem == nil, entry.request.key != nil else {
    throw EaselError(.usage, .invalidKey, entry?.problem ?? "it is no invitation to a fleet", file: file)
  }
  return entry.request
}

let fleetApproveCommand = CommandDefinition(
  name: "approve", summary: "Approve the order that waits at this site", options: [yesOption]
) { invocation in
  let order = try invocation.snapshot.requireMembership().status.order
  guard order.state == .needsApproval, let digest = order.digest else {
    throw EaselError(.refused, .notApplicable, "no order waits for approval", advice: "see: \(easel: "fleet status")")
  }
  ([order.message] + order.differences).forEach(Terminal.out)
  try invocation.confirmChange("Apply it?")
  try invocation.show(invocation.site.send(ApproveOrder(digest: digest)), fails: false)
}

let fleetModeCommand = CommandDefinition(
  name: "mode", summary: "Choose what this site does with orders",
  arguments: [
    ArgumentDefinition(
      name: "MODE", help: modeHelp, completes: .choices(modes), field: FormField("Orders", names: modeNames))
  ]
) { invocation in
  guard let mode = Membership.Mode(rawValue: invocation.arguments[0]) else {
    throw invocation.usage("the mode is one of: \(modes.joined(separator: ", "))")
  }
  Terminal.out(try invocation.site.send(SetFleetMode(mode)))
}

let fleetLeaveCommand = CommandDefinition(
  name: "leave", summary: "Take this site out of its fleet; its clusters stay", options: [yesOption]
) { invocation in
  try invocation.confirmChange("Leave the fleet, and delete the site's key for it?")
  Terminal.out(try invocation.site.send(LeaveFleet()))
}

extension Invocation {
  /// - Parameter fails: ends with the status 1 if the last sync had a problem.
  func show(_ membership: Membership, fails: Bool = true) throws {
    let status = membership.status
    let fingerprint = Member.fingerprint(of: membership.spec.publicKey)
    let next: Advice? =
      switch status.order.state {
      case .notAccepted where status.problem != nil:
        "remove the cause, or let the git host accept the SSH key; then: \(easel: "fleet sync")"
      case .notAccepted:
        "compare the fleet's id; then, at headquarters: easel fleet accept \(membership.name) --fingerprint \(fingerprint)"
      case .needsApproval: "\(easel: "fleet approve")"
      case .diverged: "\(easel: "fleet resolve --keep site"), or the same with --keep fleet"
      case .applying where has("stick"): "sync again when it has ended, so that the stick takes the result along"
      default: nil
      }
    if format.isStructured {
      try printObject(membership, format: format)
    } else {
      Terminal.print(ReportPage(membership, now: .wallClock()))
      if let next { Terminal.out("\nNext: \(site.text(next))") }
    }
    if fails, status.problem != nil { throw Ending(status: 1) }
  }
}
