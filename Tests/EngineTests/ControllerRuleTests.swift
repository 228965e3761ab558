import EaselClusterAPI
import EaselEngine
import EaselModel
import EaselPlans
import Testing

@testable import EaselSimulation

/// What stops a change in controller mode, and what its plan says. The environment is SIMULATED.
@Suite struct ControllerRuleTests {
  private let scene: Scene
  private let next = KubernetesVersion(major: 1, minor: 35, patch: 1)

  init() throws {
    scene = try Scene(hosts: 1)
    try scene.createInEnvironment(1, 2)
  }

  private func store(_ edit: (inout Cluster) -> Void) throws {
    var cluster = try scene.cluster("cloud")
    edit(&cluster)
    try scene.site.store.write(epoch: nil) { try $0.put(cluster, expecting: cluster.metadata.resourceVersion) }
  }

  private func permanent(_ edit: (inout Cluster.Spec) -> Void) throws -> String {
    try Preview.of(scene.change("cloud", edit), as: Actor(name: "test"), in: scene.site.snapshot()).permanent.joined()
  }

  private func verbs(of operation: String?) throws -> [TaskVerb] {
    try scene.site.snapshot().tasks.filter { $0.causeName == operation }.sorted {
      $0.metadata.createdAt < $1.metadata.createdAt
    }.map(\.spec.verb)
  }

  @Test func `a version that Cluster API does not run on is refused`() throws {
    var spec = try scene.cluster("cloud").spec
    spec.kubernetesVersion = KubernetesVersion(major: 1, minor: 31, patch: 12)
    #expect(
      #expect(throws: EaselError.self) { try scene.site.submit(.createCluster(name: "old", spec: spec, labels: [:])) }?
        .code == "VersionNotSupported")
  }

  @Test func `an upgrade with a fixed image asks for the new one`() throws {
    try scene.run(scene.change("cloud") { $0.infrastructure?.values["ami"] = "ami-1" })
    let error = #expect(throws: EaselError.self) {
      try scene.site.submit(scene.change("cloud") { $0.kubernetesVersion = next })
    }
    #expect(error?.advice.hasSuffix("--version v1.35.1 --set ami=IMAGE") == true)
    let upgrade = try scene.change("cloud") {
      $0.kubernetesVersion = next
      $0.infrastructure?.values["ami"] = "ami-2"
    }
    #expect(try scene.run(upgrade).status.phase == .succeeded)
  }

  @Test func `a plan says when it replaces every machine`() throws {
    #expect(try permanent { $0.pools[0].replicas = 3 } == "")
    #expect(try permanent { $0.kubernetesVersion = next }.contains("replaces every machine;"))
    #expect(
      try permanent { $0.infrastructure?.values["proxy"] = "http://proxy.example:3128" }.contains(
        "replaces every machine;"))
    #expect(
      try permanent { $0.infrastructure?.values["zone"] = "b" }.contains("replaces every machine of pool workers;"))
    try store {
      $0.status.observed?.wanted = .init(
        version: .init(major: 1, minor: 34, patch: 4), controlPlane: 1, deployments: [])
      $0.status.observed?.wanted?.templates = ["cloud-control-plane": ["made-with-the-old-account"]]
    }
    #expect(try permanent { $0.pools[0].replicas = 3 }.contains("replaces every machine of the control plane;"))
  }

  @Test func `a cluster of an earlier release keeps its templates until Kubernetes is upgraded`() throws {
    try store {
      $0.spec.infrastructure?.revision = nil
      $0.spec.infrastructure?.machineRevision = nil
    }
    let before = try scene.cluster("cloud").spec.infrastructure
    try scene.run(scene.change("cloud") { $0.pools.append(.init(name: "more", replicas: 1)) })
    #expect(try scene.cluster("cloud").spec.infrastructure == before)
    try scene.run(scene.change("cloud") { $0.kubernetesVersion = next })
    let after = try scene.cluster("cloud").spec.infrastructure
    #expect(after?.revision == nil && after?.machineRevision == Blueprint.latestRevision)
  }

  @Test func `an upgrade that is aborted at its checks leaves the version as it was`() throws {
    let (spec, machines) = (try scene.cluster("cloud").spec, try scene.machines().map(\.name))
    try scene.abort(scene.site.submit(scene.change("cloud") { $0.kubernetesVersion = next }), at: "check-account")
    try scene.site.settle()
    #expect(try scene.cluster("cloud").spec == spec && scene.machines().map(\.name) == machines)
  }

  @Test func `volumes are deleted only once the management cluster has the objects`() throws {
    let plan = try Preview.of(.deleteCluster(name: "cloud"), as: Actor(name: "test"), in: scene.site.snapshot())
    #expect(plan.steps.prefix(3).map(\.verb) == [.checkDeletion, .pivotBack, .releaseResources])
  }

  @Test func `a wait without progress stops with advice, and a retry waits again`() throws {
    try scene.site.world.stallMachines(of: scene.cluster("cloud").uid)
    let waiting = try scene.run(scene.change("cloud") { $0.pools[0].replicas = 3 })
    #expect(waiting.status.phase == .running)
    let stopped = try scene.site.run(waiting.name, limit: 1200)
    #expect(stopped.status.phase == .stopped)
    #expect(
      ["no progress in 30 min", "kubectl logs -n capa-system"].allSatisfy(stopped.status.message.contains),
      "\(stopped.status.message)")
    try scene.site.submit(.retry(operation: stopped.name, step: nil, item: nil))
    #expect(try scene.runUntil { try scene.operation(stopped.name).status.phase == .running })
  }

  @Test func `an abort ends a move that has failed half way`() throws {
    let name = try #require(try scene.site.submit(.deleteCluster(name: "cloud")).operation).name
    _ = try scene.runUntil { try verbs(of: name).contains(.pivotBack) }
    scene.site.world.faultRate = 1
    #expect(try scene.site.run(name).status.phase == .stopped)
    scene.site.world.faultRate = 0
    try scene.site.submit(.abort(operation: name))
    #expect(try scene.site.run(name).status.phase == .aborted)
    #expect(try verbs(of: name).last == .settleMove && !verbs(of: name).contains(.releaseResources))
  }

  @Test func `the plan to delete a management cluster says what is lost`() throws {
    _ = try scene.create(1, 0)
    let address = try #require(try scene.machines().first { $0.spec.cluster.name == "edge" }).address
    let management = Management(
      metadata: Metadata(name: "lab", uid: "lab", createdAt: .zero), spec: .init(server: "https://\(address):6443"))
    try scene.site.store.write(epoch: nil) { try $0.put(management, expecting: 0) }
    try store {
      $0.spec.infrastructure?.management = "lab"
      $0.status.pivotedAt = nil
    }
    let plan = try Preview.of(.deleteCluster(name: "edge"), as: Actor(name: "test"), in: scene.site.snapshot()).text
    #expect(plan.contains("it is the management cluster lab") && plan.contains("the machines of cloud"), "\(plan)")
  }

  @Test func `new credentials count as updated only when their task has succeeded`() throws {
    for _ in 0..<2 {
      try scene.site.submit(.addAccount(name: "demo", spec: Account.Spec(environment: "aws")))
      #expect(try scene.cluster("cloud").status.conditions["CredentialsUpdated"]?.status == .no)
      try scene.site.settle()
      #expect(try scene.cluster("cloud").status.conditions["CredentialsUpdated"]?.status == .yes)
    }
  }
}
