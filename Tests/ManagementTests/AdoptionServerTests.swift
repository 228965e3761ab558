import EaselModel
import EaselYAML
import FoundationEssentials
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

/// A cluster as clusterctl's templates define it, which Easel adopts. Cluster API's controllers and the machines are SIMULATED.
extension ControllerModeServerTests {
  private static let template = """
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: Cluster
    metadata: {name: hill, namespace: default, labels: {team: maps}}
    spec:
      clusterNetwork: {pods: {cidrBlocks: [192.168.0.0/16]}, services: {cidrBlocks: [10.128.0.0/12]}}
      controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KubeadmControlPlane, name: hill-control-plane}
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevCluster, name: hill}
    ---
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: DevCluster
    metadata: {name: hill, namespace: default}
    spec: {backend: {docker: {}}}
    ---
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
    kind: DevMachineTemplate
    metadata: {name: hill-machines, namespace: default}
    spec: {template: {spec: {backend: {docker: {customImage: "kindest/node:v1.33.4"}}}}}
    ---
    apiVersion: controlplane.cluster.x-k8s.io/v1beta2
    kind: KubeadmControlPlane
    metadata: {name: hill-control-plane, namespace: default, labels: {cluster.x-k8s.io/cluster-name: hill}}
    spec:
      replicas: 1
      version: v1.33.4
      machineTemplate:
        spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: hill-machines}}
      kubeadmConfigSpec: {preKubeadmCommands: [echo hill], format: cloud-config}
    ---
    apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
    kind: KubeadmConfigTemplate
    metadata: {name: hill-md-0, namespace: default}
    spec: {template: {spec: {postKubeadmCommands: [echo hill]}}}
    ---
    apiVersion: cluster.x-k8s.io/v1beta2
    kind: MachineDeployment
    metadata: {name: hill-md-0, namespace: default, labels: {cluster.x-k8s.io/cluster-name: hill, team: maps}}
    spec:
      clusterName: hill
      replicas: 2
      selector: {matchLabels: {pool: md-0}}
      template:
        metadata: {labels: {pool: md-0, tier: web}}
        spec:
          clusterName: hill
          version: v1.33.4
          bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KubeadmConfigTemplate, name: hill-md-0}}
          infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: DevMachineTemplate, name: hill-machines}
    """

  /// Runs a test beside a cluster of three machines, whose objects are on one side.
  private func withCluster(_ name: String, on side: TestManagement, _ body: () async throws -> Void) async throws {
    try FileManager.default.createDirectory(atPath: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(atPath: folder) }
    let simulation = try simulate(name)
    defer { for task in simulation { task.cancel() } }
    let template = Self.template.replacing("hill", with: name)
    for document in try YAMLReader.documents(bytes: Array(template.utf8), file: "template") {
      try await side.client.apply(KubeObject(document.root.json), as: "clusterctl")
    }
    let network: JSON = [
      "spec": [
        "selector": ["matchLabels": ["app": "flat"]],
        "template": [
          "metadata": ["labels": ["app": "flat"]], "spec": ["containers": [["name": "flat", "image": "flat"]]],
        ],
      ]
    ]
    try await own.client.apply(KubeObject(.daemonSet, "flat", in: "kube-system", network), as: "test", force: true)
    while try await side.controllers.get(KubeKind.cluster, name, in: "default").status.conditions.array?.contains(
      where: {
        $0.type == "Available" && $0.status == "True"
      }) != true
    {
      try await Task.sleep(for: .milliseconds(200))
    }
    try await body()
    for side in [management, own] {
      let left = try? await side.controllers.list(KubeKind.cluster, in: "default").objects
      #expect(left?.isEmpty ?? true)
    }
    #expect(try await own.controllers.list(.node).objects.isEmpty)
    try await own.client.delete(.daemonSet, "flat", in: "kube-system")
  }

