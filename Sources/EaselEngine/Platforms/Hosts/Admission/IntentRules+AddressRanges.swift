internal import EaselModel

extension IntentRules {
  /// A load balancer answers for the addresses of its range, and would take them from their owners.
  func requireFreeAddressRanges(_ spec: Cluster.Spec, of cluster: Cluster?) throws {
    func ranges(of spec: Cluster.Spec) -> [(name: String, range: AddressRange)] {
      site.profiles.composed(for: spec)?.spec.addressRanges(in: spec.variables) ?? []
    }
    let others = site.clusters.filter { $0.uid != cluster?.uid }
    for (name, range) in ranges(of: spec) where cluster == nil || spec.variables[name] != cluster?.spec.variables[name]
    {
      let host = site.hosts.first { range.contains($0.spec.address) }.map { "the address of host \($0.name)" }
      let virtualIP = ([spec] + others.map(\.spec)).compactMap(\.controlPlane.virtualIP).first(where: range.contains)
      let network = [spec.network.podCIDR, spec.network.serviceCIDR].first {
        CIDR($0).map(AddressRange.init)?.overlaps(range) == true
      }
      let neighbour = others.first { ranges(of: $0.spec).contains { $0.range.overlaps(range) } }
      let owners = [
        host, virtualIP.map { "the virtual IP \($0)" }, network.map { "a part of the cluster's own network \($0)" },
        neighbour.map { "addresses of cluster \($0.name)" },
      ]
      func refusal(_ code: ErrorCode, _ problem: String) -> EaselError {
        EaselError(
          .refused, code, "the range \(spec.variables[name] ?? name) \(problem)",
          advice: "use free addresses of the hosts' subnet, which no DHCP server hands out",
          field: "spec.variables[\(name)]")
      }
      if let owner = owners.compactMap(\.self).first { throw refusal(.addressInUse, "includes \(owner)") }
      if isOutsideHostSubnets(range) { throw refusal(.subnetDiffers, "is in no subnet of the site's hosts") }
    }
  }

  /// It is announced by ARP, which no router forwards. Nothing is known about the neighbours of a host without a subnet.
  private func isOutsideHostSubnets(_ range: AddressRange) -> Bool {
    guard !site.hosts.isEmpty, site.hosts.allSatisfy({ $0.subnet != nil }) else { return false }
    let addresses = site.hosts.flatMap { $0.status.inventory?.interfaces ?? [] }.flatMap(\.addresses)
    let subnets = addresses.compactMap { CIDR.canonical(of: $0) }.filter { $0.address.family == .v4 }
    return !subnets.contains { AddressRange($0).overlaps(range) }
  }
}
