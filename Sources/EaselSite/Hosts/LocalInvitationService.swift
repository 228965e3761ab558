import EaselAppliance
import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import FoundationEssentials

/// The gateway of a site on this machine: for the front ends, and for the hosts that dial it.
package struct LocalInvitationService: InvitationService {
  package static let defaultSeconds = 3600.0

  private let directory: StateDirectory
  private let gateway: Gateway

  package init(_ directory: StateDirectory) { (self.directory, gateway) = (directory, directory.gateway) }

  package func invite() throws -> IssuedInvitation {
    try invite(address: nil, port: nil, uses: 1, seconds: Self.defaultSeconds)
  }

  package func invite(address: String?, port: Int?, uses: Int, seconds: Double) throws -> IssuedInvitation {
    guard try site().site.spec.simulation == nil else {
      throw EaselError(
        .refused, .simulatedSite, "real hosts cannot join a simulated site",
        advice: "add a simulated one: \(easel: "host add NAME")")
    }
    guard let address = address ?? ThisMachine.address() else {
      throw EaselError(
        .refused, .noAddress, "this machine has no address that hosts could dial", advice: "connect it to a network")
    }
    let now = Timestamp.wallClock()
    return try blocking {
      try await gateway.invite(address: address, port: port, uses: uses, until: now.adding(seconds: seconds), now: now)
    }
  }

  package func invitations() throws -> [Invitation] { try gateway.invitations() }

  package func acceptance(of registration: Registration, in site: SiteSnapshot) throws -> Intent {
    .addHost(name: registration.name, spec: try gateway.spec(for: registration, among: Array(site.hosts)), labels: [:])
  }

  package func reject(_ registration: Registration) throws { try gateway.reject(registration) }

  package func revoke(_ id: String) throws { try blocking { try await gateway.revoke(id, now: .wallClock()) } }

  /// Answers a request that sshd has authenticated; assets/appliance/box/join.sh makes them.
  ///
  /// - Parameters:
  ///   - role: `invitation` or `host`, and its name: both from authorized_keys.
  ///   - request: untrusted.
  package func answer(_ request: String, role: String, name: String) throws -> [UInt8] {
    let words = request.prefix(1000).split(separator: " ").map(String.init)
    switch (role, words.first, words.count) {
    case ("invitation", "script", 1):
      try gateway.requireOpen(name, now: .wallClock())
      return Array(ApplianceAssets.text("box/join.sh").utf8)
    case ("invitation", "agent", 1):
      try gateway.requireOpen(name, now: .wallClock())
      return Array(try Data(contentsOf: URL(filePath: try HostAccess(directory).connection.agentBinary)))
    case ("invitation", "register", 4):
      let taken = Set(try site().hosts.names)
      let chosen = try gateway.register(
        name: words[1], address: words[2], key: words[3], with: name, taken: taken, now: .wallClock())
      return Array("\(chosen)\n".utf8)
    case ("host", "connect", 1):
      let (tunnel, port) = try tunnel(of: name)
      let key = try blocking { [path = directory.path] in try await SiteKey.ensure(in: path) }
      try gateway.report(nil, of: tunnel.key)
      return Array("\(name) \(port) \(key.publicHalf.split(separator: " ")[1])\n".utf8)
    case ("host", "report", 2...):
      try gateway.report(words.dropFirst().joined(separator: " "), of: try tunnel(of: name).tunnel.key)
      return []
    default: throw EaselError(.refused, .notAllowed, "this key may only connect its host to the site")
    }
  }

  private func tunnel(of name: String) throws -> (tunnel: Host.Tunnel, port: Int) {
    guard let spec = try site().hosts.first(named: name)?.spec, let tunnel = spec.tunnel, let port = spec.port else {
      throw EaselError(.refused, .hostRemoved, "the site has removed this host")
    }
    return (tunnel, port)
  }

  private func site() throws -> SiteSnapshot {
    try LocalSite(directory: directory, store: directory.openStoreToRead(readsHistory: false), starter: nil)
      .snapshot()
  }
}
