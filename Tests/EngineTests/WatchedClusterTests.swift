import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import FoundationEssentials
import Testing

/// A cluster that someone else has created with kubeadm.
@Suite struct WatchedClusterTests {
  /// All that a watched cluster's hosts are asked to do. `WatchPlanTests` shows that their plans leave Kubernetes alone.
  private static let harmless: Set<TaskVerb> = [
    .takeOver, .readCredentials, .backup, .checkCluster, .reachHost, .releaseCluster, .releaseHost, .dismiss,
  ]

  private struct Watching {
    let scene: Scene
    var adoption: Adoption
    let earlierTasks: Set<UID>

    /// The site has created the cluster itself, and takes it for a stranger's.
    init() throws {
      scene = try Scene(hosts: 6)
      try scene.create(3, 1)
      let tasks = try scene.site.snapshot().tasks
      let published = try #require(tasks.last { $0.spec.verb == .publish })
      var cluster = try JSONDecoder().decode(
        PublishedCluster.self, from: Data(TaskDefinition.publish.input(of: published).definition.utf8))
      cluster.spec.origin = Cluster.Origin()
      earlierTasks = Set(tasks.map(\.uid))
      adoption = Adoption(cluster: cluster, ownerEpoch: 0)
      adoption.watch = Cluster.Watch(limits: [])
      try scene.site.store.write(epoch: nil) { writer in
        var own = try #require(try writer.object(Cluster.self, name: "edge"))
        (own.spec.origin, own.status.watch, own.status.agent) = (cluster.spec.origin, Cluster.Watch(limits: []), nil)
        try writer.put(own, expecting: own.metadata.resourceVersion)
      }
      try scene.site.replaceLeader()
      try #require(try scene.run(.adoptCluster(adoption)).status.phase == .succeeded)
    }

    func verbs() throws -> Set<TaskVerb> {
      Set(try scene.site.snapshot().tasks.filter { !earlierTasks.contains($0.uid) }.map(\.spec.verb))
    }
  }

  @Test func `a kubelet that is newer than its API server is named`() throws {
    let scene = try Watching().scene
    scene.site.world.edit(cluster: try scene.cluster().uid) {
      $0.nodes["h4"]?.kubelet = KubernetesVersion(major: 1, minor: 32, patch: 1)
    }
    try scene.site.settle(seconds: 120)
    let summaries = SiteFindings(try scene.site.snapshot()).all.map(\.finding.summary)
    #expect(summaries.contains { $0.hasPrefix("the kubelet of h4 is newer than the API server") }, "\(summaries)")
  }

