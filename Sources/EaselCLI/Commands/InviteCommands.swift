import EaselModel
import EaselProcess
import EaselSiteAPI
import Glibc

private let pendingName = ArgumentDefinition(
  name: "NAME", help: "The pending host's name, from easel host invitations",
  field: FormField("Host", example: "box2", source: .pendingHosts))

/// The subcommands of `easel host` for hosts that register themselves.
let inviteCommands = [
  CommandDefinition(
    name: "invite", summary: "Let a box or another host register itself",
    discussion:
      "Prints a code for a box, and a line and a cloud-init snippet for any other Linux. The host dials this machine, also from\n"
      + "behind NAT, and can do nothing until you accept it. On a terminal the command waits for the host and asks.",
    options: [
      .value(
        "address", "ADDRESS", "The address or name under which hosts reach this machine (default: its first)",
        field: FormField("Address", example: "192.168.1.21")),
      .value("port", "PORT", "The port that hosts dial (default 7422)", field: FormField("Port", example: "7423")),
      .value(
        "uses", "N", "How many hosts may use it, for an OS image (default 1)",
        field: FormField("Number of hosts", example: "10")),
      .value(
        "expires", "HOURS", "When it expires (default 1)",
        field: FormField("Expires after", example: "2d", unit: .hours)),
      .flag("no-wait", "Do not wait for the host"),
    ], formats: OutputFormat.structures, run: invite),
  CommandDefinition(
    name: "invitations", summary: "List invitations, and the hosts that have used them",
    formats: OutputFormat.structures,
    run: listInvitations),
  CommandDefinition(
    name: "accept", summary: "Add a host that has registered itself",
    discussion: "Compare the fingerprint with the one that the host shows.", arguments: [pendingName],
    options: [
      .value(
        "fingerprint", "SHA256:...", "As the host shows it; then nothing is asked",
        field: FormField("Fingerprint", example: "SHA256:nThbg6kXUpJWGl7E1IGOCspRomTxdCARLviKw6E5SY8")),
      .value(
        "address", "IP", "The address at which other members reach it (default: the one that it has reported)",
        field: FormField("Address", example: "192.168.1.21")),
    ] + changeOptions, formats: OutputFormat.all
  ) { try accept($0.site.send(ListInvitations()).pending($0.arguments[0], in: $0.snapshot), $0) },
  CommandDefinition(RejectHost.self), CommandDefinition(RevokeInvitation.self),
  CommandDefinition(
    name: "gateway", summary: "Answer a host; the gateway's sshd starts it",
    arguments: [
      ArgumentDefinition(name: "ROLE", help: "invitation or host"),
      ArgumentDefinition(name: "NAME", help: "Whose key it is"),
    ],
    hidden: true, run: answerHost),
]

private func invite(_ invocation: Invocation) throws {
  let (uses, port) = (
    try invocation.integer("uses", in: 1...10_000) ?? 1, try invocation.integer("port", in: 1...65_535)
  )
  let hours = try invocation.integer("expires", in: 1...8760) ?? 1
  try invocation.createSiteIfMissing()
  let issued = try invocation.site.send(
    Invite(address: invocation.value("address"), port: port, uses: uses, hours: hours))
  if invocation.format.isStructured { return try printValue(issued, format: invocation.format) }
  Terminal.out(
    """
    With cloud-init:
    \(issued.cloudInit)
    On any other Linux:
    \(issued.command)

    On a box, choose "Join a site" and type:
      \(issued.code)

    Invitation \(issued.id) is for \(uses == 1 ? "one host" : "\(uses) hosts"), until \(issued.expiresAt).
    """)
  guard Terminal.canAsk, Terminal.embedded == nil, !invocation.has("no-wait"), uses == 1 else {
    return Terminal.out("Then: easel host invitations, and easel host accept NAME")
  }
  Terminal.err("Waiting for the host. After Ctrl-C, continue with: easel host invitations")
  while let invitation = try invocation.site.send(ListInvitations()).first(where: { $0.id == issued.id }) {
    if let registration = [invitation].pending(in: try invocation.snapshot).first {
      return try accept(registration, invocation)
    }
    let state = invitation.state(at: .wallClock())
    guard state == .open else { return Terminal.out("the invitation is \(state.rawValue)") }
    sleep(1)
  }
}

