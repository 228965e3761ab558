internal import EaselModel

/// Nodes route the networks of pods and Services into the cluster, so nothing outside it may have an address in them.
extension Blueprint {
  /// An overlap that a cluster already has does not block its other changes.
  func networkProblems(replacing old: Cluster.Spec?) -> [EaselError] {
    let known = old.flatMap { try? Blueprint(name: name, spec: $0, account: account).overlaps } ?? []
    return overlaps.filter { !known.contains($0) }
  }

  private var overlaps: [EaselError] {
    [("pod", spec.network.podCIDR), ("service", spec.network.serviceCIDR)].compactMap { kind, text in
      guard let own = CIDR(text), let other = outsideNetworks.first(where: { $0.network.overlaps(own) }) else {
        return nil
      }
      return EaselError(
        .refused, .overlap, "the \(kind) network \(text) overlaps \(other.name)",
        advice: "choose another one when you create the cluster: --\(kind)-cidr CIDR", field: "spec.network.\(kind)CIDR"
      )
    }
  }

  /// Every address and network in any field, also in a URL.
  private var outsideNetworks: [(name: String, network: CIDR)] {
    // These name nothing that machines must reach.
    let ignored = ["noProxy"] + (has("network") ? ["subnetCIDR"] : [])
    let named = values.keys.sorted().filter { !ignored.contains($0) }.flatMap { field in
      list(field).compactMap { entry -> (name: String, network: CIDR)? in
        if let network = CIDR.canonical(of: entry) { return ("\(field) \(entry)", network) }
        let host = (entry.split(separator: "://").last?.split(separator: "@").last ?? "").prefix { !":/".contains($0) }
        return CIDR("\(host)/32").map { ("\(field) \(host)", $0) }
      }
    }
    return named
      + environment.infrastructure(self).defaultNetworks.compactMap { text in
        CIDR(text).map { ("the machines' network \(text)", $0) }
      }
  }
}
