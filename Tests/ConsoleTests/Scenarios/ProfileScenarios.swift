import EaselModel
import EaselTerminal
import Synchronization
import Testing

@testable import EaselConsole

/// A cluster from a profile of one's own, and its way to the next version.
struct ProfileScenarios {
  private func profile(_ version: String, _ names: [String]) -> Intent {
    let layers = names.map { name in
      Profile.Layer(
        name: name, kind: .addon, version: version,
        manifests: [
          Profile.File(
            path: "\(name).yaml",
            text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(name)}\ndata: {greeting: \"${vars.greeting}\"}\n"
          )
        ])
    }
    return .importProfile(
      name: "stack",
      spec: Profile.Spec(
        version: version, distribution: "kubeadm",
        layers: [Profile.Layer(name: "kubernetes", kind: .kubernetes, version: "v1.30-v1.36")] + layers,
        variables: [
          Profile.Variable(name: "greeting", default: "hello", description: "What is said"),
          Profile.Variable(name: "size", type: .choice, choices: ["small", "large"], default: "small"),
          Profile.Variable(name: "password", required: true, masked: true),
        ]))
  }

  @Test(arguments: [(true, "edge@1.0.0"), (nil, "kubeadm")] as [(Bool?, String)])
  func `the wizard starts with the profile edge, unless the site's release lacks it`(hasEdge: Bool?, profile: String)
    async
  {
    let player = Player(PlaySite(hosts: 3)) { $0.fake.hasEdge = hasEdge }
    await player.user.settle()
    await player.act("cluster.create")
    await player.chooseOwnHosts()
    #expect(player.open.plainForm?.text(of: "profile") == profile)
    #expect(player.shows("with storage, ingress and metrics") == (hasEdge == true), "\(player.screen)")
  }

  @Test func `a cloud does not get the profile edge`() async throws {
    let site = PlaySite(hosts: 1)
    try site.elsewhere(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
    let player = Player(site) { $0.fake.hasEdge = true }
    await player.openMachinesPage()
    #expect(player.open.plainForm?["environment.region"] != nil, "\(player.screen)")
  }

  @Test func `the wizard asks for the variables of the profile, and hides secrets`() async throws {
    let site = PlaySite(hosts: 3)
    try site.elsewhere(profile("1.0.0", ["web", "sensors"]))
    let drafts = Player.Drafts()
    let player = Player(site, drafts: drafts)
    await player.user.settle()
    await player.act("cluster.create")
    await player.chooseOwnHosts()
    #expect(player.open.plainForm?.text(of: "profile") == "kubeadm")
    await player.fill("name", "edge")
    await player.choose("profile", "stack@1.0.0")
    for _ in 0..<5 where player.open.plainForm?["variable.greeting"] == nil { await player.act("form.next") }
    #expect(player.open.plainForm?.text(of: "variable.greeting") == "hello")
    await player.act("form.next")
    #expect(player.problem(of: "variable.password")?.contains("no value") == true, "a required secret")
    await player.fill("variable.greeting", "good morning")
    await player.choose("variable.size", "large")
    await player.fill("variable.password", "hunter2")
    #expect(!player.shows("hunter2") && player.shows("*******"))
    try Golden.compare(player.user.grid, with: "create-variables.80x24")
    #expect(drafts.kept.withLock { !"\($0)".contains("hunter2") })
    await player.act("form.next")
    let plan = try #require(player.plan)
    guard case .createCluster("edge", let spec, _) = plan.changes.only else {
      Issue.record("no plan for edge")
      return
    }
    #expect(spec.profile == Cluster.ProfileReference(name: "stack", version: "1.0.0"))
    #expect(spec.variables == ["greeting": "good morning", "size": "large"])
    let command = CommandText.text(plan.changes, site: nil) { _ in "" }
    #expect(
      command.contains("--profile stack@1.0.0 --set 'greeting=good morning' --set size=large --set-file password=-"))
    await player.confirmPlan()
    site.finish()
    #expect(try site.cluster("edge")?.status.phase == .running)
    #expect(site.secrets.withLock { $0 } == ["edge": ["password"]])
  }

  @Test func `a cluster changes to another version of its profile after a plan by layers`() async throws {
    let site = PlaySite(hosts: 2)
    try site.elsewhere(profile("1.0.0", ["web", "sensors"]))
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "stack", version: "1.0.0"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4))
    _ = try site.submit(
      [.createCluster(name: "edge", spec: spec, labels: [:])],
      as: Actor(name: "bob")
    ) { $1 }
    site.finish()
    let player = Player(site)
    await player.user.settle()
    await player.go("cluster edge profile")
    #expect(player.shows("web") && player.shows("Healthy"), "\(player.screen)")
    try Golden.compare(player.user.grid, with: "cluster-add-ons.80x24")
    await player.act("addon.logs")
    await player.press(.character("2"))
    #expect(player.shows("sensors-0/main: serves edge"), "\(player.screen)")
    await player.press(.escape)
    await player.act("cluster.change-profile")
    #expect(player.shows("no other version of stack"), "\(player.screen)")

    try site.elsewhere(profile("1.1.0", ["web", "heartbeat"]))
    await player.look()
    await player.go("profile stack@1.1.0")
    #expect(player.shows("heartbeat") && player.shows("used by edge"), "\(player.screen)")
    try Golden.compare(player.user.grid, with: "profile.80x24")
    await player.go("change-profile edge")
    #expect(player.shows("adds heartbeat; changes web; removes sensors"), "\(player.screen)")
    try Golden.compare(player.user.grid, with: "upgrade-profile.80x24")
    await player.act("form.next")
    try Golden.compare(player.user.grid, with: "plan-profile.80x24")
    #expect(player.shows("sensors") && player.shows("remove"), "\(player.screen)")
    await player.confirmPlan()
    site.finish()
    await player.user.settle()
    #expect(
      try #require(try site.cluster("edge")).status.observed?.addOns?.map(\.name).sorted() == ["heartbeat", "web"])
  }
}
