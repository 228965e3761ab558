import EaselKube
import EaselModel
import FoundationEssentials

/// What the agent knows about an installed add-on. It is in the cluster, so that the next agent continues where this one ended.
///
/// It is a Secret, because digests of secrets could be used to try values.
struct Inventory: Codable, Hashable, Sendable {
  struct Release: Codable, Hashable, Sendable {
    var profile: Cluster.ProfileReference
    var addOnProfiles: [Cluster.ProfileReference]?
    var version: String

    var profiles: [Cluster.ProfileReference] { [profile] + (addOnProfiles ?? []) }
  }

  /// A version that was rolled back. It is not tried again until the definition changes.
  struct Refusal: Codable, Hashable, Sendable {
    var digest: String
    var reason: String
  }

  var layer: String
  /// The installed version.
  var version = ""
  /// See `Rendered.digest`. Nil while it is being installed.
  var digest: String?
  /// Where a chart's release is; nil for manifests.
  var release: String?
  /// When its installation was begun.
  var since: Timestamp
  /// Whether it has been healthy since then.
  var wasHealthy = false
  /// All objects that it may have, with the digests of their fields; an empty one is not known yet.
  var objects: [Place: String] = [:]
  /// Objects that have left the profile, but hold data.
  var kept: Set<Place> = []
  /// The last one that was healthy.
  var good: Release?
  var refused: Refusal?
  /// Nil in the inventories of older agents.
  private var undecided: Set<Place>?

  /// Objects that have left the layer, and are neither deleted nor kept yet: another layer may get them or need them.
  var leaving: Set<Place> {
    get { undecided ?? [] }
    set { undecided = newValue.isEmpty ? nil : newValue }
  }

  init(layer: String, since: Timestamp) { (self.layer, self.since) = (layer, since) }

  static func name(_ layer: String) -> String { "addon-\(layer)" }

  static func all(in cluster: KubeClient, of name: String) async throws -> [String: Inventory] {
    var inventories: [String: Inventory] = [:]
    for try await object in cluster.list(
      .secret, in: ClusterResource.namespace, labels: "\(Labels.inventory)=\(name)")
    {
      guard let data = object.data.inventory.string.flatMap({ Data(base64Encoded: $0) }) else { continue }
      let inventory = try data.withUnsafeBytes { try JSONReader(texts: 256).decode(Inventory.self, from: $0) }
      inventories[inventory.layer] = inventory
    }
    return inventories
  }

  func write(to cluster: KubeClient, of name: String) async throws {
    var object = KubeObject(.secret, Self.name(layer), in: ClusterResource.namespace)
    object.metadata.labels = [Labels.inventory: .string(name)]
    object.data.inventory = .string(Data(try JSONWriter.encode(self)).base64EncodedString())
    try await cluster.apply(object, as: OwnedFields.manager, force: true)
  }
}