private func accept(_ registration: Registration, _ invocation: Invocation) throws {
  var registration = registration
  let isInvite = invocation.command.name == "invite"
  if !isInvite, let address = invocation.value("address") { registration.address = address }
  if let given = invocation.value("fingerprint") {
    guard given == registration.fingerprint else {
      throw EaselError(
        .refused, .hostKeyDiffers,
        "\(registration.name) has the fingerprint \(registration.fingerprint), not \(given)",
        advice: "if another host has used the invitation: \(easel: "host reject \(registration.name)")")
    }
  } else if !invocation.has("yes"), !invocation.has("dry-run") {
    guard Terminal.canAsk else {
      throw invocation.usage("without a terminal, give --fingerprint as the host shows it, or --yes")
    }
    Terminal.err("\(registration.name) at \(registration.address) has the fingerprint\n  \(registration.fingerprint)")
    guard isYes(Terminal.ask("Does the host show the same? [y/N] ")) else {
      throw EaselError(
        .refused, .notConfirmed, "\(registration.name) was not accepted",
        advice: "to refuse it: \(easel: "host reject \(registration.name)")")
    }
  }
  let intent = try invocation.site.send(PrepareAcceptance(registration))
  guard isInvite else { return try invocation.perform(intent, asks: false) }
  var follower = OperationFollower(site: invocation.site, timeoutSeconds: nil, stream: -1, isNew: true)
  for operation in try invocation.site.send(SubmitChanges(Changes([intent]))).compactMap(\.operation) {
    _ = try follower.follow(operation)
  }
  Terminal.out("added host \(registration.name)")
}

private func listInvitations(_ invocation: Invocation) throws {
  let site = try invocation.snapshot
  let invitations = try invocation.site.send(ListInvitations())
  if invocation.format.isStructured { return try printValue(ItemList(items: invitations), format: invocation.format) }
  guard !invitations.isEmpty else {
    return Terminal.err("There are no invitations. Create one with: easel host invite")
  }
  var (list, hosts) = (
    Table(["INVITATION", "STATE", "USED", "EXPIRES"]), Table(["HOST", "STATE", "ADDRESS", "FINGERPRINT"])
  )
  let waiting = invitations.pending(in: site)
  for invitation in invitations {
    let used = "\(invitation.registrations.count)/\(invitation.uses)"
    list.rows.append([
      invitation.id, invitation.state(at: .wallClock()).rawValue, used, invitation.expiresAt.description,
    ])
    for host in invitation.registrations {
      let state = host.state == .pending && !waiting.contains(host) ? .accepted : host.state
      hosts.rows.append([host.name, state.rawValue, host.address, host.fingerprint])
    }
  }
  Terminal.out(list.text() + (hosts.rows.isEmpty ? "" : "\n\n" + hosts.text()))
  for invitation in invitations {
    if let refusal = invitation.refusal { Terminal.out("\(invitation.id): \(refusal)") }
    for host in invitation.registrations {
      if let error = host.error { Terminal.out("\(host.name) reports: \(error)") }
    }
  }
}

/// The host shows the last line of the errors.
private func answerHost(_ invocation: Invocation) throws {
  let request = ProcessEnvironment.current()["SSH_ORIGINAL_COMMAND"] ?? ""
  do {
    let bytes = try invocation.site.send(
      AnswerGateway(role: invocation.arguments[0], name: invocation.arguments[1], command: request))
    guard fwrite(bytes, 1, bytes.count, fdopen(1, "w")) == bytes.count, fflush(nil) == 0 else {
      throw Ending(status: 1)
    }
  } catch let error as EaselError {
    Terminal.err("the site says: \(error.description)")
    throw Ending(status: 1)
  }
}
