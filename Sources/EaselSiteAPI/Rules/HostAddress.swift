import EaselModel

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

  /// Fills in the values that were left to the user's ssh configuration.
  package mutating func apply(_ login: HostLogin) {
    address = login.address
    if privilege != .sudoPassword { privilege = login.isRoot ? .root : .sudo }
  }
}
