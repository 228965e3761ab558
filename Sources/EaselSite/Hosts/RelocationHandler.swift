import EaselModel
import EaselRuntime
import EaselSiteAPI

extension RelocateHost: HandledRequest {
  func handle(_ call: Call) throws -> Host.Spec {
    var host = try call.snapshot.require(Host.self, host)
    host.spec.hostKey = hostKey ?? host.spec.hostKey
    var moved = host
    moved.spec.address = address
    if let sshHost { moved.spec.sshHost = sshHost }
    let problems = HostValidation.check(name: host.name, spec: moved.spec).map { problem in
      // The values are not from a file: there is no field to name.
      var problem = problem
      if problem.field == "spec.address" {
        problem.remedy = "give the IP address that the host has now, such as 10.0.0.5"
      }
      problem.field = nil
      return problem
    }
    if let all = EaselError.all(problems) { throw all }
    guard host.spec.transport != .simulated else { return moved.spec }
    if host.spec.tunnel != nil {
      moved.spec.sshHost = host.spec.sshHost
      try requireSameHost(moved, call)
      return moved.spec
    }
    if sshHost == nil, host.spec.transport == .ssh, host.spec.sshHost != nil {
      do {
        try requireSameHost(moved, call)
        return moved.spec
      } catch let error as EaselError where !error.is(.addressNotOnHost) {
        moved.spec.sshHost = nil
      }
    }
    if host.spec.transport == .ssh {
      do {
        moved.spec.hostKey = try call.verifyKey(of: moved)
      } catch var error as EaselError where error.category == .failed {
        error.remedy = "configure \(address) on the host first; if ssh needs another name for it, give --ssh-host"
        throw error
      }
    }
    try requireSameHost(moved, call)
    return moved.spec
  }

  private func requireSameHost(_ host: Host, _ call: Call) throws {
    guard let found = try call.withHosts({ try await $0.inventory(of: host) }) else { return }
    let address = host.spec.address
    if let known = host.status.inventory, !known.isOfSameHost(as: found) {
      throw EaselError(
        .refused, .anotherHost, "the host at \(host.spec.sshHost ?? address) is \(found.hostname), not \(host.name)",
        advice: "check the address")
    }
    let addresses = found.addresses
    // A free host may be behind NAT. Kubernetes listens on the address of a member.
    guard host.status.cluster != nil, !addresses.contains(address) else { return }
    throw EaselError(
      .refused, .addressNotOnHost, "\(host.name) has \(addresses.joined(separator: ", ")), but not \(address)",
      advice: "configure the address on the host first: Easel does not change its network")
  }
}

extension Inventory {
  /// The name can come from DHCP, and a network card can be replaced; one of them must be the same.
  fileprivate func isOfSameHost(as other: Self) -> Bool {
    let cards = Set(interfaces.filter { $0.name != "lo" }.map(\.hardwareAddress)).subtracting([""])
    return hostname == other.hostname || other.interfaces.contains { cards.contains($0.hardwareAddress) }
  }
}
