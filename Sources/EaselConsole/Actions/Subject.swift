internal import EaselModel
internal import EaselTerminal

/// The object that a screen shows, or has selected. A node is named by its machine, and a profile with its version.
struct Subject: Sendable, Equatable {
  let kind: Kind
  let name: String

  /// The cluster that it is, belongs to, or changes.
  func cluster(in site: SiteView) -> Cluster? {
    switch kind {
    case .cluster: site.cluster(name)
    case .machine: site.machine(name).flatMap { site.cluster($0.spec.cluster.name) }
    case .host: site.host(name)?.status.cluster.flatMap(site.cluster)
    case .operation: site.operation(name).flatMap { site.snapshot.clusters.first($0.spec.target.uid) }
    default: nil
    }
  }

  /// The operation that it is, or that changes its cluster now.
  func operation(in site: SiteView) -> Operation? {
    kind == .operation ? site.operation(name) : cluster(in: site)?.status.operation.flatMap(site.operation)
  }
}

extension ActionID {
  /// The kind of object that the first part of its name stands for.
  var kind: Kind? {
    switch rawValue.prefix(while: { $0 != "." }) {
    case "cluster": .cluster
    case "node": .machine
    case "host": .host
    case "operation": .operation
    case "profile": .profile
    case "membership": .membership
    default: nil
    }
  }
}

extension Subject {
  /// Nil unless the intent creates a cluster or a profile.
  init?(createdBy intent: Intent) {
    switch intent {
    case .createCluster(let name, _, _): self.init(kind: .cluster, name: name)
    case .importProfile(let name, let spec):
      self.init(kind: .profile, name: Cluster.ProfileReference(name: name, version: spec.version).text)
    default: return nil
    }
  }
}
