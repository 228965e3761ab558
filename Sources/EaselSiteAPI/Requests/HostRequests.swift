package import EaselModel

/// Read through the agent, like logs and usage: it works while the cluster is down.
package struct ListUnits: SiteRequest {
  package static let kind = RequestKind<[HostUnit]>.read(.viewer)
  package var host: String
  package init(host: String) { self.host = host }
}

package struct GetUsage: SiteRequest {
  package static let kind = RequestKind<HostUsage>.read(.viewer)
  package var host: String
  package init(host: String) { self.host = host }
}

/// The last lines, or those after a cursor; at most 5000.
package struct GetUnitLog: SiteRequest {
  package static let kind = RequestKind<HostLogPage>.read(.viewer)
  package var unit: String
  package var host: String
  package var cursor: String?
  package var lines: Int
  package init(unit: String, host: String, cursor: String?, lines: Int) {
    (self.unit, self.host, self.cursor, self.lines) = (unit, host, cursor, lines)
  }
}

/// A copy of a free host with the status that it has now. Nothing is stored.
package struct ProbeHost: SiteRequest {
  package static let kind = RequestKind<Host>.read(.viewer)
  package var host: String
  package init(host: String) { self.host = host }
}

/// The fingerprint of the key that a new host presents, without a login.
package struct ScanHostKey: SiteRequest {
  package static let kind = RequestKind<String>.read(.administrator)
  package var name: String
  package var spec: Host.Spec
  package init(name: String, spec: Host.Spec) { (self.name, self.spec) = (name, spec) }
}

/// Verifies the keys of new hosts, and fills in their addresses from a login. It throws the errors of all hosts together.
package struct ResolveHosts: SiteRequest {
  package static let kind = RequestKind<[Host.Spec]>.read(.administrator)
  package var names: [String]
  package var specs: [Host.Spec]
  /// Keys that the user has given, in any order.
  package var fingerprints: [String]
  package var usesLocalFiles: Bool { specs.contains { $0.sshConfig != nil } }
  package init(names: [String], specs: [Host.Spec], fingerprints: [String] = []) {
    (self.names, self.specs, self.fingerprints) = (names, specs, fingerprints)
  }
}

/// Stores the key of a host: the given one if the host presents it, or else the one that the user confirms.
package struct ConfirmHostKey: SiteRequest {
  package static let kind = RequestKind<String?>.change(.administrator, audit: "trust-host-key")
  package var host: String
  package var fingerprint: String?
  package init(host: String, fingerprint: String?) { (self.host, self.fingerprint) = (host, fingerprint) }
}

/// Verifies that a host responds at a new address. The reply is its spec with that address.
package struct RelocateHost: SiteRequest {
  package static let kind = RequestKind<Host.Spec>.read(.administrator)
  package var host: String
  package var address: String
  /// Nil keeps its name for ssh if that still leads to it, and uses the address otherwise.
  package var sshHost: String?
  package var hostKey: String?
  package init(host: String, address: String, sshHost: String? = nil, hostKey: String? = nil) {
    (self.host, self.address, self.sshHost, self.hostKey) = (host, address, sshHost, hostKey)
  }
}

/// Installs the agent on a new host, and lets the login user start it without the password.
package struct InstallAgent: SiteRequest {
  package static let kind = RequestKind<Done>.change(.administrator, audit: "install-agent")
  package var name: String
  package var spec: Host.Spec
  package var sudoPassword: SentSecret
  package init(name: String, spec: Host.Spec, sudoPassword: SentSecret) {
    (self.name, self.spec, self.sudoPassword) = (name, spec, sudoPassword)
  }
}

/// The fingerprint and the public half of the site's ssh key; empty until it is first installed.
package struct GetSiteKey: SiteRequest {
  package static let kind = RequestKind<[String]>.read(.viewer)
  package init() {}
}

/// Installs the site's key on a host, or removes it. The reply is a sentence.
package struct SetSiteKey: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "set-site-key")
  package var host: String
  package var on: Bool
  package init(host: String, on: Bool) { (self.host, self.on) = (host, on) }
}
