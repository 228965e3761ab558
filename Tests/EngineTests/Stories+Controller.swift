import EaselPlans
import EaselEngine
import EaselModel
import EaselSimulation

/// Clusters whose machines Cluster API creates.
extension Story {
  static let controller: [Story] = [
    Story("create in an environment", hosts: 1) { try $0.createInEnvironment(3, 3) },
    Story("scale and upgrade in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(1, 3)
      try scene.run(scene.change("cloud") { $0.pools[0].replicas = 1 })
      try scene.run(scene.change("cloud") { $0.controlPlane.replicas = 3 })
      try scene.run(scene.change("cloud") { $0.kubernetesVersion = KubernetesVersion("v1.35.1")! })
    },
    Story("autoscale a pool in an environment, and pause the cluster", hosts: 1) { scene in
      try scene.createInEnvironment(1, 1)
      try scene.run(scene.change("cloud") { $0.pools[0].size = PoolSize(2, upTo: 4) })
      try scene.run(scene.change("cloud") { $0.infrastructure?.paused = true })
      for intent in [try scene.change("cloud") { $0.pools[0].size = 1 }, .deleteCluster(name: "cloud")] {
        do { try scene.site.submit(intent) } catch { scene.site.note("refused: \(error)") }
      }
      try scene.run(
        scene.change("cloud") {
          $0.infrastructure?.paused = nil
          $0.pools[0].size = 1
        })
    },
    Story("renew certificates in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(3, 1)
      try scene.run(.run(.renewCertificates, cluster: "cloud"))
    },
    Story("replace a worker and a control plane in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(3, 1)
      for role in [Machine.Role.worker, .controlPlane] {
        let machine = try scene.machines().first { $0.spec.role == role }
        try scene.run(.run(.replaceMachine, cluster: "cloud", machine: machine?.name ?? ""))
      }
    },
    Story("scale and upgrade an adopted cluster", hosts: 1) { scene in
      try scene.createInEnvironment(1, 2)
      try scene.pretendAdopted()
      try scene.run(scene.change("cloud") { $0.pools[0].replicas = 1 })
      try scene.run(scene.change("cloud") { $0.kubernetesVersion = KubernetesVersion("v1.35.1")! })
      let asked = try scene.site.snapshot().tasks.filter { $0.spec.verb.rawValue == "apply-objects" }.suffix(3)
      for task in asked { scene.site.note("asked for \((task.input as? ApplyInput)?.definition ?? "nothing")") }
    },
    Story("delete in an environment that keeps a volume", hosts: 1) { scene in
      let stopped = try scene.deleteKeepingVolume()
      scene.site.world.keepInEnvironment(nil, of: stopped.spec.target.uid)
      try scene.site.submit(.retry(operation: stopped.name, step: nil, item: nil))
      _ = try scene.site.run(stopped.name)
    },
    Story("delete in an environment and leave a volume there", hosts: 1) { scene in
      let stopped = try scene.deleteKeepingVolume()
      try scene.site.submit(.skip(operation: stopped.name, step: "take-inventory", item: "cloud"))
      _ = try scene.site.run(stopped.name)
    },
    Story("abort a creation in an environment before the pivot", hosts: 1) { scene in
      try scene.createInEnvironment(3, 3, abortingAt: "first-control-plane")
    },
    Story("abort a creation in an environment after the pivot", hosts: 1) { scene in
      try scene.createInEnvironment(3, 3, abortingAt: "full-control-plane")
      try scene.site.settle()
    },
    Story("abort a deletion in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(1, 0)
      try scene.abort(scene.site.submit(.deleteCluster(name: "cloud")), at: "pivot-back")
      scene.site.note("the cluster manages itself: \(try scene.cluster("cloud").status.pivotedAt != nil)")
    },
    Story("resize a pool while the cluster is created in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(1, 1, until: "pivot")
      try scene.site.submit(scene.change("cloud") { $0.pools[0].replicas = 2 })
      try scene.site.settle()
    },
    Story("abort a scale in an environment", hosts: 1) { scene in
      try scene.createInEnvironment(1, 1)
      let scale = try scene.site.submit(scene.change("cloud") { $0.pools[0].replicas = 5 })
      try scene.abort(scale, at: "worker-pools")
    },
  ]
}

extension Scene {
  func createInEnvironment(
    _ planes: Int, _ workers: Int, abortingAt step: String? = nil, until last: String? = nil
  ) throws {
    if try site.snapshot().accounts.isEmpty {
      try site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
    }
    var spec = spec(planes, workers, "v1.34.4")
    spec.mode = .controller
    spec.infrastructure = Cluster.Infrastructure(environment: "aws", account: "demo")
    let creation = try site.submit(.createCluster(name: "cloud", spec: spec, labels: [:]))
    if let step { return try abort(creation, at: step) }
    if let last { return try reach(last, of: creation) }
    _ = try site.run(creation.operation?.name ?? "")
  }

  /// As if others had created it.
  fileprivate func pretendAdopted() throws {
    var cluster = try cluster("cloud")
    cluster.status.adopted = Cluster.Adopted(
      namespace: "default", controlPlane: "cloud-control-plane", deployments: ["cloud-workers"])
    try site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
  }

  /// Deletes a cluster of which a volume is left.
  fileprivate func deleteKeepingVolume() throws -> Operation {
    try createInEnvironment(1, 0)
    try site.world.keepInEnvironment("volume pvc-1", of: cluster("cloud").uid)
    return try run(.deleteCluster(name: "cloud"))
  }

  /// Aborts an operation once it has come to a step.
  func abort(_ submission: Submission, at step: String) throws {
    let name = submission.operation?.name ?? ""
    try reach(step, of: submission)
    try site.submit(.abort(operation: name))
    _ = try site.run(name)
  }

  private func reach(_ step: String, of submission: Submission) throws {
    let name = submission.operation?.name ?? ""
    _ = try runUntil { try operation(name).status.steps.contains { $0.name == step && $0.state == .doing } }
  }
}
