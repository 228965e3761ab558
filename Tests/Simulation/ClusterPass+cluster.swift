import EaselKube
import EaselModel

/// The controllers of the Cluster, its infrastructure and its control plane.
extension ClusterPass {
  mutating func reconcileCluster() {
    let workers = objects.filter { $0.kind == .machineDeployment || $0.kind == .machineSet }
    let infrastructure = first(.devCluster, cluster.spec.infrastructureRef.name)
    if cluster.isBeingDeleted {
      let left = [
        ("WaitingForWorkersDeletion", workers), ("WaitingForControlPlaneDeletion", [plane].compactMap(\.self)),
        ("WaitingForInfrastructureDeletion", [infrastructure].compactMap(\.self)),
      ].first { !$0.1.isEmpty }
      if left == nil, cluster.condition("InfrastructureReady")?.status == "False" { return release(cluster) }
      delete(left?.1 ?? [])
      return report(
        cluster,
        [Condition("Deleting", true, left?.0 ?? "DeletionCompleted")]
          + (infrastructure == nil ? [Condition("InfrastructureReady", false)] : []), ["phase": "Deleting"])
    }
    own(infrastructure, by: cluster)
    own(plane, by: cluster)
    for check in objects where check.kind == .healthCheck { own(check, by: cluster) }
    let isProvisioned = infrastructure?.status.initialization.provisioned == true
    let hasEndpoint = cluster.spec.controlPlaneEndpoint != .null
    let planeIsUp = plane?.condition("Available")?.status == "True"
    let workersAreUp = workers.allSatisfy { $0.condition("Available")?.status == "True" }
    var fields: JSON = ["phase": isProvisioned && hasEndpoint ? "Provisioned" : "Provisioning"]
    if isProvisioned, hasEndpoint { fields.initialization.infrastructureProvisioned = true }
    if isInitialized { fields.initialization.controlPlaneInitialized = true }
    report(
      cluster,
      [
        Condition("Available", isInitialized && planeIsUp && workersAreUp),
        Condition("RemoteConnectionProbe", isInitialized), Condition("InfrastructureReady", isProvisioned),
        Condition("ControlPlaneInitialized", isInitialized), Condition("ControlPlaneAvailable", planeIsUp),
        Condition("WorkersAvailable", workersAreUp), Condition("Deleting", false, "NotDeleting"),
      ], fields)
    if isProvisioned, !hasEndpoint, let infrastructure {
      changes.append(.patch(cluster, ["spec": ["controlPlaneEndpoint": infrastructure.spec.controlPlaneEndpoint]]))
    }
  }

  mutating func reconcileInfrastructure(_ object: KubeObject) {
    if object.isBeingDeleted { return release(object) }
    guard object.spec.controlPlaneEndpoint != .null else {
      let endpoint = settings.endpoint(cluster.name)
      let fields: JSON = ["host": .string(endpoint.host), "port": .int(endpoint.port)]
      return changes.append(.patch(object, ["spec": ["controlPlaneEndpoint": fields]]))
    }
    report(object, [Condition("Ready", true)], ["initialization": ["provisioned": true]])
  }

  mutating func reconcileControlPlane(_ plane: KubeObject) {
    let machines = owned(by: plane, .machine)
    if plane.isBeingDeleted {
      if machines.isEmpty { return release(plane) }
      delete(machines)
      return report(plane, [Condition("Available", false), Condition("Deleting", true)])
    }
    let template = first(.devMachineTemplate, plane.spec.machineTemplate.spec.infrastructureRef.name)
    own(template, by: cluster)
    let rolloutAfter = plane.spec.rollout.after.string.flatMap { Timestamp($0) } ?? .zero
    let current = machines.filter {
      isUpToDate($0, plane.spec.version, [template]) && $0.createdAt >= rolloutAfter
    }
    for machine in machines { reportUpToDate(machine, current) }
    let apiServers = machines.filter { $0.condition("InfrastructureReady")?.status == "True" }
    let wasInitialized = plane.status.initialization != .null
    let initialized = wasInitialized || !apiServers.isEmpty
    let wanted = plane.spec.replicas.int ?? 1
    defer {
      report(
        plane,
        [
          Condition("Available", wasInitialized && !apiServers.isEmpty), Condition("Initialized", initialized),
          Condition("ScalingUp", machines.count < wanted), Condition("MachinesReady", areReady(machines)),
          Condition("Deleting", false, "NotDeleting"),
        ],
        counts(machines, current).merging(initialized ? ["initialization": ["controlPlaneInitialized": true]] : [:]))
    }
    guard cluster.status.initialization.infrastructureProvisioned == true, let template else { return }
    if createSecrets(plane) { return }
    // One after the other: each change leaves a healthy etcd.
    let areHealthy = machines.allSatisfy {
      !$0.isBeingDeleted && $0.status.phase == "Running" && $0.condition("InfrastructureReady")?.status == "True"
    }
    guard areHealthy else { return }
    if current.count < wanted, machines.count <= wanted {
      createMachine(
        owner: plane, plane.spec.version, template, plane.spec.kubeadmConfigSpec,
        ["cluster.x-k8s.io/control-plane": ""])
    } else if machines.count > wanted {
      let outdated = machines.first { machine in !current.contains { $0.uid == machine.uid } }
      delete([outdated ?? machines[0]])
    }
  }

  private mutating func createSecrets(_ plane: KubeObject) -> Bool {
    let missing = ["ca", "sa", "proxy", "etcd", "kubeconfig"].filter {
      first(.secret, .string("\(cluster.name)-\($0)")) == nil
    }
    for name in missing {
      let value = name == "kubeconfig" ? settings.kubeconfig(cluster.name) : "simulated"
      changes.append(
        .create(
          new(
            .secret, "\(cluster.name)-\(name)", owner: plane,
            ["type": "cluster.x-k8s.io/secret", "stringData": ["value": .string(value)]])))
    }
    return !missing.isEmpty
  }
}

extension JSON {
  func merging(_ other: JSON) -> JSON { .object((object ?? [:]).merging(other.object ?? [:]) { $1 }) }
}
