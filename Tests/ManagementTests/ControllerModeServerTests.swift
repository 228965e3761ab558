import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import SimulatedClusterAPI
import Testing

@testable import EaselKube
@testable import EaselManagement

/// A cluster in controller mode from its creation to its end, by the program itself, on two real API servers. Cluster API's controllers and
/// the machines are SIMULATED.
@Suite(.serialized, .enabled(if: canMove, whyNot))
struct ControllerModeServerTests {
  static let namespace = "default"
  let management: TestManagement
  let own: TestManagement
  let folder =
    "\(FileManager.default.temporaryDirectory.path)/easel-controller-\(UInt32.random(in: 0...UInt32.max))"

  init() async throws {
    management = try await TestManagement("admin")
    // Easel itself installs the definitions there.
    own = try TestManagement(empty: "target")
  }

  @discardableResult
  func easel(_ arguments: String..., status wanted: Int32? = 0) async throws -> String {
    var launch = ChildProcess.Launch([easelProgram, "--state", "\(folder)/site"] + arguments)
    (launch.output, launch.errors) = (.pipe, .pipe)
    let child = try ChildProcess(launch)
    async let errors = child.errors?.all()
    let output = String(decoding: try await child.output?.all() ?? [], as: UTF8.self)
    let complaint = String(decoding: try await errors ?? [], as: UTF8.self)
    let status = await child.wait()
    #expect(
      wanted.map { status == .exited($0) } ?? true,
      "easel \(arguments.joined(separator: " ")): \(output)\(complaint)\n\(taskLogs)")
    return output + complaint
  }

  /// Why a task did not end.
  private var taskLogs: String {
    let logs = "\(folder)/site/logs"
    let files = ((try? FileManager.default.subpathsOfDirectory(atPath: logs)) ?? []).sorted()
    return files.compactMap { file in
      (try? String(contentsOfFile: "\(logs)/\(file)", encoding: .utf8)).map { "== \(file)\n\($0.suffix(1000))" }
    }.joined()
  }

  func write(_ name: String, _ text: String) throws -> String {
    try Data(text.utf8).write(to: URL(filePath: "\(folder)/\(name)"))
    return "\(folder)/\(name)"
  }

  private static let profile = """
    apiVersion: easel.internal/v1
    kind: Profile
    metadata: {name: cloud-stack}
    spec:
      version: 1.0.0
      layers:
        - {name: flat, kind: network, version: 1.0.0, manifests: [network.yaml]}
        - {name: settings, kind: addon, version: 1.0.0, manifests: [settings.yaml]}
    """
  private static let network = """
    apiVersion: apps/v1
    kind: DaemonSet
    metadata: {name: flat, namespace: kube-system}
    spec:
      selector: {matchLabels: {app: flat}}
      template:
        metadata: {labels: {app: flat}}
        spec: {hostNetwork: true, containers: [{name: flat, image: flat}]}
    """

  /// What the API server would say to a cluster, which is not created.
  private func askServer() async throws {
    let policy: JSON = [
      "matchConstraints": [
        "resourceRules": [
          [
            "apiGroups": ["cluster.x-k8s.io"], "apiVersions": ["*"], "operations": ["CREATE"],
            "resources": ["clusters"],
          ]
        ]
      ],
      "validations": [["expression": "object.metadata.name != 'storm'", "message": "no storms here"]],
    ]
    for (kind, spec) in [
      ("ValidatingAdmissionPolicy", policy),
      ("ValidatingAdmissionPolicyBinding", ["policyName": "weather", "validationActions": ["Deny"]]),
    ] {
      try await management.client.apply(
        KubeObject(KubeKind("admissionregistration.k8s.io/v1", kind), "weather", ["spec": spec]), as: "test")
    }
    func ask(_ name: String, status: Int32) async throws -> String {
      try await easel(
        "create", "cluster", name, "--environment", "dev", "--profile", "cloud-stack", "--version", "v1.33.4",
        "--dry-run=server", status: status)
    }
    #expect(try await ask("calm", status: 0).contains("Cluster default/calm accepted"))
    #expect(try await management.controllers.list(KubeKind.cluster).objects.isEmpty)
    // The server needs a moment until the policy holds.
    let storm = KubeObject(KubeKind.cluster, "storm", in: "default", ["spec": ["paused": true]])
    var refusal = ""
    while !refusal.contains("no storms here") {
      do { try await management.client.apply(storm, as: "test", isDryRun: true) } catch { refusal = "\(error)" }
      try await Task.sleep(for: .milliseconds(200))
    }
    #expect(try await ask("storm", status: 2).contains("no storms here"))
  }

  /// Starts the controllers of both sides, and the machines of a cluster.
  func simulate(_ name: String) throws -> [Task<Void, any Error>] {
    let ownKubeconfig = try TestManagement.config.standalone(context: "target")
    let cloud = SimulatedCloud()
    var settings = SimulatedControllers.Settings()
    settings.kubeconfig = { _ in ownKubeconfig }
    let sides = [management, own].map {
      SimulatedControllers($0.controllers, in: Self.namespace, cloud: cloud, settings: settings)
    }
    let nodes = SimulatedNodes(own.controllers, of: name, cloud: cloud)
    return sides.map { side in Task { try await side.run() } } + [Task { try await nodes.run() }]
  }

  @Test func `a cluster is created, manages itself, changes and goes, and nothing is left`() async throws {
    try FileManager.default.createDirectory(atPath: "\(folder)/stack", withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try await ProviderInstallation(client: management.client).install()
    let simulation = try simulate("sky")
    defer { for task in simulation { task.cancel() } }

    let kubeconfig = try write("management", try TestManagement.config.standalone(context: "admin"))
    try await easel("management", "init", "lab", "--kubeconfig", kubeconfig, "--environment", "dev")
    try await easel("account", "add", "demo", "--environment", "dev")
    _ = try (write("stack/profile.yaml", Self.profile), write("stack/network.yaml", Self.network))
    _ = try write(
      "stack/settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: default}}")
    try await easel("apply", "-f", "\(folder)/stack", "--yes")
    let refused = try await easel(
      "create", "cluster", "sky", "--environment", "dev", "--version", "v1.34.3", "--yes", status: 3)
    #expect(refused.contains("no layer that connects pods"))
    try await askServer()
    try await easel(
      "create", "cluster", "sky", "--environment", "dev", "--profile", "cloud-stack", "--control-plane", "3",
      "--workers", "2", "--version", "v1.33.4", "--yes", "--wait", "--timeout", "90")

    let cluster = try JSON(parsing: Array(try await easel("get", "cluster", "sky", "-o", "json").utf8))
    #expect(cluster.status.phase == "Running" && cluster.status.pivotedAt != .null)
    let addOns = try await easel("get", "addons", "--cluster", "sky", "-o", "json")
    #expect(addOns.split(separator: "\"Healthy\"").count == 3, "\(addOns)")
    #expect(try await management.controllers.list(KubeKind.cluster).objects.isEmpty)
    #expect(try await own.controllers.list(KubeKind.machine).objects.count == 5)

    let objects = try await easel("describe", "cluster", "sky", "--objects")
    #expect(
      objects.contains("\n  KubeadmControlPlane/sky-control-plane") && objects.contains("3/3 Available"), "\(objects)")
    #expect(objects.split(separator: "\n").count { $0.hasPrefix("      DevMachine/") } == 3, "\(objects)")

    #expect(try await easel("kubeconfig", "sky").contains("https://127.0.0.1:6444"))

    // The site finds out by itself.
    try await forgetPivot()
    let machine = try #require(try await own.controllers.list(KubeKind.machine).objects.last)
    try await own.client.create(
      KubeObject(
        .pod, "web", in: "default",
        [
          "spec": [
            "nodeName": .string(machine.name), "terminationGracePeriodSeconds": 0,
            "containers": [["name": "web", "image": "web"]],
          ]
        ]))
    #expect(try await easel("get", "pods", "--cluster", "sky").contains(/default +web +0\/1 +Pending/))
    #expect(try await easel("status").contains(#/sky .* \d+/\d+ +1/1 /#))
    try await easel("drain", machine.name, "--yes", "--wait", "--timeout", "90")
    #expect(try await own.controllers.list(.pod).objects.isEmpty)
    #expect(try await own.controllers.get(.node, machine.name).spec.unschedulable == true)
    try await easel("uncordon", machine.name, "--yes", "--wait", "--timeout", "90")

    try await easel("scale", "cluster", "sky", "--workers", "1", "--yes", "--wait", "--timeout", "90")
    try await editInCluster()
    try await autoscale()
    try await pause()
    let old = try await own.controllers.list(KubeKind.machine).objects.map(\.name)
    try await easel("renew", "certificates", "sky", "--yes", "--wait", "--timeout", "90")
    let staying = try await own.controllers.list(KubeKind.machine).objects.filter { old.contains($0.name) }
    #expect(staying.count == 2 && staying.allSatisfy { $0.name.contains("-workers-") }, "\(staying.map(\.name))")
    try await easel("upgrade", "cluster", "sky", "--version", "v1.34.3", "--yes", "--wait", "--timeout", "90")
    let upgraded = try await own.controllers.list(.node).objects
    #expect(upgraded.count == 5 && upgraded.allSatisfy { $0.status.nodeInfo.kubeletVersion == "v1.34.3" })

    try await addBalancerAndVolume()
    try await easel("delete", "cluster", "sky", "--yes", "--wait", "--timeout", "90")
    #expect(try await own.controllers.list(.node).objects.isEmpty)
    for kind in KubeKind.clusterAPI where kind != .secret {
      #expect(try await management.controllers.list(kind, in: Self.namespace).objects.isEmpty, "\(kind)")
    }
    #expect(try await own.controllers.list(KubeKind("v1", "Service")).objects.allSatisfy { $0.name != "web" })
    #expect(try await easel("events").contains("stay in the environment: precious"))
    try await easel("management", "remove", "lab", "--yes")
  }

  /// The agent's part, and that the site follows it.
  private func editInCluster() async throws {
    let resource = try await own.client.patch(
      AppliedDefinition.kind, "sky", in: ClusterResource.namespace,
      ["spec": ["pools": [["name": "workers", "replicas": 0]]]])
    let desired = try JSONDecoder().decode(ClusterResource.Spec.self, from: Data(resource.spec.text.utf8))
    #expect(try await MachineReconciler.reconcile(resource, desired, in: own.client))
    #expect(try await own.controllers.list(KubeKind.machineDeployment).objects.first?.spec.replicas == 0)
    try await waitUntil("the worker is gone") { try await own.controllers.list(KubeKind.machine).objects.count == 3 }
    try await waitUntil("the site has followed") {
      try await easel("diagnose", "cluster", "sky", status: nil)
      let cluster = try JSON(parsing: Array(try await easel("get", "cluster", "sky", "-o", "json").utf8))
      return cluster.spec.pools.array?.first?.replicas == 0 && cluster.status.operation == .null
    }
  }

  /// A pool with a range keeps the size that the autoscaler gives it, through an upgrade as well.
  private func autoscale() async throws {
    try await easel("scale", "cluster", "sky", "--workers", "1..3", "--yes", "--wait", "--timeout", "90")
    let pool = try #require(try await own.controllers.list(KubeKind.machineDeployment).objects.first)
    #expect(PoolSize(autoscaling: pool.json) == PoolSize(1, upTo: 3) && pool.spec.replicas == 1)
    try await own.client.patch(
      KubeKind.machineDeployment, pool.name, in: Self.namespace, ["spec": ["replicas": 3]])
    try await easel("scale", "cluster", "sky", "--workers", "1..2", "--yes", "--wait", "--timeout", "90")
    #expect(try await own.controllers.list(KubeKind.machineDeployment).objects.first?.spec.replicas == 2)
  }

  private func pause() async throws {
    try await easel("pause", "cluster", "sky", "--yes", "--wait", "--timeout", "90")
    #expect(try await own.controllers.list(KubeKind.cluster).objects.first?.spec.paused == true)
    #expect(
      try await easel("scale", "cluster", "sky", "--workers", "1", "--yes", status: 3)
        .contains("resume cluster sky"))
    try await easel("resume", "cluster", "sky", "--yes", "--wait", "--timeout", "90")
    #expect(try await own.controllers.list(KubeKind.cluster).objects.first?.spec.paused == .null)
  }

  /// As in a site that was restored from a backup made before the pivot.
  private func forgetPivot() async throws {
    let script = """
      import json, sqlite3, sys
      store = sqlite3.connect(sys.argv[1])
      cluster = json.loads(store.execute("SELECT body FROM objects WHERE kind = 'Cluster'").fetchone()[0])
      del cluster["status"]["pivotedAt"]
      store.execute("UPDATE objects SET body = ? WHERE kind = 'Cluster'", (json.dumps(cluster),))
      store.commit()
      """
    let status = await (try ChildProcess(ChildProcess.Launch(["python3", "-c", script, "\(folder)/site/state.db"])))
      .wait()
    #expect(status == .exited(0))
  }

  /// What pods ask an environment for: a load balancer, and a volume that is to be retained.
  private func addBalancerAndVolume() async throws {
    try await own.client.create(
      KubeObject(
        KubeKind("v1", "Service"), "web", in: "default", ["spec": ["type": "LoadBalancer", "ports": [["port": 80]]]]))
    try await own.client.create(
      KubeObject(
        KubeKind("v1", "PersistentVolume"), "precious",
        [
          "spec": [
            "capacity": ["storage": "1Gi"], "accessModes": ["ReadWriteOnce"], "persistentVolumeReclaimPolicy": "Retain",
            "csi": ["driver": "disks.example", "volumeHandle": "1"],
          ]
        ]))
  }
}
