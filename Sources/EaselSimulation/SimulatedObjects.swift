internal import EaselClusterAPI
package import EaselModel

extension ManagedObject {
  /// What the API server of a simulated cluster would have: the objects of its definition, and its machines.
  package static func simulated(of cluster: Cluster, in site: SiteSnapshot) -> [ManagedObject] {
    guard let blueprint = Blueprint(of: cluster, in: site) else { return [] }
    let machines = site.machines.filter { $0.spec.cluster.uid == cluster.uid }
    func isReady(_ machine: Machine) -> Bool { machine.status.phase == .running }
    func complete(_ json: JSON, below owner: String?, ready: Int, of count: Int, since: Timestamp) -> JSON {
      var object = json
      object.metadata.uid = .string("\(json.kind.string ?? "")/\(json.metadata.name.string ?? "")")
      if let owner { object.metadata.ownerReferences = [["uid": .string(owner)]] }
      // An autoscaled pool's definition has no number.
      if json.kind == "MachineDeployment" { object.spec.replicas = .int(count) }
      let isReady = ready == count
      object.status = [
        "readyReplicas": .int(ready),
        "conditions": [
          [
            "type": "Ready", "status": isReady ? "True" : "False", "reason": isReady ? "Simulated" : "MachinesNotReady",
            "lastTransitionTime": .string("\(since)"),
          ]
        ],
      ]
      return object
    }
    let top = "Cluster/\(cluster.name)"
    let defined = blueprint.objects.filter { $0.kind.string?.hasSuffix("Template") == false }.map { object in
      let name = object.metadata.name.string ?? ""
      let own = machines.filter { machine in
        switch object.kind {
        case "KubeadmControlPlane": machine.isControlPlane
        case "MachineDeployment": machine.spec.pool == Cluster.pool(of: name, in: cluster.name)
        default: false
        }
      }
      return complete(
        object, below: object.kind == "Cluster" ? nil : top, ready: own.count(where: isReady), of: own.count,
        since: cluster.metadata.createdAt)
    }
    let created = machines.map { machine in
      let owner =
        machine.spec.pool.map { "MachineDeployment/\(cluster.name)-\($0)" }
        ?? "KubeadmControlPlane/\(cluster.name)-control-plane"
      let object: JSON = ["kind": "Machine", "metadata": ["name": .string(machine.name)]]
      return complete(
        object, below: owner, ready: isReady(machine) ? 1 : 0, of: 1,
        since: machine.status.joinedAt ?? machine.metadata.createdAt)
    }
    return tree(defined + created)
  }
}
