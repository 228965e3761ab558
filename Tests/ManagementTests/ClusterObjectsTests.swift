import EaselModel
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

@Suite struct ClusterObjectsTests {
  private func object(
    _ kind: KubeKind, _ name: String, in namespace: String? = "team", owners: [KubeObject] = [], cluster: String? = nil,
    _ fields: JSON = [:]
  ) -> KubeObject {
    var object = KubeObject(kind, name, in: namespace, fields)
    object.metadata.uid = .string("\(kind) \(name)")
    object.metadata.labels = cluster.map { [MoveLabel.cluster: .string($0)] } ?? .null
    let references = owners.map { ["kind": $0.json.kind, "name": .string($0.name), "uid": .string($0.uid)] as JSON }
    object.metadata.ownerReferences = references.isEmpty ? .null : .array(references)
    return object
  }

  private func names(_ waves: [[KubeObject]]) -> [[String]] { waves.map { $0.map(\.name) } }

  @Test func `owners come first, and other clusters' objects stay`() throws {
    let cluster = object(KubeKind.cluster, "edge")
    let other = object(KubeKind.cluster, "other")
    let plane = object(KubeKind.controlPlane, "edge-cp", owners: [cluster])
    let machine = object(KubeKind.machine, "edge-1", owners: [plane])
    let objects = try #require(
      ClusterObjects(
        of: "edge",
        in: [
          machine, object(KubeKind.machine, "other-1", owners: [other]), plane, other, cluster,
          object(.secret, "labelled", cluster: "edge"), object(.secret, "unrelated"),
          object(.secret, "edge-ca", ["type": "cluster.x-k8s.io/secret"]),
          object(.secret, "edge-2-ca", ["type": "cluster.x-k8s.io/secret"]),
        ]))
    #expect(names(objects.waves) == [["edge"], ["edge-cp", "edge-ca", "labelled"], ["edge-1"]])
    #expect(objects.shared.isEmpty)
  }

  @Test func `what several clusters use is shared, with all that it needs`() throws {
    let identityKind = KubeKind("infrastructure.cluster.x-k8s.io/v1beta2", "AWSClusterStaticIdentity")
    let setKind = KubeKind("addons.cluster.x-k8s.io/v1beta2", "ClusterResourceSet")
    let classKind = KubeKind(KubeKind.cluster.apiVersion, "ClusterClass")
    let cluster = object(KubeKind.cluster, "edge", ["spec": ["topology": ["classRef": ["name": "small"]]]])
    let identity = object(identityKind, "account", in: nil)
    let resources = object(
      setKind, "network", ["spec": ["resources": [["kind": "ConfigMap", "name": "calico"]]]])
    let binding = KubeKind(setKind.apiVersion, "ClusterResourceSetBinding")
    let small = object(classKind, "small")
    let objects = try #require(
      ClusterObjects(
        of: "edge",
        in: [
          cluster, identity, resources, small, object(classKind, "large"), object(.configMap, "calico"),
          object(
            KubeKind.devCluster, "edge", owners: [cluster],
            ["spec": ["identityRef": ["kind": "AWSClusterStaticIdentity", "name": "account"]]]),
          object(.secret, "credentials", in: "capa-system", owners: [identity]),
          object(KubeKind.devMachineTemplate, "small-template", owners: [small]),
          object(binding, "edge", owners: [resources], ["spec": ["clusterName": "edge"]]),
          object(binding, "other", owners: [resources], ["spec": ["clusterName": "other"]]),
        ]))
    #expect(names(objects.waves) == [["edge"], ["edge", "edge"]])
    #expect(names(objects.shared) == [["account", "small", "network", "calico"], ["small-template", "credentials"]])
  }

  @Test func `the move label carries credentials only if the cluster names them`() throws {
    let cluster = object(.cluster, "edge")
    let identity = object(KubeKind("infrastructure.cluster.x-k8s.io/v1beta1", "AzureClusterIdentity"), "other")
    let file: JSON = ["contentFrom": ["secret": ["name": "named", "key": "a"]]]
    var labelled = [
      identity, object(.secret, "other", owners: [identity]), object(.secret, "named"), object(.configMap, "notes"),
      object(.secret, "named", in: "capa-system"),
    ]
    for index in labelled.indices { labelled[index].metadata.labels[MoveLabel.move] = "" }
    let config = object(.config, "edge-1", owners: [cluster], ["spec": ["files": [file]]])
    let objects = try #require(ClusterObjects(of: "edge", in: [cluster, config] + labelled.reversed()))
    #expect(names(objects.shared) == [["notes", "named"]])
    #expect(objects.shared.joined().allSatisfy { $0.namespace == "team" })
  }

  @Test func `a shared object does not bring the secrets of its other owners`() throws {
    let kind = KubeKind("addons.cluster.x-k8s.io/v1beta2", "ClusterResourceSet")
    let (mine, other) = (object(kind, "mine"), object(kind, "other"))
    let binding = object(
      KubeKind(kind.apiVersion, "ClusterResourceSetBinding"), "edge", owners: [mine], cluster: "edge")
    let resources = [object(.configMap, "calico", owners: [mine, other]), object(.secret, "cloud", owners: [other])]
    let objects = try #require(
      ClusterObjects(of: "edge", in: [object(.cluster, "edge"), binding, mine, other] + resources))
    #expect(names(objects.shared) == [["mine"], ["calico"]])
  }

  @Test func `a copy keeps everything but what belongs to its side`() {
    var machine = object(KubeKind.machine, "edge-1", cluster: "edge", ["spec": ["providerID": "a"]])
    machine.metadata.generation = 5
    machine.metadata.resourceVersion = "77"
    machine.metadata.annotations = [MoveLabel.deleted: "", "mine": "1"]
    machine.metadata.ownerReferences = [["name": "a", "uid": "old"], ["name": "b", "uid": "elsewhere"]]
    machine.json.status = [
      "observedGeneration": 5, "phase": "Running",
      "conditions": [
        ["type": "Paused", "status": "True"], ["type": "Ready", "status": "True", "observedGeneration": 4],
      ],
    ]
    let copy = machine.copy(owners: ["old": "new"])
    #expect(
      copy.metadata == [
        "name": "edge-1", "namespace": "team", "labels": [MoveLabel.cluster: "edge"], "annotations": ["mine": "1"],
        "ownerReferences": [["name": "a", "uid": "new"]],
      ])
    #expect(copy.spec == ["providerID": "a"])
    #expect(
      machine.copiedStatus == [
        "observedGeneration": 1, "phase": "Running", "conditions": [["type": "Ready", "status": "True"]],
      ])
  }
}