  @Test func `a cluster that manages itself is adopted by its own kubeconfig, and deleted through another one`()
    async throws
  {
    try await withCluster("dale", on: TestManagement("target")) {
      let config = try TestManagement.config
      let kubeconfig = try write("own", try config.standalone(context: "target"))
      try await easel("site", "init")
      try await easel("adopt", "cluster", "dale", "--kubeconfig", kubeconfig, "--yes", "--wait", "--timeout", "240")
      let cluster = try JSON(parsing: Array(try await easel("get", "cluster", "dale", "-o", "json").utf8))
      #expect(cluster.status.pivotedAt != .null && cluster.status.adopted.controlPlane == "dale-control-plane")
      try await easel("scale", "cluster", "dale", "--pool", "md-0=1", "--yes", "--wait", "--timeout", "240")
      #expect(
        try await easel("delete", "cluster", "dale", "--yes", status: 3).contains("cannot delete its own machines"))
      let other = try write("management", try config.standalone(context: "admin"))
      try await easel("management", "init", "lab", "--kubeconfig", other)
      try await easel("delete", "cluster", "dale", "--yes", "--wait", "--timeout", "240")
    }
  }

  @Test func `a cluster of others is adopted, changed only where it must be, and deleted`() async throws {
    try await withCluster("hill", on: management) { try await changeHill() }
  }

  private func changeHill() async throws {
    let kubeconfig = try write("management", try TestManagement.config.standalone(context: "admin"))
    try await easel("management", "init", "lab", "--kubeconfig", kubeconfig)
    let file = try write("template.yaml", Self.template)
    #expect(try await easel("apply", "-f", file, "--yes", status: 2).contains(" adopt cluster hill --management"))
    let missing = try await easel("adopt", "cluster", "dale", "--management", "lab", "--yes", status: 4)
    #expect(missing.contains("default/hill"))
    let wrong = try await easel("adopt", "cluster", "hill", "--kubeconfig", kubeconfig, "--yes", status: 3)
    #expect(wrong.contains("does not manage itself"))
    let plan = try await easel("adopt", "cluster", "hill", "--management", "lab", "--dry-run")
    for text in ["control plane of 1, pool md-0 of 2", "kubeadmConfigSpec (format, preKubeadmCommands)"] {
      #expect(plan.contains(text), "\(plan)")
    }
    try await easel("adopt", "cluster", "hill", "--management", "lab", "--yes", "--wait", "--timeout", "240")
    #expect(try await easel("get", "machines").split(separator: "\n").count == 4)
    #expect(try await easel("describe", "cluster", "hill").contains("v1.33.4"))
    #expect(try await easel("adopt", "cluster", "hill", "--management", "lab", "--yes", status: 5).contains("already"))

    let before = try await definitions()
    try await easel("scale", "cluster", "hill", "--pool", "md-0=1", "--yes", "--wait", "--timeout", "240")
    #expect(try await definitions() == before, "nothing but the size has changed")
    #expect(try await fields("hill-md-0", of: KubeKind.machineDeployment) == ["f:replicas"])

    // Others go on changing it.
    try await management.controllers.patch(
      KubeKind.machineDeployment, "hill-md-0", in: "default", ["spec": ["replicas": 3]])
    try await easel("scale", "cluster", "hill", "--control-plane", "3", "--yes", "--wait", "--timeout", "240")
    #expect(
      try await management.controllers.get(KubeKind.machineDeployment, "hill-md-0", in: "default").spec.replicas == 3
    )
    try await replaceOne()

    try await easel("upgrade", "cluster", "hill", "--version", "v1.34.3", "--yes", "--wait", "--timeout", "240")
    let nodes = try await own.controllers.list(.node).objects
    #expect(nodes.count == 6 && nodes.allSatisfy { $0.status.nodeInfo.kubeletVersion == "v1.34.3" })
    let planes = try await management.controllers.get(KubeKind.controlPlane, "hill-control-plane", in: "default")
    #expect(planes.spec.machineTemplate.spec.infrastructureRef.name == "hill-machines-v1-34-3")
    #expect(planes.spec.kubeadmConfigSpec.preKubeadmCommands == ["echo hill"])
    let template = try await management.controllers.get(
      KubeKind.devMachineTemplate, "hill-machines-v1-34-3", in: "default")
    #expect(template.spec.template.spec.backend.docker.customImage == "kindest/node:v1.34.3")

    #expect(try await easel("scale", "cluster", "hill", "--pool", "new=1", "--yes", status: 3).contains("kubectl"))
    // As the ClusterResourceSet of vSphere's template: it has the cluster's label, and does not go with it.
    var spare = KubeObject(template.kind, "spare", in: "default", ["spec": template.spec])
    spare.metadata.labels[MoveLabel.cluster] = "hill"
    try await management.client.create(spare)
    try await easel("delete", "cluster", "hill", "--yes", "--wait", "--timeout", "240")
    #expect(try await easel("events").contains(spare.reference))
    try await management.client.delete(spare.kind, spare.name, in: "default")
  }

  private func replaceOne() async throws {
    let machines = { try await management.controllers.list(KubeKind.machine, in: "default").objects }
    let old = try #require(try await machines().first { $0.metadata.labels["cluster.x-k8s.io/control-plane"] != .null })
    try await easel("replace", "machine", old.name, "--yes", "--wait", "--timeout", "240")
    let now = try await machines()
    #expect(now.count == 6 && !now.contains { $0.name == old.name })
  }

  /// What the user has written, without the size of the pool.
  private func definitions() async throws -> [JSON] {
    var found: [JSON] = []
    for kind in [KubeKind.controlPlane, KubeKind.machineDeployment, KubeKind.devMachineTemplate] {
      for object in try await management.controllers.list(kind, in: "default").objects {
        var spec = object.json.spec
        if kind == KubeKind.machineDeployment { spec.replicas = .null }
        found.append(["labels": object.metadata.labels, "spec": spec])
      }
    }
    return found
  }

  /// The fields of its spec that Easel owns.
  private func fields(_ name: String, of kind: KubeKind) async throws -> [String] {
    let object = try await management.controllers.get(kind, name, in: "default")
    let own = (object.metadata.managedFields.array ?? []).filter { $0.manager == "easel" }
    return own.flatMap { $0.fieldsV1["f:spec"].object?.keys.sorted() ?? [] }
  }
}
