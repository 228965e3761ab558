import EaselKube
import EaselModel
import Testing

@testable import EaselClusterAPI
@testable import EaselManagement

/// Providers that are installed in a real API server. Their files are samples, and their pods are SIMULATED.
@Suite(.enabled(if: environment["EASEL_TEST_KUBECONFIG"] != nil, "make kube-test runs these"))
struct ProviderRealClusterTests {
  private static let needed = ProviderRelease(
    name: "sample-needed", repository: "sample/needed", file: "install.yaml",
    definition: "needs.sample.easel.test", givenVersion: "v1.0.0")
  private static let provider = ProviderRelease(
    name: "infrastructure-sample", repository: "sample/provider", file: "components.yaml", givenVersion: "v1.2.0")
  private let client: KubeClient

  init() throws { client = try TestManagement(empty: "target").client }

  private func components(_ release: ProviderRelease) throws -> ProviderComponents {
    let text = """
      apiVersion: v1
      kind: Namespace
      metadata: {name: \(release.name)}
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: \(release.definition ?? "samples.sample.easel.test")}
      spec:
        group: sample.easel.test
        scope: Namespaced
        names: {kind: \(release.definition == nil ? "Sample" : "Need"), plural: \(release.definition == nil ? "samples" : "needs")}
        versions:
          - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: controller, namespace: \(release.name)}
      spec:
        selector: {matchLabels: {app: controller}}
        template:
          metadata: {labels: {app: controller}}
          spec: {containers: [{name: manager, image: "registry.example/manager:v1"}]}
      """
    let metadata = "releaseSeries: [{major: 1, minor: 2, contract: v1beta2}]"
    return try ProviderComponents(release, files: [Array(text.utf8), Array(metadata.utf8)]) { _ in nil }
  }

  /// What the deployment controller and a node would report.
  private func startPods(in namespace: String) async throws {
    while true {
      if let deployment = try await client.find(.deployment, "controller", in: namespace) {
        // It may just have been deleted.
        _ = try? await client.patch(
          .deployment, "controller", in: namespace, below: "status",
          [
            "status": [
              "observedGeneration": deployment.metadata.generation, "replicas": 1, "updatedReplicas": 1,
              "availableReplicas": 1, "readyReplicas": 1,
            ]
          ])
      }
      try await Task.sleep(for: .milliseconds(200))
    }
  }

  @Test func `providers are installed once, entered in clusterctl's inventory, and repaired`() async throws {
    let releases = [Self.needed, Self.provider]
    let setup = ProviderSetup(client) { _ in }
    #expect(try await setup.missing(of: releases) == releases)

    let pods = releases.map { release in Task { try await startPods(in: release.name) } }
    defer { for task in pods { task.cancel() } }
    try await setup.install(releases.map(components))
    #expect(try await setup.missing(of: releases).isEmpty)
    let entry = try await client.get(
      KubeKind("clusterctl.cluster.x-k8s.io/v1alpha3", "Provider"), Self.provider.name, in: Self.provider.name)
    #expect(entry.version == "v1.2.0" && entry.providerName == "sample" && entry.type == "InfrastructureProvider")

    try await client.delete(.deployment, "controller", in: Self.provider.name)
    #expect(try await setup.missing(of: releases) == [Self.provider])
    try await setup.install([components(Self.provider)])
    #expect(try await setup.missing(of: releases).isEmpty)
  }
}
