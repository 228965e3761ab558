import EaselSiteAPI
import EaselSimulation
import EaselTerminal
import Synchronization
import Testing

@testable import EaselCLI
@testable import EaselConsole
@testable import EaselModel

/// Building, editing and rolling out profiles.
struct ProfileTabScenarios {
  private let site = PlaySite(hosts: 3)

  private func profile(_ name: String, _ version: String, kind: Profile.Layer.Kind = .addon) -> Profile.Spec {
    let file = Profile.File(path: "a.yaml", text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: \(name)}}")
    return Profile.Spec(
      version: version, distribution: "kubeadm",
      layers: [.init(name: name, kind: kind, version: version, manifests: [file])])
  }

  private func spec(addOns: [String]) -> Cluster.Spec {
    var spec = Cluster.Spec(
      profile: .init(name: "base", version: "1"), kubernetesVersion: KubernetesVersion(major: 1, minor: 31, patch: 4))
    spec.addOnProfiles = addOns.map { .init(name: $0, version: "1") }
    return spec
  }

  /// Three clusters with the add-on profile web 1, and a rollout of web 2 that starts with b.
  private func startRollout() async throws {
    for (name, version) in [("base", "1"), ("web", "1"), ("web", "2")] {
      try site.elsewhere(.importProfile(name: name, spec: profile(name, version)))
    }
    for name in ["a", "b", "c"] {
      try site.elsewhere(.createCluster(name: name, spec: spec(addOns: ["web"]), labels: [:]))
    }
    site.finish()
    let player = Player(site)
    await player.user.settle()
    await player.go("profile web@2")
    await player.act("profile.rollout")
    await player.choose("first", "b")
    try Golden.compare(player.user.grid, with: "profile-rollout.80x24")
    await player.act("form.next")
    let plan = try #require(player.plan)
    #expect(CommandText.text(plan.changes, site: nil) { _ in "" } == "easel rollout profile web@2 --first b")
    await player.confirmPlan()
  }

  private func installed() throws -> [String] {
    try site.snapshot().clusters.map { cluster in
      (cluster.status.observed?.addOns ?? []).map { "\($0.name) \($0.version) \($0.phase.rawValue)" }.joined(
        separator: ", ")
    }
  }

  private func rollout() throws -> [Operation] {
    try site.snapshot().operations.filter { $0.spec.before != nil }.sorted { $0.spec.target.name < $1.spec.target.name }
  }

  @Test func `a rollout changes one cluster after another`() async throws {
    try await startRollout()
    site.finish()
    #expect(try installed() == Array(repeating: "base 1 Healthy, web 2 Healthy", count: 3))
    let ends = try rollout().compactMap(\.status.finishedAt)
    #expect(ends.count == 3 && ends[1] < ends[0] && ends[0] < ends[2])
  }

  @Test func `a failure in the first cluster stops the rollout, and an abort ends it`() async throws {
    try await startRollout()
    site.strike(cluster: "b") { $0.setDefect("it crashes", ofLayer: "web@2", in: $1) }
    site.wait(seconds: 3600)
    #expect(try rollout()[1].status.phase == .stopped)
    let before = "base 1 Healthy, web 1 Healthy"
    #expect(try installed() == [before, "base 1 Healthy, web 2 Failed", before])
    try site.elsewhere(.abort(operation: rollout()[1].name))
    site.finish()
    #expect(try rollout().map(\.status.phase) == [.aborted, .aborted, .aborted])
    #expect(try site.snapshot().clusters.map(\.spec.addOnProfiles[0].version) == ["1", "2", "1"])
    #expect(try installed()[0] == before && installed()[2] == before)
  }

  @Test func `an add-on profile has no pod network, and cannot be deleted while it is used`() throws {
    try site.elsewhere(.importProfile(name: "base", spec: profile("base", "1")))
    try site.elsewhere(.importProfile(name: "web", spec: profile("web", "1")))
    try site.elsewhere(.importProfile(name: "pods", spec: profile("pods", "1", kind: .network)))
    let refusal = #expect(throws: EaselError.self) {
      try site.elsewhere(.createCluster(name: "a", spec: spec(addOns: ["pods"]), labels: [:]))
    }
    #expect(refusal?.code == "NotAnAddOnProfile")
    try site.elsewhere(.createCluster(name: "a", spec: spec(addOns: ["web"]), labels: [:]))
    #expect(
      #expect(throws: EaselError.self) { try site.elsewhere(.deleteProfile(name: "web@1")) }?.code == "ProfileInUse")
  }

  @Test func `add-on profiles are chosen in the wizard, and changed later`() async throws {
    for (name, version) in [("logs", "1"), ("web", "1"), ("web", "2")] {
      var spec = profile(name, version)
      if name == "logs" { spec.variables = [Profile.Variable(name: "target", required: true)] }
      try site.elsewhere(.importProfile(name: name, spec: spec))
    }
    let player = Player(site)
    await player.user.settle()
    await player.act("cluster.create")
    await player.chooseOwnHosts()
    await player.fill("name", "edge")
    for name in ["web@2", "logs@1", "web@1"] { await player.choose("addOnProfiles", name) }
    try Golden.compare(player.user.grid, with: "create-add-on-profiles.80x24")
    await player.act("form.next", "form.next", "form.next", "form.next")
    await player.fill("variable.target", "archive")
    await player.act("form.next")
    await player.confirmPlan()
    site.finish()
    #expect(try installed() == ["web 1 Healthy, logs 1 Healthy"])

    await player.look()
    await player.go("change-profile edge")
    await player.act("form.next")
    #expect(player.shows("choose another version"), "\(player.screen)")
    for name in ["web@2", "logs@1"] { await player.choose("addOnProfiles", name) }
    try Golden.compare(player.user.grid, with: "upgrade-add-on-profiles.80x24")
    await player.act("form.next")
    let command = CommandText.text(try #require(player.plan).changes, site: try site.snapshot()) { _ in "" }
    #expect(command == "easel upgrade cluster edge --addon-profile web@2 --remove-addon-profile logs")
    await player.confirmPlan()
    site.finish()
    #expect(try installed() == ["web 2 Healthy"])

    await player.look()
    await player.go("change-profile edge")
    await player.choose("addOnProfiles", "web@2")
    await player.act("form.next")
    #expect(player.shows("Layers") && player.shows("remove"), "the plan names the last one too: \(player.screen)")
  }

  @Test func `another version shows its own defaults`() async throws {
    for version in ["1", "2", "3"] {
      var spec = profile("base", version)
      if version != "1" { spec.variables = [Profile.Variable(name: "size", default: "of \(version)")] }
      try site.elsewhere(.importProfile(name: "base", spec: spec))
    }
    try site.elsewhere(.createCluster(name: "a", spec: spec(addOns: []), labels: [:]))
    site.finish()
    let player = Player(site)
    await player.user.settle()
    await player.go("change-profile a")
    await player.choose("version", "2")
    #expect(player.open.plainForm?.text(of: "variable.size") == "of 2")
  }

  @Test func `packs are picked and ordered, their values edited, and the folder is added`() async throws {
    let calls = Calls()
    let spec = profile("shop", "1.0.0")
    let player = Player(site) { environment in
      environment.editor = ["vi"]
      environment.fake.storedPacks = ["cilium", "longhorn", "traefik"].map {
        Pack(name: $0, description: "About \($0)", kind: .addon, givenVersions: ["1"])
      }
      environment.fake.createProfile = { folder, origin, version in
        calls.all.withLock { $0.append("\(folder) \(origin) \(version)") }
        return CreatedProfileFolder(
          path: "/srv/shop", files: ["traefik-values.yaml", "profile.yaml"], notes: ["longhorn needs open-iscsi"])
      }
      environment.fake.runProgram = { _ in 0 }
      environment.fake.readFile = { _ in "" }
      environment.fake.readDefinitions = { _, _ in
        let profile = Profile(metadata: Metadata(name: "shop@1.0.0", uid: "", createdAt: .zero), spec: spec)
        return DefinitionReading(objects: [.init(record: Record(profile), statedGeneration: nil) { $0 }])
      }
    }
    player.user.runs = { words in
      calls.all.withLock { $0.append(words.joined(separator: " ")) }
      return 0
    }
    await player.user.settle()
    await player.go("profiles")
    await player.act("profile.create")
    await player.fill("name", "shop")
    await player.focus("packs")
    await player.press(.down, .down, .space, .up, .up, .space)
    #expect(player.open.plainForm?.text(of: "order") == "traefik cilium")
    for (typed, order) in [("lon ", "traefik cilium longhorn"), ("horn ", "traefik cilium")] {
      await player.type(typed)
      #expect(player.open.plainForm?.text(of: "order") == order)
    }
    await player.fill("order", "traefik longhorn@2")
    #expect(player.open.plainForm?.text(of: "packs") == "longhorn,traefik")
    try Golden.compare(player.user.grid, with: "profile-builder.80x24")
    await player.act("form.next")
    try Golden.compare(player.user.grid, with: "profile-folder.80x24")
    await player.act("open", "profile.add")
    await player.confirmPlan()
    #expect(
      calls.all.withLock { $0 } == [
        #"shop packs(["traefik", "longhorn@2"], name: "shop") 1.0.0"#, "vi /srv/shop/traefik-values.yaml",
      ])
    #expect(try site.snapshot().profiles.first(meaning: "shop") != nil)

    await player.go("profile shop@1.0.0")
    await player.act("profile.version")
    #expect(
      player.open.plainForm?.text(of: "version") == "1.0.1" && player.open.plainForm?.text(of: "folder") == "shop-1.0.1"
    )
  }

  private final class Calls: Sendable { let all = Mutex<[String]>([]) }

  /// The cluster a with the add-on profile web in one of the versions 1 and 2, and a console at the other.
  private func playerAtOtherVersion(than used: String, second: Profile.Spec) async throws -> Player {
    try site.elsewhere(.importProfile(name: "base", spec: profile("base", "1")))
    try site.elsewhere(.importProfile(name: "web", spec: profile("web", "1")))
    try site.elsewhere(.importProfile(name: "web", spec: second))
    var spec = spec(addOns: ["web"])
    spec.addOnProfiles[0].version = used
    try site.elsewhere(.createCluster(name: "a", spec: spec, labels: [:]))
    site.finish()
    let player = Player(site) { $0.commandLine = EmbeddedCommandLine(site: SiteSession()) }
    await player.user.settle()
    await player.go("profile web@\(used == "1" ? "2" : "1")")
    return player
  }

  @Test func `a rollout that lacks a value leads to the upgrade that can set it`() async throws {
    var second = profile("web", "2")
    second.variables = [.init(name: "domain", required: true), .init(name: "port", required: true)]
    let player = try await playerAtOtherVersion(than: "1", second: second)
    await player.act("profile.rollout", "form.next")
    #expect(player.shows("> Upgrade a to web@2 ... <"), "\(player.screen)")
    let rollout = try site.snapshot().rollout(of: .init(name: "web", version: "2"))
    let error = #expect(throws: EaselError.self) { try site.elsewhere(rollout[0]) }
    #expect(
      error?.commands == ["easel upgrade cluster a --addon-profile web@2 --set domain=VALUE --set port=VALUE"])
  }

  @Test func `the plan of a rollout says which clusters go back to an older version`() async throws {
    let player = try await playerAtOtherVersion(than: "2", second: profile("web", "2"))
    await player.act("profile.rollout", "form.next")
    #expect(player.shows("This is an older version than that of a."), "\(player.screen)")
  }

  @Test func `a profile's form keeps what someone else has changed since it opened`() async throws {
    let player = try await playerAtOtherVersion(than: "1", second: profile("web", "2"))
    await player.go("cluster a")
    await player.act("cluster.change-profile")
    var spec = try #require(try site.cluster("a")).spec
    spec.maintenance.patchCommand = "true"
    try site.elsewhere(.changeCluster(name: "a", spec: spec, expecting: nil))
    site.finish()
    await player.look()
    await player.choose("addOnProfiles", "web@2")
    await player.act("form.next")
    await player.confirmPlan()
    let stored = try #require(try site.cluster("a")).spec
    #expect(stored.addOnProfiles.map(\.text) == ["web@2"] && stored.maintenance.patchCommand == "true")
  }

  @Test func `a new profile is selected in the list`() async throws {
    let first = Player(site)
    await first.user.settle()
    try site.elsewhere(.importProfile(name: "base", spec: profile("base", "1")))
    await first.look()
    await first.press(.c("5"))
    let intent = Intent.importProfile(name: "web", spec: profile("web", "1"))
    let player = Player(copying: first, opening: PlanScreen(intent, title: "Plan", confirm: "Go", tab: .profiles))
    await player.user.settle()
    await player.confirmPlan()
    await player.look()
    #expect(player.open.subject?.name == "web@1", "\(player.screen)")
  }
}
