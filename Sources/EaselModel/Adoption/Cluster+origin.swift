extension Cluster {
  /// What Easel must know of a cluster that someone else has created with kubeadm. The rest of its configuration stays where kubeadm
  /// and the hosts keep it.
  package struct Origin: Codable, Sendable, Hashable {
    /// The address of the endpoint's name in the members' /etc/hosts; nil if that file does not have the name.
    package var endpointAddress: String?
    /// True if that address was a control plane's. The name then leads to all control planes.
    package var endpointFollowsMembers: Bool?
    /// True if kubeadm's configuration has no `controlPlaneEndpoint`, without which it joins no control plane.
    package var lacksEndpoint: Bool?
    /// The keys that the control planes do not have, as a backup names them: those of an external authority or etcd.
    package var externalKeys: [String]?
    /// The directory of kubeadm's patches, if the user has named it.
    package var patchDirectory: String?
    /// The names of the patches that differ between members of one role. New hosts do not get them.
    package var unsharedPatches: [String]?
    /// The oldest containerd that reads the members' configuration; nil for any.
    package var oldestContainerd: String?
    /// The port of the API servers, if it is not 6443. Such a cluster is only watched.
    package var apiPort: Int?

    package init() {}
  }

  /// The state of a cluster that Easel observes and backs up, but does not change.
  package struct Watch: Codable, Sendable, Hashable {
    /// What Easel cannot see or save, a sentence each.
    package var limits: [String]

    package init(limits: [String]) { self.limits = limits }
  }

  package var isWatched: Bool { status.watch != nil }

  /// Where each control plane serves the API. The endpoint can have another port.
  package var apiPort: UInt16 { UInt16(clamping: spec.origin?.apiPort ?? 6443) }

  /// The nodes of an adopted cluster that are no machines: their hosts could not be reached, or they have joined later.
  package func unknownNodes(among machines: some Sequence<Machine>) -> [ClusterObservation.Node] {
    guard spec.origin != nil else { return [] }
    let known = Set(machines.lazy.map(\.spec.nodeName))
    return status.observed?.nodes.filter { $0.observedAt == nil && !known.contains($0.name) } ?? []
  }

  /// - Throws: `OnlyWatched` (refused) for a cluster that is only watched.
  package func requireManaged(to action: String) throws {
    guard isWatched else { return }
    throw EaselError(
      .refused, .onlyWatched, "Easel only watches cluster \(name), so it cannot do this: \(action)",
      advice:
        "to see what it would take to manage it: \(easel: "adopt cluster \(name) --manage --dry-run"); to stop watching it: \(easel: "forget cluster \(name)")"
    )
  }
}

/// A part of a plan that the requester has found out, such as what an adoption keeps.
package struct PlanSection: Codable, Sendable, Hashable {
  package var title: String
  package var lines: [String]

  package init(_ title: String, _ lines: [String]) {
    self.title = title
    self.lines = lines
  }
}
