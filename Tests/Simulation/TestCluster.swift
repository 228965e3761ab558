import EaselKube
import EaselModel

/// A cluster that the simulated controllers bring about on one API server.
package struct TestCluster: Sendable {
  package let name: String
  package let namespace: String
  /// One of them is a control plane.
  package let machines: Int

  package init(name: String, namespace: String, machines: Int) {
    (self.name, self.namespace, self.machines) = (name, namespace, machines)
  }

  /// 13 objects, and 4 for each machine, when it is complete.
  package func create(on client: KubeClient) async throws {
    for object in definition { try await client.apply(object, as: "test") }
    try await waitUntil("\(name) is available") {
      try await client.get(.cluster, name, in: namespace).condition("Available")?.status == "True"
    }
  }

  /// What a user applies, in that order.
  package var definition: [KubeObject] {
    [
      KubeObject(.namespace, namespace),
      object(
        .cluster, name,
        ["infrastructureRef": reference(.devCluster, name), "controlPlaneRef": reference(.controlPlane, "\(name)-cp")]),
      object(.devCluster, name, ["backend": ["inMemory": [:]]]), template(.devMachineTemplate, "\(name)-cp"),
      Self.controlPlane(of: name, in: namespace, replicas: 1, version: "v1.34.3"),
    ] + (machines > 1 ? workers(machines - 1, version: "v1.34.3") : [])
  }

  package static func controlPlane(
    of name: String, in namespace: String, replicas: Int, version: JSON
  ) -> KubeObject {
    let cluster = TestCluster(name: name, namespace: namespace, machines: 1)
    return cluster.object(
      .controlPlane, "\(name)-cp",
      [
        "replicas": .int(replicas), "version": version, "kubeadmConfigSpec": ["format": "cloud-config"],
        "machineTemplate": ["spec": ["infrastructureRef": cluster.reference(.devMachineTemplate, "\(name)-cp")]],
      ])
  }

  package func workers(_ replicas: Int, version: JSON) -> [KubeObject] {
    let labels: JSON = ["pool": "md"]
    let machine: JSON = [
      "clusterName": .string(name), "version": version,
      "infrastructureRef": reference(.devMachineTemplate, "\(name)-md"),
      "bootstrap": ["configRef": reference(.configTemplate, "\(name)-md")],
    ]
    return [
      template(.devMachineTemplate, "\(name)-md"), template(.configTemplate, "\(name)-md"),
      object(
        .machineDeployment, "\(name)-md",
        [
          "clusterName": .string(name), "replicas": .int(replicas), "selector": ["matchLabels": labels],
          "template": ["metadata": ["labels": labels], "spec": machine],
        ]),
    ]
  }

  private func template(_ kind: KubeKind, _ name: String) -> KubeObject {
    let spec: JSON = kind == .configTemplate ? ["format": "cloud-config"] : ["backend": ["inMemory": [:]]]
    return object(kind, name, ["template": ["spec": spec]])
  }

  private func reference(_ kind: KubeKind, _ name: String) -> JSON {
    [
      "apiGroup": .string(String(kind.apiVersion.prefix { $0 != "/" })), "kind": .string(kind.name),
      "name": .string(name),
    ]
  }

  private func object(_ kind: KubeKind, _ name: String, _ spec: JSON) -> KubeObject {
    var object = KubeObject(kind, name, in: namespace, ["spec": spec])
    object.metadata.labels = ["cluster.x-k8s.io/cluster-name": .string(self.name)]
    return object
  }

  /// The way to a server that asks for no login.
  package static func kubeconfig(_ server: String) -> String {
    """
    {apiVersion: v1, kind: Config, current-context: a, clusters: [{name: a, cluster: {server: "\(server)"}}],
    contexts: [{name: a, context: {cluster: a}}]}
    """
  }
}
