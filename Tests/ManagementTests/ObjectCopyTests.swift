import EaselKube
import EaselModel
import Testing

@testable import EaselManagement

@Suite struct ObjectCopyTests {
  @Test func `a copy has nothing that creates machines, and can give one up`() throws {
    let (core, maas) = ("cluster.x-k8s.io/v1beta2", "infrastructure.cluster.x-k8s.io/v1beta1")
    let objects = [
      (core, "Cluster", "edge"), (core, "MachineSet", "set"), ("controlplane.\(core)", "KubeadmControlPlane", "planes"),
      (core, "Machine", "a"), (core, "Machine", "b"), (maas, "MaasMachine", "a"), (maas, "MaasMachine", "b"),
      (maas, "MaasMachineTemplate", "template"), ("v1", "Secret", "edge-ca"), ("v1", "Secret", "edge-credentials"),
    ].map { version, kind, name in
      var object = KubeObject(KubeKind(version, kind), name, in: "default", ["spec": ["clusterName": "edge"]])
      object.json.metadata.uid = .string(kind + name)
      if kind == "MaasMachine" { object.json.spec.providerID = .string(name) }
      return object
    }
    var copy = ObjectCopy(try #require(ClusterObjects(of: "edge", in: objects)))
    copy.remove(providerID: "b")
    #expect(
      copy.objects.map { KubeObject($0).reference } == ["Cluster edge", "MaasMachine a", "Machine a", "Secret edge-ca"])
  }
}
