import EaselKube
import EaselModel
import EaselYAML
import Testing

@testable import EaselPlans

@Suite struct AgentManifestsTests {
  private func cluster(variables: [String: String] = [:]) throws -> Cluster {
    let version = try #require(KubernetesVersion("v1.33.6"))
    return Cluster(
      metadata: Metadata(name: "edge", uid: "1", createdAt: .zero),
      spec: Cluster.Spec(
        profile: .init(name: "shop", version: "1.0.0"), kubernetesVersion: version,
        pools: [Cluster.Pool(name: "workers", replicas: 2)], variables: variables))
  }

  private func profile(text: String) -> Profile {
    let layer = Profile.Layer(name: "web", kind: .addon, manifests: [.init(path: "web.yaml", text: text)])
    return Profile(
      metadata: Metadata(name: "shop@1.0.0", uid: "2", createdAt: .zero),
      spec: Profile.Spec(version: "1.0.0", distribution: "kubeadm", layers: [layer]))
  }

  @Test func `every manifest can be read, and masked values are only in the Secret`() throws {
    let texts = try AgentManifests.render(
      cluster: cluster(variables: ["host": "shop.example"]), profile: profile(text: "a: 1"),
      variables: ["password": "hunter2"], image: "easel.dev/easel:1")
    let kinds = try texts.map { text in
      try YAMLReader.documents(bytes: Array(text.utf8), file: "manifest").flatMap { document in
        let json = document.root.json
        return (json.items.array ?? [json]).map { $0.kind.string ?? "" }
      }
    }
    #expect(
      kinds == [
        ["Namespace", "CustomResourceDefinition"], ["ServiceAccount", "ClusterRole", "ClusterRoleBinding"],
        ["ConfigMap", "EaselCluster"], ["Deployment"], ["Secret"],
      ])
    // In Base64.
    #expect(texts.map { $0.contains("aHVudGVyMg==") } == [false, false, false, false, true])
    #expect(texts.allSatisfy { !$0.contains("hunter2") })
  }

  @Test func `a large profile is split between characters, and nothing is lost`() throws {
    let text = String(repeating: "é", count: AgentManifests.partSize)
    let parts = try AgentManifests.profileParts(profile(text: text).spec, of: profile(text: "").reference)
    #expect(parts.count == 3)
    let joined = parts.compactMap(\.data.profile.string)
    #expect(joined.allSatisfy { $0.utf8.count <= AgentManifests.partSize && !$0.contains("\u{FFFD}") })
    let profile = try Array(joined.joined().utf8).withUnsafeBytes {
      try JSONReader(texts: 8).decode(Profile.Spec.self, from: $0)
    }
    #expect(profile.layers.first?.manifests.first?.text == text)
  }
}
