internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

extension WizardDraft {
  /// The engine's rule for a cluster with these members.
  func eligibility(members: [String], _ site: SiteSnapshot) -> HostEligibility {
    HostEligibility(
      spec: spec(site), busyHosts: site.busyHosts,
      members: members.compactMap { site.hosts.first(named: $0) })
  }

  /// Why a host cannot be chosen. The first one that is chosen decides whether the cluster is one of boxes.
  func blocker(members: [String], _ site: SiteSnapshot) -> (Host) -> String? {
    let common = eligibility(members: members, site)
    let isUndecided = controlHosts.isEmpty && pools.allSatisfy(\.hosts.isEmpty) && image(site) == nil
    return { host in
      guard isUndecided, host.appliance != nil else { return common.reason(against: host) }
      var draft = self
      draft.controlHosts = [host.name]
      return draft.eligibility(members: members, site).reason(against: host)
    }
  }

  /// An error for each selected host that is not eligible.
  func hostErrors(_ spec: Cluster.Spec, _ site: SiteSnapshot) -> [EaselErrorText] {
    var selected = spec.controlPlane.hosts.map { (name: $0, path: "spec.controlPlane.hosts") }
    for (index, pool) in spec.pools.enumerated() {
      for name in pool.hosts { selected.append((name, "spec.pools[\(index)].hosts")) }
    }
    if selected.isEmpty { return [] }
    let eligibility = eligibility(members: selected.map(\.name), site)
    return selected.compactMap { name, path in
      guard let host = site.hosts.first(named: name), let reason = eligibility.reason(against: host) else { return nil }
      return EaselErrorText(path: path, text: tr("\(name) cannot be used: \(reason); Space unmarks it"))
    }
  }

  /// Removes hosts that are no longer in the site.
  mutating func keepHosts(of site: SiteSnapshot) {
    if controlHosts.isEmpty, pools.allSatisfy(\.hosts.isEmpty) { return }
    let names = Set(site.hosts.names)
    controlHosts.removeAll { !names.contains($0) }
    for index in pools.indices { pools[index].hosts.removeAll { !names.contains($0) } }
  }
}

extension HostEligibility {
  /// Why a new cluster cannot use a host; nil if it can.
  func reason(against host: Host) -> String? {
    switch blocker(of: host, claimedBy: host.status.cluster) {
    case nil: nil
    case .claimed(let cluster): tr("a member of \(cluster)")
    case .busy: tr("an operation is running on it")
    case .maintenance: tr("in maintenance")
    case .notReady: host.statusPhrase(isCordoned: false).text.lowercased()
    case .overlap(let network): tr("its address is inside \(network.description)")
    case .notIPv4: tr("has no IPv4 address")
    case .systemDiffers:
      host.appliance.map { tr("a box with \($0.image.description)") } ?? tr("not a box")
    case .leftovers: tr("has leftovers of another cluster")
    }
  }
}
