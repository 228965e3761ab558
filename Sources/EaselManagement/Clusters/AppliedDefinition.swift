import EaselClusterAPI
import EaselKube
import EaselModel

/// The definition from which a cluster's Cluster API objects were last generated. It contains no credentials.
///
/// It is an annotation of the EaselCluster, so that a site changes it together with the spec: any difference between the two is an edit,
/// which the cluster's agent applies.
package struct AppliedDefinition: Codable, Sendable, Hashable {
  static let annotation = "easel.dev/applied"
  static let kind = KubeKind(ClusterResource.apiVersion, ClusterResource.kind)
  /// The fields of the EaselCluster's spec that its agent applies to the Cluster API objects.
  package static let machineFields = ["kubernetesVersion", "controlPlane", "pools", "paused"]

  package var spec: Cluster.Spec
  package var account: Account.Spec
  package var isFromAgent = false
  /// True while the agent has yet to apply the pools: in a new cluster, and during the control plane's upgrade. Nil for false.
  package var hasPendingPools: Bool?

  package init(_ blueprint: Blueprint) { (spec, account) = (blueprint.spec, blueprint.account) }

  /// Nil before the hand-over.
  package init?(of resource: KubeObject) throws {
    guard let text = resource.metadata.annotations[Self.annotation].string else { return nil }
    do { self = try Array(text.utf8).withUnsafeBytes { try JSONReader(texts: 64).decode(Self.self, from: $0) } } catch {
      throw EaselError(
        .failed, .invalidDefinition, "reading the annotation \(Self.annotation): \(error)",
        advice: "remove it; the site writes it again with its next change")
    }
  }

  /// The cluster's EaselCluster; nil if it has none.
  package static func resource(of name: String, in client: KubeClient) async throws -> KubeObject? {
    do { return try await client.find(kind, name, in: ClusterResource.namespace) } catch let error as EaselError
      where error.is(.unknownKind)
    { return nil }
  }

  /// - Parameter withSpec: also gives the resource these sizes and this version.
  package func write(to resource: KubeObject, withSpec: Bool, in client: KubeClient) async throws {
    let text = String(decoding: try JSONWriter.encode(self), as: UTF8.self)
    var patch: JSON = ["metadata": ["annotations": [Self.annotation: .string(text)]]]
    if withSpec {
      let own = try JSON(parsing: JSONWriter.encode(ClusterResource.Spec(spec)))
      patch.spec = .object(Dictionary(uniqueKeysWithValues: Self.machineFields.map { ($0, own[$0]) }))
    }
    try await client.patch(Self.kind, resource.name, in: resource.namespace, patch)
  }
}
