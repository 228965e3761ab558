internal import EaselEngine
internal import EaselModel
internal import EaselPlans

extension Preview {
  /// A new cluster's settings, or what changes in those of an existing one, with the effect; nil for none.
  static func settings(_ operation: Operation, in site: SiteSnapshot) -> [String]? {
    guard let new = site.clusters.first(operation.spec.target.uid)?.spec else { return nil }
    var lines: [String] = []
    if operation.spec.verb == .createCluster {
      lines = new.settingsFields.map { "\($0.path): \($0.value)" }
    } else if let old = operation.spec.before {
      let (before, after) = (old.settingsFields, new.settingsFields)
      for (path, value) in after {
        let former = before.first { $0.path == path }?.value
        if former != value { lines.append("\(path): \(former.map { "\($0) -> " } ?? "")\(value)") }
      }
      lines += before.filter { field in !after.contains { $0.path == field.path } }.map { "\($0.path): removed" }
      // Cluster API replaces the machines instead, which the plan says elsewhere.
      if new.has(.hosts) { lines += SettingsChange.between(old, new).map(\.text) }
    }
    return lines.isEmpty ? nil : lines
  }
}
