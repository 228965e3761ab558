/// An installed layer of a cluster's profile. Not stored: it is made from the profile and what the cluster's agent reports.
package struct AddOn: Resource {
  package static let kind = Kind.addOn
  package static let words = ["addon", "addons"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }
  package var scope: UID? { spec.cluster.uid }

  package struct Spec: Codable, Sendable, Hashable {
    package var cluster: ObjectReference
    package var kind: Profile.Layer.Kind
    /// The wanted version; nil if the add-on has left the profile.
    package var version: String?

    package init(cluster: ObjectReference, kind: Profile.Layer.Kind, version: String?) {
      (self.cluster, self.kind, self.version) = (cluster, kind, version)
    }
  }

  package enum Phase: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case pending = "Pending"
    case installing = "Installing"
    case healthy = "Healthy"
    /// Installed, but not healthy now.
    case degraded = "Degraded"
    case failed = "Failed"
    case removing = "Removing"
    /// Only shown, and never stored: the cluster's API does not respond, or was not asked for too long.
    case unknown = "Unknown"
  }

  package struct Status: ObjectStatus {
    package var phase: Phase
    /// The reason in one line; if healthy, empty or a conflict with another controller.
    package var message: String
    /// The installed version; empty before the first installation.
    package var version: String

    package init() { self.init(phase: .pending) }
    package init(phase: Phase, message: String = "", version: String = "") {
      (self.phase, self.message, self.version) = (phase, message, version)
    }
  }
}

extension AddOn {
  /// The add-ons of a cluster in the order of its profile, then those that have left it and still exist.
  package static func of(_ cluster: Cluster, profile: Profile?) -> [AddOn] {
    let seen = cluster.status.observed?.addOns ?? []
    let wanted = profile?.spec.addOns ?? []
    func addOn(_ name: String, _ kind: Profile.Layer.Kind, _ version: String?, _ status: Status) -> AddOn {
      AddOn(
        metadata: Metadata(
          name: name, uid: UID("\(cluster.uid)/\(name)"), createdAt: cluster.metadata.createdAt),
        spec: Spec(cluster: ObjectReference(cluster), kind: kind, version: version), status: status)
    }
    return wanted.map { layer in
      addOn(layer.name, layer.kind, layer.version, seen.first { $0.name == layer.name }?.status ?? Status())
    }
      + seen.filter { left in !wanted.contains { $0.name == left.name } }.map { addOn($0.name, .addon, nil, $0.status) }
  }

  package static let columns: [PrintedColumn<AddOn>] = [
    .name, PrintedColumn("CLUSTER") { addOn, _ in addOn.spec.cluster.name },
    PrintedColumn("PHASE") { addOn, _ in addOn.status.phase.words },
    PrintedColumn("VERSION") { addOn, _ in addOn.status.version.isEmpty ? "-" : addOn.status.version },
    PrintedColumn("MESSAGE") { addOn, _ in addOn.status.message.isEmpty ? "-" : addOn.status.message },
  ]
}

extension SiteSnapshot {
  /// The add-ons of all clusters.
  package var addOns: [AddOn] { clusters.flatMap(addOns(of:)) }

  /// As they are shown: an earlier state is not passed off as the present one.
  package func addOns(of cluster: Cluster) -> [AddOn] {
    let reported = AddOn.of(cluster, profile: profiles.composed(for: cluster.spec))
    guard let observed = current(cluster).status.observed, observed.addOns != nil, !observed.apiHealthy else {
      return reported
    }
    return reported.map { addOn in
      var addOn = addOn
      addOn.status.message = "it was \(addOn.status.phase.words.lowercased()) when the API last responded"
      addOn.status.phase = .unknown
      return addOn
    }
  }
}

extension Kind {
  package static let addOn = Kind("AddOn")
}
