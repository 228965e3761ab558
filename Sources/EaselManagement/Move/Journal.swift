import EaselKube
import EaselModel
import FoundationEssentials

/// How far a move is. It is an annotation of the Cluster on both sides, so that any console can continue.
///
/// The source's journal decides: while it says `copying`, the source is whole and can be resumed; from `deleting` on the move only goes
/// forward. The target's says `deleting` a moment later, and only then may the copy be resumed.
struct Journal: Codable, Hashable, Sendable {
  enum Phase: String, Codable, Sendable { case copying, deleting }

  static let annotation = "easel.dev/move"
  /// The annotations of an object may have 256 KiB together, and a UID takes 37 bytes.
  static let mostObjects = 6_000

  /// Who moves: each start of the command writes its own, and one that finds another's stops.
  var run = UUID().uuidString
  /// The UIDs of both management clusters.
  var source: String
  var target: String
  var phase = Phase.copying
  /// The UIDs of the objects that were copied, known when all copies exist. Nothing else is deleted on the source.
  var objects: [String] = []

  init(source: String, target: String) { (self.source, self.target) = (source, target) }

  /// - Returns: nil when the cluster is not being moved.
  init?(of cluster: KubeObject) throws {
    guard let text = cluster.metadata.annotations[Self.annotation].string else { return nil }
    do {
      self = try Array(text.utf8).withUnsafeBytes { try JSONReader(texts: 8).decode(Journal.self, from: $0) }
    } catch {
      throw EaselError(
        .failed, .invalidJournal, "reading the annotation \(Self.annotation) of \(cluster): \(error)",
        advice: "restore it from a backup; without it nobody knows how far the move is")
    }
  }

  var text: String { get throws { String(decoding: try JSONWriter.encode(self), as: UTF8.self) } }

  /// Sets or removes the journal together with the pause, unless the Cluster has changed since it was read.
  static func patch(_ journal: Journal?, of cluster: KubeObject) throws -> JSON {
    let text: JSON = try journal.map { .string(try $0.text) } ?? .null
    return [
      "metadata": ["resourceVersion": .string(cluster.resourceVersion), "annotations": [annotation: text]],
      "spec": ["paused": journal == nil ? .null : true],
    ]
  }

  func isBetween(_ source: ManagementCluster, _ target: ManagementCluster) -> Bool {
    self.source == source.uid && self.target == target.uid
  }
}
