package import EaselModel

/// Lets hosts register themselves. By default one host, for an hour, at the first address of the machine.
package struct Invite: SiteRequest {
  package static let kind = RequestKind<IssuedInvitation>.change(.administrator, audit: "invite-host")
  package var address: String?
  package var port: Int?
  package var uses: Int
  package var hours: Int
  package init(address: String? = nil, port: Int? = nil, uses: Int = 1, hours: Int = 1) {
    (self.address, self.port, self.uses, self.hours) = (address, port, uses, hours)
  }
}

package struct ListInvitations: SiteRequest {
  package static let kind = RequestKind<[Invitation]>.read(.viewer)
  package init() {}
}

/// The intent that adds a pending host.
package struct PrepareAcceptance: SiteRequest {
  package static let kind = RequestKind<Intent>.read(.administrator)
  package var registration: Registration
  package init(_ registration: Registration) { self.registration = registration }
}

package struct RejectHost: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "reject-host")
  package static let command = RequestCommand(
    path: ["host", "reject"], summary: "Refuse a host that has registered itself",
    arguments: [
      RequestArgument(
        name: "name", placeholder: "NAME", label: "Host", help: "The pending host's name, from easel host invitations")
    ])
  package var name: String
  package init(name: String) { self.name = name }
}

package struct RevokeInvitation: CommandRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "revoke-invitation")
  package static let command = RequestCommand(
    path: ["host", "revoke"], summary: "End an invitation, and reject its pending hosts",
    arguments: [RequestArgument(name: "id", placeholder: "INVITATION", label: "Invitation", help: "Its ID")])
  package var id: String
}

/// Answers a host that the gateway's sshd has authenticated; assets/appliance/box/join.sh makes the requests.
package struct AnswerGateway: SiteRequest {
  package static let kind = RequestKind<[UInt8]>.read(.administrator)
  /// `invitation` or `host`, from authorized_keys like the name.
  package var role: String
  package var name: String
  /// Untrusted.
  package var command: String
  package init(role: String, name: String, command: String) {
    (self.role, self.name, self.command) = (role, name, command)
  }
}

extension [Invitation] {
  /// The records lag behind an acceptance until the engine has run.
  package func pending(in site: SiteSnapshot) -> [Registration] {
    let accepted = Set(site.hosts.compactMap { $0.spec.tunnel?.key })
    return flatMap(\.registrations).filter { $0.state == .pending && !accepted.contains($0.key) }
  }

  package func pending(_ name: String, in site: SiteSnapshot) throws -> Registration {
    let waiting = pending(in: site)
    if let registration = waiting.first(where: { $0.name == name }) { return registration }
    throw EaselError(
      .notFound, .notPending, "no host \"\(name)\" is waiting",
      advice: waiting.isEmpty
        ? "invite it: \(easel: "host invite")" : "waiting are: \(waiting.map(\.name).joined(separator: ", "))")
  }
}