  @Test func `whatever a user asks for is refused, or gives the hosts only harmless tasks`() throws {
    let watching = try Watching()
    let scene = watching.scene
    let machines = try scene.site.snapshot().machines
    var intents: [Intent] = WorkflowCommand.all.flatMap { command in
      ["edge-cp-2", "edge-workers-1"].map {
        .run(command.verb, cluster: "edge", machine: command.subject == .cluster ? nil : $0)
      }
    }
    // Only simulated hosts have a power button.
    intents += HostAction.allCases.filter { ![.upgrade, .powerOff, .powerOn].contains($0) }.map {
      .host($0, names: [machines[0].host?.name ?? ""])
    }
    intents += [
      .deleteCluster(name: "edge"), .removeMachine(cluster: "edge", machine: "edge-workers-1"),
      try scene.change { $0.pools[0].replicas = 2 }, try scene.change { $0.settings.kubelet.extraArgs["v"] = "2" },
      try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) },
    ]
    var accepted: Set<Operation.Verb> = []
    for intent in intents {
      if let operation = try? scene.run(intent, ifAny: true) { accepted.insert(operation.spec.verb) }
    }
    #expect(accepted == [.backupCluster, .checkCluster])
    #expect(try watching.verbs().subtracting(Self.harmless) == [])
  }

  @Test(arguments: SimulatedHost.Defect.allCases)
  func `no automation acts on a fault`(defect: SimulatedHost.Defect) throws {
    let watching = try Watching()
    let site = try UnattendedSite(watching.scene, ["repair": "all", "renew-certificates": "on"])
    site.site.checksStatus = false
    let worker = try #require(try site.site.snapshot().machines.first { !$0.isControlPlane }?.host?.uid)
    site.site.world.setDefect(defect, on: worker)
    try site.run(seconds: 7200)
    #expect(try watching.verbs().subtracting(Self.harmless) == [])
    #expect(site.site.world.hosts[worker]?.defects.contains(defect) == true)
  }

  @Test func `it is backed up every day, and a fault raises an alert`() throws {
    let watching = try Watching()
    let site = try UnattendedSite(watching.scene)
    site.site.checksStatus = false
    try site.run(seconds: 25 * 3600)
    // A simulated cluster is polled only after a change, and a poll starts a backup that is due.
    site.site.world.edit(cluster: try watching.scene.cluster().uid) { _ in }
    try site.run(seconds: 600)
    #expect(try site.site.snapshot().objects[Backup.self].contains { $0.spec.isScheduled == true })
    let worker = try #require(try site.site.snapshot().machines.first { !$0.isControlPlane }?.host?.uid)
    site.site.world.setDefect(.kubeletStopped, on: worker)
    try site.run(seconds: 900)
    #expect(site.firing.contains { "\($0)".contains("KubeletStopped") }, "\(site.firing)")
  }

  @Test func `it is not ready while a node cannot connect to the endpoint`() throws {
    let scene = try Watching().scene
    let site = try UnattendedSite(scene)
    site.site.checksStatus = false
    let uid = try scene.cluster().uid
    // The simulation repeats its last poll, and that of an adoption has no defects.
    try scene.run(.run(.checkCluster, cluster: "edge", machine: nil))
    site.site.world.edit(cluster: uid) { $0.objectDefects = [.init(.deadEndpoint, "api.example:6443")] }
    try site.run(seconds: 900)
    #expect(try scene.cluster().status.conditions["Ready"]?.status == .no)
    #expect(site.firing.contains { "\($0)".contains("EndpointDown") }, "\(site.firing)")
    site.site.world.edit(cluster: uid) { $0.objectDefects = nil }
    try site.run(seconds: 900)
    #expect(try scene.cluster().status.conditions["Ready"]?.status == .yes)
  }

  @Test func `a lost etcd is no reason to add a host`() throws {
    let scene = try Watching().scene
    try scene.run(.run(.backupCluster, cluster: "edge", machine: nil))
    for machine in try scene.site.snapshot().machines where machine.isControlPlane {
      scene.site.world.setDefect(.etcdDamaged, on: try #require(machine.host?.uid))
    }
    try scene.site.settle(seconds: 300)
    let commands = try scene.diagnosis().findings.map(\.command)
    #expect(!commands.isEmpty && !commands.contains("easel host add NAME"), "\(commands)")
  }

  @Test func `it is forgotten with its hosts`() throws {
    let watching = try Watching()
    #expect(try watching.scene.run(.forgetCluster(name: "edge")).status.phase == .succeeded)
    #expect(try watching.scene.site.snapshot().clusters.isEmpty)
    #expect(try watching.verbs().subtracting(Self.harmless) == [])
  }

  @Test func `forgetting removes nothing until each host has responded or is skipped`() throws {
    let watching = try Watching()
    let scene = watching.scene
    let worker = try #require(try scene.site.snapshot().machines.first { !$0.isControlPlane })
    scene.site.world.kill(try #require(worker.host?.uid))
    let stopped = try scene.run(.forgetCluster(name: "edge"))
    #expect(stopped.status.phase == .stopped)
    #expect(try watching.verbs().isDisjoint(with: [.releaseCluster, .releaseHost, .dismiss]))
    try scene.site.submit(.skip(operation: stopped.name, step: "reach-hosts", item: worker.name))
    try scene.site.settle(seconds: 600)
    #expect(try scene.site.snapshot().clusters.isEmpty)
  }

  @Test func `managing it does not succeed while its check fails`() throws {
    var watching = try Watching()
    let scene = watching.scene
    scene.site.world.edit(cluster: try scene.cluster().uid) { $0.failingPart = ClusterCheck.Part.allCases.last }
    watching.adoption.manages = true
    let status = try scene.run(.adoptCluster(watching.adoption)).status
    #expect(status.phase == .stopped && status.message.contains("(simulated)"))
  }

  @Test func `its diagnosis warns of certificates, with the command that renews each`() throws {
    let scene = try Watching().scene
    for (name, command) in [("admin.conf", "kubeadm certs renew all"), ("kubelet.conf", "kubeadm kubeconfig user")] {
      for (seconds, cause) in [(3600.0, Finding.Cause.certificatesExpiring), (-1, .certificatesExpired)] {
        var (site, cluster) = (try scene.site.snapshot(), try scene.cluster())
        cluster.status.observed?.certificates = [
          .init(node: "h1", name: name, expiresAt: site.now.adding(seconds: seconds))
        ]
        site.clusters = Objects([cluster])
        let finding = Diagnosis(of: cluster, in: site).findings.first
        #expect(finding?.cause == cause && finding?.command.contains(command) == true)
      }
    }
  }

  @Test func `the plans of a managed one name what Easel cannot keep`() throws {
    var watching = try Watching()
    let scene = watching.scene
    watching.adoption.manages = true
    try #require(try scene.run(.adoptCluster(watching.adoption)).status.phase == .succeeded)
    func warnings(_ intent: Intent) throws -> String {
      let plan = try Preview.of(intent, as: Actor(name: "test"), in: scene.site.snapshot())
      #expect(plan.completes, "\(plan.obstacles)")
      return plan.warnings?.joined() ?? ""
    }
    let upgrade = try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) }
    #expect(try warnings(upgrade).contains("the Deployment coredns") && !warnings(upgrade).contains("your DNS"))
    #expect(try warnings(.run(.replaceMachine, cluster: "edge", machine: "edge-cp-2")).contains("your DNS"))
  }

  @Test func `once it is managed, it is scaled and upgraded, and new hosts get a member's files first`() throws {
    var watching = try Watching()
    let scene = watching.scene
    watching.adoption.manages = true
    #expect(try scene.run(.adoptCluster(watching.adoption)).status.phase == .succeeded)
    #expect(try !scene.cluster().isWatched)
    let scaled = try scene.run(scene.change { ($0.pools[0].replicas, $0.pools[0].hosts) = (2, ["h5"]) })
    let steps = scaled.status.steps.filter { !$0.items.isEmpty }.map(\.name)
    #expect(scaled.status.phase == .succeeded, "\(scaled.status.message)")
    #expect(try #require(steps.firstIndex(of: "read-member-files")) < #require(steps.firstIndex(of: "prepare-hosts")))
    let upgrade = try scene.change { $0.kubernetesVersion = KubernetesVersion(major: 1, minor: 32, patch: 1) }
    #expect(try scene.run(upgrade).status.phase == .succeeded)
    #expect(scene.site.violations == [])
  }
}

extension Scene {
  @discardableResult
  fileprivate func run(_ intent: Intent, ifAny: Bool) throws -> Operation? {
    try site.submit(intent).operation.map { try site.run($0.name, limit: 900) }
  }
}
