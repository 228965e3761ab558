package import EaselModel

/// The ssh address of a new host.
package struct HostAddress: Sendable, Hashable {
  package var name: String
  /// Empty where ssh knows it by its name.
  package var address: String
  package var user: String?
  package var port: Int?

  package init(name: String, address: String, user: String? = nil, port: Int? = nil) {
    (self.name, self.address, self.user, self.port) = (name, address, user, port)
  }

  /// The host's spec, with the defaults for ssh.
  package var spec: Host.Spec {
    var spec = Host.Spec(transport: .ssh, address: address, sshHost: address.isEmpty ? name : nil, port: port)
    spec.setUser(user)
    return spec
  }
}

extension Host.Spec {
  /// Sets the login user. Users other than root need sudo.
  package mutating func setUser(_ name: String?) {
    user = name
    privilege = name == nil || name == "root" ? .root : .sudo
  }

}

extension Host {
  /// A host that is not in the site yet.
  package init(candidate name: String, spec: Spec) {
    self.init(metadata: Metadata(name: name, uid: "new", createdAt: .wallClock()), spec: spec)
  }

  /// The definition of the simulated host of a number, from 1: an address of a documentation range (RFC 5737 is too small
  /// for large sites, so the benchmark range of RFC 2544).
  package static func simulated(_ number: Int) -> (name: String, spec: Host.Spec) {
    let address = "198.\(18 + number / 65_025 % 2).\(number / 255 % 255).\(number % 255 + 1)"
    return ("host\(number)", Host.Spec(transport: .simulated, address: address))
  }
}
