import EaselModel
import SimulatedClusterAPI

@testable import EaselKube

/// What clusterctl has installed in a management cluster: its labels are real, the programs are only names.
struct ProviderInstallation: Sendable {
  let client: KubeClient

  func install() async throws {
    let providers = ["cluster-api", "bootstrap-kubeadm", "control-plane-kubeadm", "infrastructure-docker"]
    for provider in providers {
      try await apply(.namespace, provider, ["cluster.x-k8s.io/provider": .string(provider)])
      try await deployment(provider, ["cluster.x-k8s.io/provider": .string(provider)])
      try await apply(
        .provider, provider, in: provider,
        ["cluster.x-k8s.io/provider": .string(provider)], ["version": "v1.13.4"])
    }
    for definition in try await client.list(.customResourceDefinition).objects
    where definition.name.hasSuffix(".cluster.x-k8s.io") {
      try await client.patch(
        definition.kind, definition.name, ["metadata": ["labels": ["cluster.x-k8s.io/provider": "cluster-api"]]])
    }
    let webhook: JSON = [
      "name": "default.cluster.cluster.x-k8s.io", "admissionReviewVersions": ["v1"], "sideEffects": "None",
      "failurePolicy": "Ignore",
      "clientConfig": [
        "caBundle": "Cg==", "service": ["name": "webhook", "namespace": "cluster-api", "path": "/validate"],
      ],
    ]
    try await apply(
      KubeKind("admissionregistration.k8s.io/v1", "ValidatingWebhookConfiguration"), "capi",
      ["cluster.x-k8s.io/provider": "cluster-api"], ["webhooks": [webhook]])
    let core: JSON = ["clusterctl.cluster.x-k8s.io/core": "cert-manager"]
    try await apply(.namespace, "cert-manager", core)
    try await deployment("cert-manager", core)
  }

  private func deployment(_ name: String, _ labels: JSON) async throws {
    let pod: JSON = [
      "metadata": ["labels": ["app": .string(name)]],
      "spec": ["containers": [["name": "manager", "image": "registry.example/manager:v1"]]],
    ]
    try await apply(
      .deployment, name, in: name, labels,
      ["spec": ["replicas": 1, "selector": ["matchLabels": ["app": .string(name)]], "template": pod]])
  }

  private func apply(
    _ kind: KubeKind, _ name: String, in namespace: String? = nil, _ labels: JSON, _ fields: JSON = [:]
  ) async throws {
    var object = KubeObject(kind, name, in: namespace, fields)
    object.metadata.labels = labels
    object.metadata.labels["clusterctl.cluster.x-k8s.io"] = ""
    try await client.apply(object, as: "clusterctl", force: true)
  }
}
