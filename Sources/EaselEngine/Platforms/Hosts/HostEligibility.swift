package import EaselModel

/// Decides whether a host can join a cluster. The engine claims hosts by this rule, and the console explains it.
package struct HostEligibility {
  /// Why a host is not eligible, in order of precedence.
  package enum Blocker: Sendable, Hashable {
    case claimed(cluster: String)
    /// An operation runs on the host itself.
    case busy
    case maintenance
    case notReady
    /// Its address is inside the cluster's pod or service network.
    case overlap(CIDR)
    /// Its address is not one that a node can have.
    case notIPv4(message: String)
    /// It is a box and the cluster is not in appliance mode, or the reverse; or it cannot be updated to the cluster's image.
    case systemDiffers(message: String)
    /// It has files of an earlier cluster.
    case leftovers
  }

  private let spec: Cluster.Spec
  private let busyHosts: Set<UID>
  private var architecture: String?

  package init(spec: Cluster.Spec, busyHosts: Set<UID>, members: [Host]) {
    (self.spec, self.busyHosts) = (spec, busyHosts)
    for member in members { add(member) }
  }

  /// Records a member. The first one determines the cluster's architecture.
  mutating func add(_ member: Host) {
    if architecture == nil { architecture = member.status.inventory?.architecture }
  }

  /// - Parameter owner: the name of another cluster that has claimed the host.
  package func blocker(of host: Host, claimedBy owner: String?) -> Blocker? {
    if let owner { return .claimed(cluster: owner) }
    if busyHosts.contains(host.uid) { return .busy }
    if host.spec.maintenance { return .maintenance }
    if host.status.phase != .ready { return .notReady }
    if let message = host.systemMismatch(with: spec) { return .systemDiffers(message: message) }
    if let (_, network) = ClusterValidation.ownNetwork(of: spec, holding: host) { return .overlap(network) }
    if let message = host.addressProblem { return .notIPv4(message: message) }
    return host.status.leftover == nil ? nil : .leftovers
  }

  /// Whether a free host may be chosen although the spec does not name it. It also needs the members' architecture.
  func allowsAutomaticChoice(of host: Host) -> Bool {
    (architecture == nil || host.status.inventory?.architecture == architecture)
      && blocker(of: host, claimedBy: nil) == nil
  }
}

extension Host {
  /// Why its operating system does not suit a cluster; nil also while that is not known.
  func systemMismatch(with spec: Cluster.Spec) -> String? {
    switch (appliance?.image, spec.image) {
    case (nil, nil): nil
    case (.some, nil): "host \(name) is a box, which only a cluster in appliance mode can use"
    case (nil, .some): status.inventory == nil ? nil : "host \(name) is not a box: it has no appliance image"
    case (let own?, let image?):
      own.canReach(image) ? nil : "host \(name) runs \(own), and cannot be updated to \(image)"
    }
  }

  var addressProblem: String? {
    guard IPAddress(spec.address)?.family == .v6 else { return nil }
    return "host \(name) has the IPv6 address \(spec.address), and nodes need IPv4: easel host set \(name) --address IP"
  }
}
