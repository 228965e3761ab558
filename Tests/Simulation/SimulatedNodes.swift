import EaselKube
import EaselModel

/// SIMULATED: the kubelets and the core controllers of a cluster whose machines are in a simulated environment.
package struct SimulatedNodes: Sendable {
  let client: KubeClient
  let cluster: String
  let cloud: SimulatedCloud

  package init(_ client: KubeClient, of cluster: String, cloud: SimulatedCloud) {
    (self.client, self.cluster, self.cloud) = (client, cluster, cloud)
  }

  package func run() async throws {
    while !Task.isCancelled {
      // What fails is done by the next round.
      try? await joinAndLeave()
      try? await runWorkloads()
      try await Task.sleep(for: .milliseconds(200))
    }
  }

  private func joinAndLeave() async throws {
    let nodes = try await client.list(.node).objects
    let machines = cloud.machines(of: cluster).filter(cloud.isNode)
    for machine in machines where !nodes.contains(where: { $0.name == machine.name && $0.status.nodeInfo != .null }) {
      try await client.apply(KubeObject(.node, machine.name), as: "kubelet", force: true)
      var info: JSON = ["kubeletVersion": .string(machine.version)]
      for field in [
        "architecture", "bootID", "containerRuntimeVersion", "kernelVersion", "kubeProxyVersion", "machineID",
        "operatingSystem", "osImage", "systemUUID",
      ] {
        info[field] = "simulated"
      }
      try await client.patch(.node, machine.name, below: "status", ["status": ["nodeInfo": info]])
    }
    for node in nodes where !machines.contains(where: { $0.name == node.name }) {
      try await client.delete(.node, node.name)
    }
  }

  /// Nodes are ready when the pod network exists; all workloads run at once, and webhooks get their certificates.
  private func runWorkloads() async throws {
    let networks = try await client.list(.daemonSet).objects
    for set in networks where set.status.observedGeneration != set.metadata.generation {
      try await report(
        set,
        [
          "desiredNumberScheduled": 1, "currentNumberScheduled": 1, "numberMisscheduled": 0, "numberReady": 1,
          "updatedNumberScheduled": 1, "numberAvailable": 1,
        ])
    }
    for deployment in try await client.list(.deployment).objects
    where deployment.status.observedGeneration != deployment.metadata.generation {
      let count = deployment.spec.replicas == .null ? 1 : deployment.spec.replicas
      try await report(
        deployment, ["replicas": count, "updatedReplicas": count, "readyReplicas": count, "availableReplicas": count])
    }
    let ready: JSON = [
      "type": "Ready", "status": "True", "reason": "Simulated", "message": "",
      "lastTransitionTime": "2026-01-01T00:00:00Z", "lastHeartbeatTime": "2026-01-01T00:00:00Z",
    ]
    for node in try await client.list(.node).objects
    where !networks.isEmpty && node.condition("Ready")?.status != "True" {
      try await client.patch(.node, node.name, below: "status", ["status": ["conditions": [ready]]])
    }
    let webhooks = KubeKind("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration")
    for configuration in try await client.list(webhooks).objects
    where configuration.json.webhooks.array?.first?.clientConfig.caBundle == .null {
      var webhook = configuration.json.webhooks.array?.first ?? .null
      webhook.clientConfig.caBundle = "Cg=="
      try await client.patch(webhooks, configuration.name, ["webhooks": [webhook]])
    }
  }

  private func report(_ object: KubeObject, _ status: JSON) async throws {
    try await client.patch(
      object.kind, object.name, in: object.namespace, below: "status",
      ["status": status.merging(["observedGeneration": object.metadata.generation])])
  }
}
