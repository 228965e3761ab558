import EaselKube
import EaselModel

/// Keeps `helm upgrade` from deleting objects that the new version of a chart no longer has. Helm spares an object whose live copy has
/// the resource policy `keep` (`update` in `pkg/kube/client.go`).
///
/// The annotation has a field manager of its own, so withdrawing it leaves a chart's own policy in place.
struct UpgradeProtection {
  static let manager = "easel-upgrade"

  let cluster: KubeClient
  private var protected: [KubeObject] = []

  init(_ cluster: KubeClient) { self.cluster = cluster }

  mutating func add(_ places: [Place]) async throws {
    // The post-renderer has given those that hold data the policy for good.
    for place in places where !Retention.holdsData(place.kind) {
      guard let live = try await cluster.existing(place), !Retention.isKeptByAnnotation(live) else { continue }
      var object = place.object
      // With a uid, applying cannot create the object.
      object.metadata.uid = .string(live.uid)
      protected.append(object)
      object.metadata.annotations[Retention.policy] = "keep"
      try await cluster.apply(object, as: Self.manager, force: true)
    }
  }

  /// An annotation that remains does no harm: `Retention` disregards it.
  func withdraw() async {
    for object in protected { _ = try? await cluster.apply(object, as: Self.manager, force: true) }
  }
}
