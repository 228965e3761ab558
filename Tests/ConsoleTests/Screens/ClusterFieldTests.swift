import EaselSimulation
import EaselModel
import EaselSiteAPI
import EaselTerminal
import Foundation
import Synchronization
import Testing

@testable import EaselConsole

struct ClusterFieldTests {
  /// The paths of all stored properties, found by reflection, so that a new one is found too.
  private func paths(of value: Any, at path: String) -> [String] {
    let mirror = Mirror(reflecting: value)
    if ClusterField.all.contains(where: { $0.path == path }) { return [path] }
    if let spec = value as? Cluster.Spec, path.isEmpty {
      let boxed: [String: Any] = ["settings": spec.settings, "maintenance": spec.maintenance]
      return mirror.children.flatMap { child in
        let name =
          [
            "givenAddOnProfiles": "addOnProfiles", "filledVariables": "variables", "givenSettings": "settings",
            "givenMaintenance": "maintenance", "foundOrigin": "origin",
          ][
            child.label] ?? child.label ?? ""
        return paths(of: boxed[name] ?? child.value, at: name)
      }
    }
    guard let first = mirror.children.first else { return [path] }
    switch mirror.displayStyle {
    case .optional?: return paths(of: first.value, at: path)
    case .collection?: return paths(of: first.value, at: path + "[]")
    default: return mirror.children.flatMap { paths(of: $0.value, at: "\(path).\($0.label ?? "")") }
    }
  }

  @Test func `every field of a cluster has a form or an action`() {
    var spec = Cluster.Spec(
      profile: .init(name: "p", version: "1"), kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 0),
      pools: [.init(name: "a", replicas: 1)])
    spec.infrastructure = .init(environment: "aws", account: "a")
    spec.settings.registries = [.init(host: "docker.io")]
    spec.settings.files = [.init(path: "/etc/a", content: "a")]
    spec.settings.apiServer.extraVolumes = [.init(name: "a", hostPath: "/a", mountPath: "/a")]
    #expect(paths(of: spec, at: "").sorted() == ClusterField.all.map(\.path).sorted())
    let actions = Set(KeyBook.screens.flatMap(\.bindings).map(\.action))
    for field in ClusterField.all {
      if case .action(let action?) = field.editor { #expect(actions.contains(action), "\(field.path)") }
    }
  }

  @Test(arguments: ClusterSection.Kind.allCases)
  func `what is typed into a section is in the spec, and is shown again`(kind: ClusterSection.Kind) throws {
    let examples: [FieldSyntax: String] = [
      .text: "a", .number: "7", .flag: "yes", .optOut: "no", .list: "a b", .pairs: "a=1 'b=x y'",
      .taints: "a=b:NoSchedule c:NoExecute", .json: #"{"a":1}"#, .file: "ca.pem", .windows: "Sat 02:00-05:00",
    ]
    var spec = Cluster.Spec(
      mode: kind == .environment ? .controller : .agent, profile: .init(name: "p", version: "1"),
      kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 0))
    if kind == .environment { spec.infrastructure = .init(environment: "aws", account: "a") }
    let section = try #require(ClusterSection.all(of: spec).first { $0.kind == kind })
    let special = ["infrastructure.patches": #"[{"a":1}]"#, "settings.files[].role": "worker"]
    let texts = section.fields.map { special[$0.path] ?? examples[$0.syntax] ?? "" }
    let values = try zip(section.fields, texts).map { ($0.path, try $0.syntax.value(of: $1) { _ in "PEM" }) }
    let changed = try section.applying(Dictionary(uniqueKeysWithValues: values), to: spec)
    for (field, text) in zip(section.fields, texts) {
      let value = section.value(field.path, in: changed.json)
      #expect(field.syntax == .file ? value == "PEM" : field.syntax.text(of: value) == text, "\(field.path)")
    }
    // Someone else has changed another field meanwhile.
    var (theirs, both) = (spec, changed)
    (theirs.controlPlane.replicas, both.controlPlane.replicas) = (3, 3)
    #expect(changed.moved(from: spec, onto: theirs) == both && spec.moved(from: changed, onto: both) == theirs)
    if section.index != nil { #expect(try section.applying(nil, to: changed) == spec) }
  }

  @Test func `any pairs survive being shown and read`() throws {
    var random = RandomSource(seed: 39)
    func text(_ letters: String) -> String {
      String((0..<Int.random(in: 0...6, using: &random)).compactMap { _ in letters.randomElement(using: &random) })
    }
    for _ in 0..<300 {
      let pairs = JSON.object(["a" + text("b-./"): .string(text("a =,'\"\\$é")), "z": .string(text("a '"))])
      #expect(try FieldSyntax.pairs.value(of: FieldSyntax.pairs.text(of: pairs)) == pairs)
    }
  }

  @Test func `a registry with a login is added by its form, and a mistake is named at its field`() async throws {
    let (player, site) = try await Player.withCluster()
    await player.go("settings edge")
    await player.press(.down, .down, .down, .down, .enter)
    await player.fill("settings.registries[].host", "registry.example")
    await player.fill("settings.registries[].mirrors", "no-url")
    await player.fill("login", "anna:secret")
    await player.act("form.next")
    #expect(player.problem(of: "settings.registries[].mirrors") != nil)
    await player.fill("settings.registries[].mirrors", "https://mirror.example")
    await player.act("form.next")
    await player.confirmPlan()
    site.finish()
    #expect(try site.cluster("edge")?.spec.settings.registries.map(\.mirrors) == [["https://mirror.example"]])
    #expect(site.secrets.withLock { $0 } == ["edge": ["registry.example.registry-login"]])
  }

  @Test func `the wizard takes labels, a proxy, DNS and a registry, and its draft has no password`() async throws {
    let site = PlaySite(hosts: 3)
    let player = Player(site)
    await player.user.settle()
    await player.act("cluster.create", "form.next")
    await player.fill("name", "edge")
    await player.fill("clusterLabels", "site=north")
    await player.act("form.next")
    for (field, text) in [
      ("proxy", "http://192.0.2.2:3128"), ("dns", "192.0.2.53"), ("registry", "registry.example"),
      ("mirrors", "docker.io"), ("login", "anna:s3cret"),
    ] {
      await player.fill(field, text)
    }
    #expect(player.open.draft?.text?.contains("s3cret") == false)
    await player.goOnToPlan()
    await player.confirmPlan()
    let cluster = try #require(try site.cluster("edge"))
    let settings = cluster.spec.settings
    #expect(
      cluster.metadata.labels == ["site": "north"] && settings.proxy.https == "http://192.0.2.2:3128"
        && settings.dns.upstreams == ["192.0.2.53"])
    #expect(
      settings[registry: "docker.io"].mirrors == ["https://registry.example"]
        && settings.loginSecrets == ["registry.example.registry-login"])
    #expect(site.secrets.withLock { $0["edge"] } == Set(settings.loginSecrets))
  }

  @Test func `the plan of a section has the stored value and the new one`() async throws {
    let (player, site) = try await Player.withCluster()
    await player.go("cluster edge")
    await player.act("cluster.windows")
    await player.fill("maintenance.patchCommand", "mine")
    var spec = try #require(try site.cluster("edge")).spec
    spec.maintenance.patchCommand = "theirs"
    try site.elsewhere(.changeCluster(name: "edge", spec: spec, expecting: nil))
    site.finish()
    await player.look()
    await player.act("form.next")
    #expect(player.shows("Patch command   theirs  ->  mine"), "\(player.screen)")
  }
}
