import EaselKube
import EaselModel

/// The site's copy of what a cluster has in its environment, and of its authorities. With it, a management cluster can delete the
/// machines of a cluster that is gone, and create new ones behind the same endpoint.
///
/// It lacks everything that would create a machine.
package struct ObjectCopy: Codable, Sendable {
  /// Owners first, and the Cluster before all.
  var objects: [JSON]
  /// By provider ID, which use of a machine the copy is about, where the environment hands out the same machine again.
  package var deployments: [String: String] = [:]

  package var providerIDs: Set<String> { Set(objects.compactMap(\.spec.providerID.string)) }

  package init(of name: String, in namespace: String, on source: ManagementCluster) async throws {
    guard let found = ClusterObjects(of: name, in: try await source.objects(in: namespace)),
      try Journal(of: found.cluster) == nil
    else {
      throw EaselError(.refused, .beingMoved, "the Cluster API objects of \(name) are being moved, or are elsewhere")
    }
    self.init(found)
  }

  init(_ found: ClusterObjects) {
    let authorities = ["ca", "etcd", "proxy", "sa"].map { "\(found.cluster.name)-\($0)" }
    objects = found.own.compactMap { object in
      var json = object.json
      json.metadata.managedFields = .null
      if object.kind.apiVersion == "v1" { return authorities.contains(object.name) ? json : nil }
      let isClusterAPIs = ["", "bootstrap.", "controlplane.", "addons."].contains {
        object.kind.apiVersion.hasPrefix("\($0)cluster.x-k8s.io/")
      }
      guard isClusterAPIs else { return object.kind.name.hasSuffix("Template") ? nil : json }
      // Without a status, a Machine has no node to drain. Its hooks are those of a control plane that is not copied.
      (json.status, json.metadata.annotations) = (.null, .null)
      return object.isCluster || object.kind.name == "Machine" ? json : nil
    }
  }

  /// Leaves out a machine that is no longer the cluster's.
  package mutating func remove(providerID: String) {
    let names = objects.filter { $0.spec.providerID.string == providerID }.map(\.metadata.name)
    objects.removeAll { names.contains($0.metadata.name) }
  }

  /// Creates the objects, with the Cluster paused. It can be repeated until that is resumed.
  package func create(on target: ManagementCluster) async throws {
    var uids: [String: String] = [:]
    var owner = JSON.null
    for object in objects.map({ KubeObject($0) }) {
      var copy = object.copy(owners: uids)
      if object.isCluster {
        copy.json.spec.paused = true
      } else if copy.owners.isEmpty {
        copy.json.metadata.ownerReferences = [owner]
      }
      let created = try await target.client.createIfMissing(copy)
      uids[object.uid] = created.uid
      if object.isCluster {
        owner = [
          "apiVersion": copy.json.apiVersion, "kind": "Cluster", "name": copy.metadata.name,
          "uid": .string(created.uid),
        ]
      }
      if object.status != .null { try await target.copyStatus(of: object) }
    }
  }
}

extension ManagedCluster {
  package func setPaused(_ isPaused: Bool) async throws {
    try await client.patch(Self.clusterKind, name, in: namespace, ["spec": ["paused": .bool(isPaused)]])
  }

  /// Deletes all machines without a drain. The networks, the endpoint and the authorities stay, and the next control plane starts a new etcd.
  package func deleteMachines(within limit: Int, report: @escaping @Sendable (String) -> Void) async throws {
    let skips = ["node-draining", "wait-for-node-volume-detach"].map {
      ("machine.cluster.x-k8s.io/exclude-\($0)", JSON.string(""))
    }
    try await ProgressWait(limit: limit, advice: "in the management cluster, \(await logAdvice())", report: report).wait
    {
      var left: [KubeObject] = []
      for kind in [Self.healthCheck, Self.machineDeployment, Self.controlPlane, Self.machine] {
        left += try await client.list(kind, in: namespace, labels: labels).objects
      }
      for object in left where !object.isBeingDeleted {
        _ = try? await client.patch(
          object.kind, object.name, in: namespace,
          ["metadata": ["annotations": .object(Dictionary(uniqueKeysWithValues: skips))]])
        try await client.delete(object.kind, object.name, in: namespace)
      }
      try await setPaused(false)
      let machines = left.filter { $0.kind == Self.machine }
      let failure = await firstFailure(of: machines)
      return left.isEmpty ? nil : "\(machines.count) machines left" + (failure.map { ": \($0)" } ?? "")
    }
    // Cluster API never resets these itself.
    let status = JSON.object(["conditions": .null, "deprecated": .null, "initialization": .null])
    try await client.patch(Self.clusterKind, name, in: namespace, below: "status", ["status": status])
  }
}
