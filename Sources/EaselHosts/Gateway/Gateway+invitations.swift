import EaselHostPlan
import EaselModel
import Glibc

/// Invitations, and the hosts that use them.
extension Gateway {
  package func invitations() throws -> [Invitation] { try records().invitations }

  /// - Parameter port: nil keeps the gateway's.
  package func invite(address: String, port: Int?, uses: Int, until: Timestamp, now: Timestamp) async throws
    -> IssuedInvitation
  {
    guard InvitationCode.isWord(address), InvitationCode.isWord(Self.user) else {
      throw EaselError(
        .usage, .invalidAddress, "hosts cannot dial \"\(Self.user)@\(address)\"",
        advice: "give an IPv4 address or a name of this machine with --address")
    }
    let siteKey = try await hostKey().publicKey
    let (invitation, code) = try change { records in
      if let port, port != records.port {
        guard listener == nil, LocalFile.text(folder + "/hosts.keys").isEmpty else {
          throw EaselError(
            .refused, .gatewayInUse, "hosts already dial port \(records.port)", advice: "leave out --port")
        }
        records.port = port
      }
      let code = InvitationCode(user: Self.user, address: address, port: records.port, siteKey: siteKey)
      let key = code.key.publicKey
      let invitation = Invitation(id: String(SHA256.hex(key.utf8).prefix(8)), key: key, expiresAt: until, uses: uses)
      records.invitations.append(invitation)
      return (invitation, code)
    }
    do { try await startOrStop(now: now) } catch {
      try change { $0.invitations.removeAll { $0.id == invitation.id } }
      throw error
    }
    return IssuedInvitation(invitation, code: code.description, script: code.script(siteKey: siteKey))
  }

  /// Also rejects its pending hosts. Accepted ones stay.
  package func revoke(_ id: String, now: Timestamp) async throws {
    try change { records in
      let index = try records.index(of: id)
      records.invitations[index].revoked = true
      let keys = Set(records.invitations[index].registrations.map(\.key))
      records.editRegistrations { if keys.contains($0.key), $0.state == .pending { $0.state = .rejected } }
    }
    try await startOrStop(now: now)
  }

  package func reject(_ registration: Registration) throws {
    try change { $0.editRegistrations { if $0.key == registration.key { $0.state = .rejected } } }
  }

  /// - Throws: `InvitationClosed` (refused) unless a new host could register with it.
  package func requireOpen(_ id: String, now: Timestamp) throws {
    try change { try $0.requireOpen($0.index(of: id), by: "a host", now: now) }
  }

  /// Records a host, or finds it again. All that it says is untrusted.
  ///
  /// - Parameter taken: the names of the site's hosts.
  /// - Returns: the name that it has in the site.
  package func register(
    name: String, address: String, key: String, with id: String, taken: Set<String>, now: Timestamp
  ) throws -> String {
    guard HostValidation.isPublicKey(key), let parsed = HostKey(knownHostsLine: "host ssh-ed25519 \(key)"),
      let address = IPAddress(address)?.description
    else { throw EaselError(.usage, .badRegistration, "the host has sent no valid key and address") }
    return try change { records in
      let index = try records.index(of: id)
      if let known = records.invitations[index].registrations.firstIndex(where: { $0.key == key }) {
        guard records.invitations[index].registrations[known].state != .rejected else {
          throw EaselError(
            .refused, .hostRejected, "the site has rejected this host", advice: "ask for a new invitation")
        }
        records.invitations[index].registrations[known].address = address
        return records.invitations[index].registrations[known].name
      }
      let plain = name.prefix { $0 != "." }.lowercased().filter {
        $0.isASCII && ($0.isLetter || $0.isNumber || $0 == "-")
      }
      var chosen = plain.prefix(50).split(separator: "-").joined(separator: "-")
      try records.requireOpen(index, by: "\(chosen) at \(address)", now: now)
      records.editRegistrations { if $0.key == key, $0.state == .pending { $0.state = .rejected } }
      let pending = records.invitations.flatMap(\.registrations).filter { $0.state == .pending }.map(\.name)
      // Clones of one image all have its name.
      if chosen.isEmpty || chosen == "localhost" || taken.contains(chosen) || pending.contains(chosen) {
        chosen = "\(chosen.isEmpty ? "host" : chosen)-\(SHA256.hex(key.utf8).prefix(6))"
      }
      records.invitations[index].registrations.append(
        Registration(name: chosen, address: address, key: key, fingerprint: parsed.fingerprint))
      return chosen
    }
  }

  /// Keeps what an accepted host reports as failed; nil clears it.
  package func report(_ error: String?, of key: String) throws {
    let text = error.map { UntrustedHostText.plain(String($0.prefix(300))) }
    try change { $0.editRegistrations { if $0.key == key { $0.error = text } } }
  }

  package func lastError(of key: String) -> String? {
    (try? invitations())?.flatMap(\.registrations).last { $0.key == key }?.error
  }

  /// The definition of a pending host, with a port for its tunnel that no other host has.
  package func spec(for registration: Registration, among hosts: [Host]) throws -> Host.Spec {
    let used = Set(hosts.compactMap { $0.spec.tunnel == nil ? nil : $0.spec.port })
    guard let port = Self.tunnelPorts.shuffled().first(where: { !used.contains($0) && Self.isFree($0) }) else {
      throw EaselError(.refused, .noTunnelPort, "all \(Self.tunnelPorts.count) ports for tunnels are in use")
    }
    var spec = Host.Spec(
      transport: .ssh, address: registration.address, sshHost: "127.0.0.1", port: port, user: "root",
      sshConfig: "/dev/null",
      hostKey: registration.fingerprint, siteKey: true)
    spec.tunnel = Host.Tunnel(key: registration.key, gatewayPort: try records().port)
    return spec
  }

  private static func isFree(_ port: Int) -> Bool {
    let descriptor = socket(AF_INET, Int32(SOCK_STREAM.rawValue | SOCK_CLOEXEC.rawValue), 0)
    defer { _ = close(descriptor) }
    var address = sockaddr_in()
    (address.sin_family, address.sin_port) = (sa_family_t(AF_INET), UInt16(port).bigEndian)
    address.sin_addr.s_addr = UInt32(0x7f00_0001).bigEndian
    return withUnsafePointer(to: address) {
      $0.withMemoryRebound(to: sockaddr.self, capacity: 1) {
        bind(descriptor, $0, socklen_t(MemoryLayout<sockaddr_in>.size)) == 0
      }
    }
  }
}

extension Gateway.Records {
  fileprivate func index(of id: String) throws -> Int {
    guard let index = invitations.firstIndex(where: { $0.id == id }) else {
      throw EaselError(
        .notFound, .invitationNotFound, "there is no invitation \"\(id)\"", advice: "see: \(easel: "host invitations")")
    }
    return index
  }

  fileprivate mutating func requireOpen(_ index: Int, by host: String, now: Timestamp) throws {
    let state = invitations[index].state(at: now)
    guard state != .open else { return }
    let why = state == .used ? "the invitation was already used" : "the invitation is \(state.rawValue)"
    invitations[index].refusal = "\(host) was refused: \(why)"
    throw EaselError(.refused, .invitationClosed, why, advice: "ask for a new one")
  }
}
