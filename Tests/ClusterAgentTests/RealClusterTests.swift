import EaselModel
import Testing

@testable import EaselClusterAgent
@testable import EaselKube

/// The agent against a real API server; `make kube-test` starts one. One by one: there is one lease for all.
@Suite(.serialized, .enabled(if: environment["EASEL_TEST_KUBECONFIG"] != nil, "make kube-test runs these"))
struct AgentRealClusterTests {
  private let cluster: TestCluster

  init() async throws {
    cluster = try await TestCluster()
    try await cluster.define([], version: "0")
    try await cluster.clear()
  }

  private static let definition = """
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: gauges.shop.example}
    spec:
      group: shop.example
      names: {kind: Gauge, plural: gauges}
      scope: Namespaced
      versions:
        - name: v1
          served: true
          storage: true
          schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
    """
  private static let gauge = "{apiVersion: shop.example/v1, kind: Gauge, metadata: {name: main}, spec: {unit: bar}}"

  @Test func `a layer waits only for those that it depends on`() async throws {
    var free = layer("free", "1", map("free"))
    free.dependsOn = []
    var bound = layer("bound", "1", map("bound"))
    bound.dependsOn = ["slow"]
    try await cluster.define([layer("slow", "1", deployment("slow")), bound, free], version: "1")
    let agent = TestAgent(cluster)
    try await cluster.wait { try await cluster.addOns().last == "free Healthy" }
    #expect(try await cluster.get(.configMap, "bound") == nil)
    try await cluster.simulatePods(of: "slow")
    try await cluster.expect(["slow Healthy", "bound Healthy", "free Healthy"])
    await agent.stop()
  }

  @Test func `layers are installed in order, each when the one before is healthy`() async throws {
    let variables = [
      Profile.Variable(name: "password", masked: true), Profile.Variable(name: "colour", default: "red"),
    ]
    try await cluster.define(
      [
        layer("types", "1", Self.gauge, Self.definition), layer("web", "2", deployment("ordered")),
        layer("last", "3", map("ordered", "${vars.colour}-${vars.password}")),
      ], version: "1", variables: variables, values: ["colour": "blue"], masked: ["password": "hunter2"])
    let agent = TestAgent(cluster)
    try await cluster.expect([
      "types Healthy", "web Installing Deployment/default/ordered: its controller has not seen it yet",
      "last Pending waits for web",
    ])
    #expect(try await cluster.get(.configMap, "ordered") == nil)
    try await cluster.simulatePods(of: "ordered")
    try await cluster.expect(["types Healthy", "web Healthy", "last Healthy"])
    #expect(try await cluster.get(.configMap, "ordered")?.data == ["a": "blue-hunter2"])
    let status = try #require(try await cluster.status)
    #expect(status.phase == .running && status.healthyAddOns == "3/3")
    #expect(status.conditions.first { $0.type == "Ready" }?.status == .yes)
    #expect(!agent.log.contains { $0.contains("hunter2") })
    await agent.stop()
  }

  @Test func `what others change is repaired, and what they add stays`() async throws {
    try await cluster.define(
      [layer("a", "1", map("drifting"), map("deleted")), layer("b", "1", map("shown"), drift: .show)], version: "1")
    let agent = TestAgent(cluster)
    try await cluster.expect(["a Healthy", "b Healthy"])
    let client = cluster.client
    try await client.delete(.configMap, "deleted", in: "default")
    try await client.patch(.configMap, "drifting", in: "default", ["data": ["a": "2", "b": "3"]])
    try await client.patch(.configMap, "shown", in: "default", ["data": ["a": "2"]])
    try await cluster.wait {
      let maps = (try await cluster.get(.configMap, "deleted"), try await cluster.get(.configMap, "drifting"))
      return maps.0 != nil && maps.1?.data == ["a": "1", "b": "3"]
    }
    try await cluster.wait {
      try await cluster.status?.conditions.contains {
        $0.type == "Drifted" && $0.message.contains("ConfigMap/default/shown")
      }
        == true
    }
    #expect(try await cluster.get(.configMap, "shown")?.data == ["a": "2"])
    await agent.stop()
  }

