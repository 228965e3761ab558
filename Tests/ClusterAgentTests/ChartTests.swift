import EaselModel
import EaselProcess
import Testing

@testable import EaselClusterAgent
@testable import EaselKube

/// Charts with the real helm, which `make kube-test` finds or brings.
@Suite(.serialized, .enabled(if: environment["EASEL_TEST_KUBECONFIG"] != nil, "make kube-test runs these"))
struct ChartTests {
  private let cluster: TestCluster

  init() async throws {
    cluster = try await TestCluster()
    try await cluster.define([], version: "0")
    try await cluster.clear()
  }

  private func chart(_ version: String, colour: String) -> Profile.Layer {
    let files = [
      ("Chart.yaml", "{apiVersion: v2, name: shop, version: \(version)}"), ("values.yaml", "colour: red"),
      (
        "templates/map.yaml",
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: charted}
        data: {colour: {{ .Values.colour | quote }}}
        """
      ),
      (
        "templates/claim.yaml",
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: charted}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """
      ),
    ]
    return .init(
      name: "shop", kind: .addon, version: version, namespace: "charts",
      chart: .init(
        path: "shop", files: files.map { .init(path: $0.0, text: $0.1) },
        values: .init(path: "values.yaml", text: "colour: \(colour)")), waitsForHealth: false)
  }

  private func releases() async throws -> [String] {
    try await cluster.client.list(.secret, in: "charts", labels: "owner=helm").objects
      .map { "\($0.metadata.labels.version.string ?? "") \($0.metadata.labels.status.string ?? "")" }.sorted()
  }

  @Test func `a chart is a real release, is repaired and leaves its data`() async throws {
    let variables = [Profile.Variable(name: "colour", default: "blue")]
    try await cluster.define([chart("1.0.0", colour: "${vars.colour}")], version: "1", variables: variables)
    let agent = TestAgent(cluster)
    try await cluster.expect(["shop Installing PersistentVolumeClaim/charts/charted: is not bound to a volume"])
    let map = try #require(try await cluster.get(.configMap, "charted", in: "charts"))
    #expect(map.data == ["colour": "blue"])
    #expect(map.metadata.labels[Labels.layer] == "shop")
    #expect(try await releases() == ["1 deployed"])

    try await cluster.client.delete(.configMap, "charted", in: "charts")
    try await cluster.wait { try await cluster.get(.configMap, "charted", in: "charts") != nil }

    try await cluster.define([], version: "2")
    try await cluster.wait { try await cluster.get(.configMap, "charted", in: "charts") == nil }
    try await cluster.wait { try await releases().isEmpty }
    #expect(try await cluster.get(.persistentVolumeClaim, "charted", in: "charts")?.metadata.deletionTimestamp == .null)
    try await cluster.wait {
      try await cluster.status?.conditions.contains { $0.message.contains("PersistentVolumeClaim/charts/charted") }
        == true
    }
    await agent.stop()
  }

  /// With `--create-namespace`, Helm 4 would set the label after the manifest was applied.
  @Test func `a chart's namespace in a manifest has Helm's label, and has not drifted`() async throws {
    var layer = chart("1.0.0", colour: "blue")
    layer.namespace = "labelled"
    layer.manifests = [
      .init(path: "namespace.yaml", text: "{apiVersion: v1, kind: Namespace, metadata: {name: labelled}}")
    ]
    try await cluster.define([layer], version: "6")
    let agent = TestAgent(cluster)
    try await cluster.expect(["shop Installing PersistentVolumeClaim/labelled/charted: is not bound to a volume"])
    #expect(try await cluster.client.get(.namespace, "labelled").metadata.labels["name"] == "labelled")
    #expect(!agent.log.contains { $0.hasPrefix("repairing") }, "\(agent.log)")
    await agent.stop()
  }

  @Test func `a layer keeps its objects when it becomes a chart, and manifests again`() async throws {
    let manifests = Profile.Layer(
      name: "shop", kind: .addon, version: "0.9.0", namespace: "charts",
      manifests: [
        .init(
          path: "map.yaml", text: "{apiVersion: v1, kind: ConfigMap, metadata: {name: charted}, data: {colour: green}}")
      ], waitsForHealth: false)
    /// - Returns: the object's identity.
    func expect(_ colour: String, _ wanted: [String], _ place: SourceLocation = #_sourceLocation) async throws
      -> String?
    {
      var found = ""
      for _ in 0..<300 where found != "\(colour) \(wanted)" {
        let map = try await cluster.get(.configMap, "charted", in: "charts")
        found = try await "\(map?.data.colour.string ?? "") \(releases())"
        try await Task.sleep(for: .milliseconds(100))
      }
      let addOns = try await cluster.addOns()
      #expect(found == "\(colour) \(wanted)", "\(addOns)", sourceLocation: place)
      return try await cluster.get(.configMap, "charted", in: "charts")?.uid
    }
    try await cluster.define([manifests], version: "3")
    let agent = TestAgent(cluster)
    let first = try await expect("green", [])
    try await cluster.define([chart("1.0.0", colour: "blue")], version: "4")
    #expect(try await expect("blue", ["1 deployed"]) == first)

    // The agent knows what it has installed only when it has seen it.
    try await cluster.expect(["shop Installing PersistentVolumeClaim/charts/charted: is not bound to a volume"])
    // A repair restores the stored release, and makes no new one.
    try await cluster.client.patch(.configMap, "charted", in: "charts", ["data": ["colour": "grey"]])
    #expect(try await expect("blue", ["1 deployed"]) == first)

    try await cluster.define([manifests], version: "5")
    #expect(try await expect("green", []) == first)
    await agent.stop()
  }
}
