package import EaselModel

extension SiteSnapshot {
  /// Names and addresses for further simulated hosts.
  package func newSimulatedHosts(_ count: Int) -> [(name: String, spec: Host.Spec)] {
    let addresses = Set(hosts.map(\.spec.address))
    let unused = ((hosts.count + 1)...).lazy.map(Host.simulated).filter {
      hosts.first(named: $0.name) == nil && !addresses.contains($0.spec.address)
    }
    return Array(unused.prefix(count))
  }
}