  @Test func `what leaves the profile is removed, but data stays until it is released`() async throws {
    let claim = """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      """
    try await cluster.define(
      [layer("store", "1", claim, map("store"), waits: false), layer("kept", "1", map("kept"), map("changed"))],
      version: "1")
    let agent = TestAgent(cluster)
    try await cluster.expect([
      "store Installing PersistentVolumeClaim/default/data: is not bound to a volume", "kept Healthy",
    ])
    try await cluster.define([layer("kept", "2", map("kept", "2"))], version: "2")
    try await cluster.wait { try await cluster.get(.configMap, "store") == nil }
    try await cluster.expect(["kept Healthy"])
    #expect(try await cluster.get(.configMap, "changed") == nil)
    #expect(try await cluster.get(.configMap, "kept")?.data == ["a": "2"])
    #expect(try await cluster.get(.persistentVolumeClaim, "data") != nil)
    let place = "PersistentVolumeClaim/default/data"
    #expect(try await cluster.status?.conditions.first { $0.type == "DataKept" }?.message.contains(place) == true)
    try await cluster.define([layer("kept", "2", map("kept", "2"))], version: "2", deleteData: [place])
    // Nothing removes the finalizer of a claim here.
    try await cluster.wait {
      try await cluster.get(.persistentVolumeClaim, "data")?.metadata.deletionTimestamp != .null
    }
    try await cluster.client.patch(
      .persistentVolumeClaim, "data", in: "default", ["metadata": ["finalizers": .null]])
    try await cluster.wait { try await cluster.status?.conditions.first { $0.type == "DataKept" }?.status == .no }
    await agent.stop()
  }

  @Test func `an image that does not exist is named, and the last good version comes back`() async throws {
    try await cluster.define([layer("web", "1", deployment("failing"), onFailure: .rollBack)], version: "1")
    let agent = TestAgent(cluster, patience: 3)
    try await cluster.simulatePods(of: "failing")
    try await cluster.expect(["web Healthy"])
    let pod = KubeObject(
      .pod, "failing-1", in: "default",
      ["spec": ["nodeName": "n2", "containers": [["name": "web", "image": "registry.example/foo"]]]])
    var labelled = pod
    labelled.metadata.labels = ["app": "failing"]
    _ = try? await cluster.client.delete(.pod, pod.name, in: "default")
    try await cluster.client.apply(labelled, as: "test")
    // Simulated: no kubelet runs here.
    try await cluster.client.patch(
      .pod, pod.name, in: "default", below: "status",
      [
        "status": [
          "containerStatuses": [
            [
              "name": "web", "image": "registry.example/foo", "imageID": "", "ready": false, "restartCount": 0,
              "state": ["waiting": ["reason": "ErrImagePull", "message": "registry.example/foo: not found"]],
            ]
          ]
        ]
      ])
    try await cluster.define(
      [layer("web", "2", deployment("failing", image: "registry.example/foo"), onFailure: .rollBack)], version: "2")
    let reason = "Deployment/default/failing: ErrImagePull: registry.example/foo: not found, on n2"
    try await cluster.expect(["web Failed 2 has failed, so 1 was installed again: \(reason)"])
    let image = try await cluster.get(.deployment, "failing")?.spec.template.spec.containers.array?.first?.image
    #expect(image == "shop")
    await agent.stop()
  }

  @Test func `one of two agents acts, and the other one goes on`() async throws {
    try await cluster.define([layer("a", "1", map("shared"))], version: "1")
    let agents = [TestAgent(cluster, identity: "one"), TestAgent(cluster, identity: "two")]
    try await cluster.expect(["a Healthy"])
    #expect(agents.count { $0.log.contains { $0.hasSuffix("leads") } } == 1)
    let leader = agents[0].log.contains { $0.hasSuffix("leads") } ? 0 : 1
    await agents[leader].stop()
    try await cluster.client.delete(.configMap, "shared", in: "default")
    try await cluster.wait { try await cluster.get(.configMap, "shared") != nil }
    #expect(agents.allSatisfy { $0.log.contains { $0.hasSuffix("leads") } })
    #expect(agents[1 - leader].log.allSatisfy { !$0.hasPrefix("installing") })
    await agents[1 - leader].stop()
  }

  @Test func `deleting the definition removes nothing else`() async throws {
    try await cluster.define([layer("a", "1", map("lasting"))], version: "1")
    let agent = TestAgent(cluster)
    try await cluster.expect(["a Healthy"])
    try await cluster.clear()
    try await cluster.wait { agent.log.contains { $0.hasPrefix("the cluster has no definition") } }
    #expect(try await cluster.get(.configMap, "lasting") != nil)
    try await cluster.define([layer("a", "1", map("lasting"))], version: "1")
    try await cluster.expect(["a Healthy"])
    await agent.stop()
  }
}
