import EaselAppliance
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import FoundationEssentials

extension Invite: HandledRequest {
  func handle(_ call: Call) throws -> IssuedInvitation {
    guard try call.snapshot.site.spec.simulation == nil else {
      throw EaselError(
        .refused, .simulatedSite, "real hosts cannot join a simulated site",
        advice: "add a simulated one: \(easel: "host add NAME")")
    }
    // A box may have a second interface, which is not the one of its node.
    let box = try call.snapshot.hosts.first { $0.spec.transport == .local && $0.appliance != nil }
    let own = ThisMachine.addresses()
    guard let address = address ?? own.first(where: { $0 == box?.spec.address }) ?? own.first else {
      throw EaselError(
        .refused, .noAddress, "this machine has no address that hosts could dial", advice: "connect it to a network")
    }
    let (now, gateway) = (Timestamp.wallClock(), call.directory.gateway)
    let issued = try blocking {
      try await gateway.invite(
        address: address, port: port, uses: uses, until: now.adding(seconds: Double(hours) * 3600), now: now)
    }
    try call.audit("invite-host", detail: "invitation \(issued.id) for \(uses), until \(issued.expiresAt)")
    return issued
  }
}

extension ListInvitations: HandledRequest {
  func handle(_ call: Call) throws -> [Invitation] { try call.directory.gateway.invitations() }
}

extension PrepareAcceptance: HandledRequest {
  func handle(_ call: Call) throws -> Intent {
    let spec = try call.directory.gateway.spec(for: registration, among: Array(call.snapshot.hosts))
    return .addHost(name: registration.name, spec: spec, labels: [:])
  }
}

extension RejectHost: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try call.directory.gateway.reject(ListInvitations().handle(call).pending(name, in: call.snapshot))
    return "rejected \(name)"
  }
}

extension RevokeInvitation: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try blocking { try await call.directory.gateway.revoke(id, now: .wallClock()) }
    return "revoked invitation \(id)"
  }
}

extension AnswerGateway: HandledRequest {
  func handle(_ call: Call) throws -> [UInt8] {
    let (directory, gateway) = (call.directory, call.directory.gateway)
    let words = command.prefix(1000).split(separator: " ").map(String.init)
    switch (role, words.first, words.count) {
    case ("invitation", "script", 1):
      try gateway.requireOpen(name, now: .wallClock())
      return Array(ApplianceAssets.text("box/join.sh").utf8)
    case ("invitation", "agent", 1), ("invitation", "agent", 3):
      try gateway.requireOpen(name, now: .wallClock())
      let (machine, bits) = words.count == 3 ? (words[1], words[2]) : ("x86_64", "64")
      let own = try HostAccess(directory).connection.agentBinary
      return Array(
        try Data(contentsOf: URL(filePath: AgentBinary.path(for: machine, bits: bits, on: "this host", own: own))))
    case ("invitation", "register", 4):
      let taken = Set(try call.snapshot.hosts.names)
      let chosen = try gateway.register(
        name: words[1], address: words[2], key: words[3], with: name, taken: taken, now: .wallClock())
      try call.audit("register-host", detail: "\(chosen), with invitation \(name)")
      return Array("\(chosen)\n".utf8)
    case ("host", "connect", 1):
      let (tunnel, port) = try tunnel(call)
      let key = try blocking { [path = directory.path] in try await SiteKey.ensure(in: path) }
      try gateway.report(nil, of: tunnel.key)
      // The other boxes, any of which may take the site over. Earlier scripts ignore further words.
      let peers = try call.snapshot.hosts.lazy.filter {
        $0.appliance != nil && $0.spec.tunnel != nil && $0.name != name
      }.prefix(32).map { " \($0.spec.address)" }
      return Array("\(name) \(port) \(key.publicHalf.split(separator: " ")[1])\(Array(peers).joined())\n".utf8)
    case ("host", "report", 2...):
      try gateway.report(words.dropFirst().joined(separator: " "), of: try tunnel(call).tunnel.key)
      return []
    default: throw EaselError(.refused, .notAllowed, "this key may only connect its host to the site")
    }
  }

  private func tunnel(_ call: Call) throws -> (tunnel: Host.Tunnel, port: Int) {
    guard let spec = try call.snapshot.hosts.first(named: name)?.spec ?? call.directory.gateway.expected(name),
      let tunnel = spec.tunnel, let port = spec.port
    else {
      throw EaselError(.refused, .hostRemoved, "the site has removed this host")
    }
    return (tunnel, port)
  }
}
