import EaselClusterAPI
import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// A cluster whose machines Cluster API creates: they are on none of the site's hosts.
struct ControllerScenarios {
  func site() throws -> PlaySite {
    let site = PlaySite(hosts: 2)
    try site.elsewhere(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
    var spec = Cluster.Spec(
      mode: .controller, profile: Cluster.ProfileReference(name: Profile.builtInName, version: ""),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 2),
      controlPlane: Cluster.ControlPlane(replicas: 3), pools: [Cluster.Pool(name: "workers", replicas: 2)])
    spec.infrastructure = Cluster.Infrastructure(environment: "aws", account: "demo")
    try site.elsewhere(.createCluster(name: "cloud", spec: spec, labels: [:]))
    return site
  }

  @Test func `backups that a cluster cannot have do not degrade it, and failed ones do`() {
    #expect(!Condition(type: "BackedUp", status: .no, reason: "NotSupported", since: .zero).isBad)
    #expect(Condition(type: "BackedUp", status: .no, reason: "DiskFull", since: .zero).isBad)
  }

  @Test func `its creation is followed step by step, and its pages show its machines`() async throws {
    let site = try site()
    site.advance(steps: 12)
    let player = Player(site, size: Size(width: 120, height: 40))
    await player.user.settle()
    await player.go("cluster cloud progress")
    #expect(player.shows("Wait for the first control plane") && player.shows("Pivot"), "\(player.screen)")
    site.finish()
    await player.look()
    await player.go("cluster cloud")
    for text in ["aws, account demo", "Pool workers      2/2 ready"] {
      #expect(player.shows(text), "\(player.screen)")
    }
    for _ in player.user.app.tabs?.titles ?? [] {
      await player.act("tab.next")
      #expect(player.shows("cloud"))
    }
    await player.go("cluster cloud nodes")
    #expect(player.shows("ready") && !player.shows("not ready"), "\(player.screen)")
    await player.press(.enter)
    #expect(player.open is ClusterDetailScreen, "there is no host to open")
    await player.act("node.drain")
    #expect(player.plan != nil, "\(player.screen)")
    await player.confirmPlan()
    site.finish()
    site.wait(seconds: 30)
    #expect(
      try site.snapshot().clusters.first?.status.observed?.nodes.count(where: \.cordoned) == 1, "\(player.screen)")
    site.finish()
    await player.look()
    let before = try Set(site.snapshot().machines.names)
    await player.go("cluster cloud nodes")
    await player.act("node.remove")
    #expect(player.shows("Cluster API then creates another machine"), "\(player.screen)")
    let machine = try #require(player.plan?.typed)
    await player.confirmPlan(name: machine)
    site.finish()
    await player.look()
    let after = try Set(site.snapshot().machines.names)
    #expect(after.count == before.count && before.subtracting(after) == [machine], "\(player.screen)")
  }

  @Test func `its Cluster API objects are a tree, with the conditions of the selected one`() async throws {
    let site = try site()
    site.finish()
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    await player.go("cluster cloud")
    await player.act("cluster.objects")
    await player.press(.down, .down, .down)
    try Golden.compare(player.user.grid, with: "cluster-objects.80x24")
  }

  @Test func `a kubeconfig is imported from a file, which must be named`() async throws {
    let site = try site()
    site.finish()
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    await player.go("cluster cloud")
    await player.act("cluster.kubeconfig")
    await player.act("form.next")
    #expect(player.problem(of: "file") == "required", "\(player.screen)")
  }

  @Test func `the autoscaler gets a range, and a paused cluster is resumed with the same key`() async throws {
    let site = try site()
    site.finish()
    let player = Player(site, size: Size(width: 120, height: 40))
    await player.user.settle()
    await player.go("scale cloud")
    await player.fill("pool0", "3..2")
    await player.act("form.next")
    #expect(player.problem(of: "pool0")?.contains("3..2 is not a range") == true, "\(player.screen)")
    await player.fill("pool0", "3..6")
    await player.act("form.next")
    #expect(player.shows("pool workers   1 new"), "\(player.screen)")
    await player.confirmPlan()
    site.finish()
    #expect(try site.cluster("cloud")?.status.workersReady == 3)

    for isPaused in [true, false] {
      await player.look()
      await player.go("cluster cloud")
      await player.act("cluster.pause")
      await player.confirmPlan()
      site.finish()
      #expect(try site.cluster("cloud")?.isPaused == isPaused, "\(player.screen)")
    }
  }

  @Test(arguments: ["aws", "azure", "gcp", "vsphere", "nutanix", "openstack", "maas", "dev"])
  func `it is created by keys in every environment, with its first account`(environment: String) async throws {
    let site = PlaySite(hosts: 1)
    let player = Player(site, size: Size(width: 80, height: 24))
    await player.user.settle()
    await player.act("cluster.create")
    await player.choose("place", environment)
    await player.act("form.next")
    await player.fill("name", "cloud")
    await player.act("form.next", "form.next")
    await player.choose("controlPlane", "3")
    await player.act("form.next")
    await player.fill("workers", "4")
    await player.act("form.next")
    #expect(player.open.plainForm?["environment.agentImage"] != nil, "\(player.screen)")
    await player.goOnToPlan()
    #expect(player.plan?.changes.intents.count == 2, "\(player.screen)")
    await player.confirmPlan()
    site.finish()
    let cluster = try site.cluster("cloud")
    #expect(
      cluster?.spec.infrastructure?.environment == environment && cluster?.status.workersReady == 4,
      "\(String(describing: cluster?.spec)) \(String(describing: cluster?.status.workersReady))")
  }

  @Test func `a wrong value of an environment's field is named at the field`() async throws {
    let player = Player(PlaySite(hosts: 1), size: Size(width: 80, height: 24))
    await player.openMachinesPage()
    await player.fill("environment.diskGiB", "3")
    await player.act("form.next")
    #expect(player.problem(of: "environment.diskGiB")?.contains("from 20") == true, "\(player.screen)")
  }

  @Test func `it is scaled beyond the free hosts`() async throws {
    let site = try site()
    site.finish()
    let player = Player(site, size: Size(width: 120, height: 40))
    await player.user.settle()
    await player.go("scale cloud")
    #expect(!player.shows("hosts free"), "\(player.screen)")
    await player.fill("pool0", "9")
    await player.act("form.next")
    await player.confirmPlan()
    site.finish()
    #expect(try site.cluster("cloud")?.status.workersReady == 9, "\(player.screen)")
  }
}

extension Player {
  /// The wizard for a cluster in the first environment, at the page with the environment's fields.
  func openMachinesPage() async {
    await user.settle()
    await act("cluster.create")
    await choose("place", Environment.all[0].name)
    await act("form.next")
    await fill("name", "cloud")
    for _ in 0..<4 { await act("form.next") }
  }
}
