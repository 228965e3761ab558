import EaselModel
import EaselYAML

/// What the sites of earlier releases can read. A report states its `orderFormat`.
enum OrderFormat {
  /// The fields that format 1 lacks. A test fails for each new field until it is listed here or in a later format.
  static let added: [Kind: [[String]]] = [
    .site: [["automation", "enforce"], ["automation", "repairAfterMinutes"], ["backupVolumes"]],
    .cluster: [["maintenance", "checkPods"], ["origin"]],
  ]

  /// The first thing in a definition for which a site with format 1 refuses its order.
  static func unknownField(in manifest: Manifest) -> String? {
    let spec = manifest.written.spec
    if manifest.isPartial || spec == .null { return "spec" }
    if spec.history != .null, spec.history.object?.count != 2 { return "spec.history" }
    return added[manifest.record.kind]?.first { spec[path: $0] != .null }.map { "spec." + $0.joined(separator: ".") }
  }
}
