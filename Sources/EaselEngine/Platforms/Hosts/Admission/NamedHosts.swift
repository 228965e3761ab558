package import EaselModel
internal import EaselPlans

/// The hosts that a cluster's definition names, and those that it will take.
extension IntentRules {
  /// Named hosts must exist and belong to nobody else. Whether enough are free is for the workflow, which can wait for them.
  func requireHosts(_ spec: Cluster.Spec, for cluster: Cluster?) throws {
    let paths =
      spec.controlPlane.hosts.enumerated().map { ("spec.controlPlane.hosts[\($0.offset)]", $0.element) }
      + spec.pools.enumerated().flatMap { pool in
        pool.element.hosts.enumerated().map { ("spec.pools[\(pool.offset)].hosts[\($0.offset)]", $0.element) }
      }
    let claims = paths.isEmpty ? [:] : site.claims
    for (path, name) in paths {
      guard let host = site.hosts.first(named: name) else {
        throw EaselError(
          .refused, .unknownHost, "there is no host \"\(name)\"", advice: "add it first: \(easel: "host add \(name)")",
          field: path)
      }
      if let claim = claims[host.uid], claim.cluster != cluster?.uid {
        let owner = site.clusters.first(claim.cluster)?.name ?? host.status.cluster ?? claim.cluster.text
        throw EaselError(
          .refused, .hostClaimed, "host \(name) is in use by cluster \(owner)",
          advice: "choose another host, or remove it from \(owner) first", field: path)
      }
      if claims[host.uid] == nil, let message = host.systemMismatch(with: spec) {
        throw EaselError(.refused, .systemDiffers, message, advice: "choose another host", field: path)
      }
      if let problem = host.addressProblem { throw EaselError(.refused, .invalidAddress, problem, field: path) }
      if cluster == nil, let (field, network) = ClusterValidation.ownNetwork(of: spec, holding: host) {
        throw EaselError(
          .refused, .overlap, "\(network) contains the address \(host.spec.address) of host \(name)",
          advice: "choose a network without hosts with \(networkOption(field)): it cannot be changed later",
          field: field)
      }
    }
  }
}

extension Cluster.Spec {
  /// A machine that is removed takes the name of its host with it.
  mutating func forgetHost(of machine: Machine) {
    controlPlane.hosts.removeAll { $0 == machine.host?.name }
    for index in pools.indices { pools[index].hosts.removeAll { $0 == machine.host?.name } }
  }

  /// The same with other numbers of machines, as scaling a cluster of a site sets them. Hosts whose machines go for it are named
  /// no more; nor are, where still more are named than machines asked for, those that carry none, the last ones first.
  ///
  /// - Parameter pools: the machines of each pool that changes; a pool that is not there is made.
  package func scaled(
    controlPlane: Int? = nil, pools sizes: [(name: String, size: PoolSize)] = [], _ cluster: Cluster,
    in site: SiteSnapshot
  ) -> Cluster.Spec {
    var spec = self
    if let controlPlane { spec.controlPlane.replicas = controlPlane }
    for (name, size) in sizes {
      if let index = spec.pools.firstIndex(where: { $0.name == name }) {
        spec.pools[index].size = size
      } else {
        spec.pools.append(newPool(name, size: size))
      }
    }
    let machines = site.machines.of(cluster.uid)
      .sorted { NaturalOrder.precedes($0.name, $1.name) }
    let going = RemovalChoice.machines(beyond: spec, of: machines, volumes: cluster.volumes) { machine in
      machine.host.flatMap { site.hosts.first($0.uid) }?.takesChanges ?? false
    }
    let gone = Set(going.compactMap { $0.host?.name })
    let standing = Set(machines.compactMap { $0.host?.name })
    func drop(_ hosts: inout [String], _ old: Int, _ new: Int) {
      guard new < old else { return }
      hosts.removeAll(where: gone.contains)
      while hosts.count > max(0, new), let idle = hosts.lastIndex(where: { !standing.contains($0) }) {
        hosts.remove(at: idle)
      }
    }
    drop(&spec.controlPlane.hosts, self.controlPlane.replicas, spec.controlPlane.replicas)
    for index in self.pools.indices {
      drop(&spec.pools[index].hosts, self.pools[index].replicas, spec.pools[index].replicas)
    }
    return spec
  }
}
