import EaselHostPlan
import EaselModel
import Foundation
import Testing

@testable import EaselPlans

@Suite struct SettingsPlanTests {
  private func plan(
    _ verb: TaskVerb, _ version: KubernetesVersion = goldenVersions[4], role: Machine.Role = .controlPlane,
    _ edit: (inout TaskContext) -> Void = { _ in }
  ) throws -> HostPlan {
    var context = context(version, role: role)
    context.settings = allSettings
    edit(&context)
    return try KubeadmDistribution().plan(
      for: verb, context: context, inventory: server(), content: fullContent.including(images: allSettings.images()))
  }

  private func files(_ plan: HostPlan) -> [String: FileSpec] {
    var files: [String: FileSpec] = [:]
    for step in plan.steps { if case .write(let file) = step.action { files[file.path] = file } }
    return files
  }

  @Test(arguments: plannedVerbs, goldenVersions)
  func `every plan is valid with all settings, and only two need the logins`(verb: TaskVerb, version: KubernetesVersion)
    throws
  {
    let logins = try plan(verb, version).secretNames().filter { $0.hasSuffix(Cluster.Settings.Registry.loginSuffix) }
    #expect(logins == ([.prepare, .configureContainerd].contains(verb) ? Set(allSettings.values.loginSecrets) : []))
  }

  @Test func `a new machine, a change and an upgrade write the same files`() throws {
    let new = try files(plan(.prepare)).merging(files(plan(.join))) { $1 }
    for verb in [TaskVerb.configureContainerd, .configureKubelet, .configureVirtualIP, .upgradeKubelet] {
      let written = try files(plan(verb))
      #expect(!written.isEmpty && written.allSatisfy { new[$0.key] == $0.value }, "\(verb)")
    }
    #expect(try files(plan(.upgradeComponents))[Paths.kubeletSettingsPatch]?.text.contains(#""maxPods":200"#) == true)
  }

  @Test func `containerd reads certs.d also without settings`() throws {
    let config = try files(plan(.prepare) { $0.settings = nil })[Paths.containerdBase]
    #expect(config?.text.contains(#"config_path = "/etc/containerd/certs.d""#) == true)
  }

  @Test func `a schedulable control plane registers without a taint`() throws {
    #expect(try files(plan(.initialize))[Paths.kubeadmConfig]?.text.contains("  taints: []") == true)
    #expect(try files(plan(.join))[Paths.joinConfig]?.text.contains("  taints: []") == true)
    #expect(try files(plan(.join, role: .worker))[Paths.joinConfig]?.text.contains("taints: []") == false)
    #expect(try files(plan(.join) { $0.settings = nil })[Paths.joinConfig]?.text.contains("taints") == false)
  }

  @Test func `the first control plane takes the virtual IP early only where the endpoint needs it`() throws {
    let names = try plan(.initialize) { $0.endpoint = "192.0.2.100:6443" }.steps.map(\.name)
    let order = ["check-virtual-ip-free", "claim-virtual-ip", "init", "write-kube-vip"]
    #expect(names.filter(order.contains) == order)
    #expect(try !plan(.initialize).steps.contains { $0.name == "claim-virtual-ip" })
    #expect(try files(plan(.join, role: .worker))[Paths.kubeVIPManifest] == nil)
  }

  @Test func `an upgrade says which files it overwrites`() throws {
    #expect(try HandEdits.files(overwrittenBy: plan(.upgradeKubelet)).first == Paths.containerdConfig)
    #expect(try HandEdits.files(overwrittenBy: plan(.upgradeComponents, role: .worker)) == [Paths.kubeletConfiguration])
    #expect(
      try HandEdits.files(overwrittenBy: plan(.upgradeComponents)).contains("/etc/kubernetes/manifests/etcd.yaml"))
  }

  @Test func `a stored task with invalid settings gets no plan`() {
    #expect(throws: EaselError.self) {
      try plan(.prepare) { $0.settings?.values.proxy.http = "http://a\"\nExecStart=x" }
    }
  }

  @Test func `an image that the content lacks is named`() {
    let error = #expect(throws: EaselError.self) { try plan(.prepare) { $0.settings?.values.images = ["nginx"] } }
    #expect(error?.advice.contains("--image docker.io/library/nginx:latest") == true)
  }

  /// SplitMix64
  private struct Generator: RandomNumberGenerator {
    var state: UInt64

    mutating func next() -> UInt64 {
      state &+= 0x9e37_79b9_7f4a_7c15
      let mixed = (state ^ (state >> 30)) &* 0xbf58_476d_1ce4_e5b9
      let again = (mixed ^ (mixed >> 27)) &* 0x94d0_49bb_1331_11eb
      return again ^ (again >> 31)
    }

    mutating func text() -> String {
      let pieces = ["a", "b.c", "\"", "'", "\\", "\n", "\t", "\u{7f}", "#", "[", "]", " = ", "é", "😀", "1"]
      return (0..<Int.random(in: 0...3, using: &self)).compactMap { _ in pieces.randomElement(using: &self) }.joined()
    }

    mutating func object(depth: Int) -> JSON {
      .object(
        Dictionary((0..<Int.random(in: 0...4, using: &self)).map { _ in (text(), value(depth: depth - 1)) }) { $1 })
    }

    mutating func value(depth: Int) -> JSON {
      switch Int.random(in: 0...(depth > 0 ? 6 : 3), using: &self) {
      case 0: .bool(.random(using: &self))
      case 1: .int(.random(in: -1_000_000_000_000...1_000_000_000_000, using: &self))
      case 2: .double(Double(Int.random(in: -99...99, using: &self)) + 0.25)
      case 3: .string(text())
      case 4: .array((0..<Int.random(in: 0...3, using: &self)).map { _ in value(depth: depth - 1) })
      default: object(depth: depth)
      }
    }
  }

  @Test func `Python's TOML parser reads what was written`() throws {
    var random = Generator(state: 19)
    let values = (0..<300).map { _ in random.object(depth: 4) }
    let folder = ScriptFolder()
    let documents = try folder.write("documents", JSON.array(values.map { .string(TOML.document($0)) }).text)
    let program =
      "import json, sys, tomllib; print(json.dumps([tomllib.loads(text) for text in json.load(open(sys.argv[1]))]))"
    let printed = try #require(try folder.run(Script(#"python3 -c "$@""#), [program, documents]))
    #expect(try JSON(parsing: Array(printed.joined().utf8)) == .array(values))
  }

  @Test(arguments: [TaskVerb.initialize, .join, .configureScheduling])
  func `load balancers may use a control plane that runs workloads`(verb: TaskVerb) throws {
    func removesLabel(isSchedulable: Bool) throws -> Bool {
      try plan(verb) { $0.settings?.schedulable = isSchedulable }.steps.contains {
        guard case .run(let command) = $0.action else { return false }
        return command.arguments.last == Cluster.ControlPlane.balancerLabel + "-"
      }
    }
    #expect(try removesLabel(isSchedulable: true) && !removesLabel(isSchedulable: false))
    let marks = NodeMarks(role: .controlPlane, pool: nil, isSchedulable: true, version: goldenVersions[4])
    #expect(marks.labels[Cluster.ControlPlane.balancerLabel] == nil)
  }
}
