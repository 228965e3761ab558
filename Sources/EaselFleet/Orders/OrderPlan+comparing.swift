import EaselEngine
import EaselModel
import EaselYAML

/// How a site differs from its order, and whose change that was.
extension OrderPlan {
  mutating func compare() throws {
    diverged = []
    differences = []
    var state = ["\(ledger.decisionCount)"]
    for part in parts.sorted(by: { $0.key < $1.key }) where !isBeingCalledOff(part) {
      let (own, baseline) = (try part.current(in: site), ledger.baseline[part.key])
      state.append(part.key + (own?.text ?? ""))
      let isWhole = part.kind == .cluster && part.definition != nil
      var found: [String] = []
      var isLocalChange = part.kind != .host && own != baseline
      if let own, part.named != .null {
        let fleet = try part.stored((isWhole ? part.definition : nil) ?? own.overlaid(with: part.named), in: site)
        found = own.differences(to: fleet).map { describe($0, of: part) { "\($0) at the site, \($1) in the fleet" } }
      }
      if part.kind == .cluster, !isWhole, own != nil {
        found.append("\(part.key) \(part.named == .null ? "exists" : "is defined") only at the site")
      } else if own == nil, part.definition != nil {
        found.append("\(part.key) exists only in the fleet")
        isLocalChange = baseline != nil
      } else if !isWhole {
        isLocalChange =
          isLocalChange && baseline != nil && own?.limited(to: part.named) != baseline?.limited(to: part.named)
      }
      differences += found
      if isLocalChange, !found.isEmpty { diverged.append(part.key) }
    }
    differencesDigest = differences.isEmpty ? nil : shortDigest(state)
  }

  /// Its spec is about to return to that of the baseline.
  func isBeingCalledOff(_ part: OrderPart) -> Bool {
    guard part.kind == .cluster, let operation = site.operations.active(on: site.clusters.first(named: part.name)?.uid)
    else { return false }
    return operation.isOrdered && operation.abortedAt != nil
  }

  mutating func keep(_ side: Member.Decision.Side) throws {
    for part in parts {
      let own = try part.current(in: site)
      if side == .fleet, part.named != .null {
        // For a definition, all that the site has counts as named, so that the fields which the order lacks get their defaults.
        let applied = part.kind == .cluster && part.definition != nil ? own : ledger.reapplied(part, own)
        ledger.named?[part.key] = applied
      } else if side == .site, part.named != .null, diverged.contains(part.key) {
        // The fields that the site has changed count as applied.
        let applied = ledger.named?[part.key] ?? .null
        let merged = ledger.baseline[part.key].flatMap { baseline in
          own.map { applied.taking(part.named, where: baseline, differsFrom: $0) }
        }
        ledger.named?[part.key] = merged ?? part.named
      }
      ledger.baseline[part.key] = own
    }
    ledger.decisionCount += 1
  }

  mutating func findUnused() throws {
    for part in parts {
      guard let manifest = part.manifest, part.kind != .labels else { continue }
      let own = try part.current(in: site)
      let hostLabels = part.kind == .host ? site.hosts.first(named: part.name)?.metadata.labels : nil
      let takesLabels = part.kind != .site && [nil, manifest.record.object.metadata.labels].contains(hostLabels)
      var fields = (manifest.written.metadata.object ?? [:]).filter { name, value in
        name != "name" && value != [:] && (name != "labels" || !takesLabels)
      }.keys.map { "metadata.\($0)" }.sorted()
      if manifest.written.status != .null { fields.append("status") }
      if let asked = own?.overlaid(with: part.named), let stored = try? part.stored(asked, in: site) {
        let ignored = asked.limited(to: part.named).realDifferences(to: stored.limited(to: part.named))
        // An empty version asks for the site's own.
        fields += ignored.filter { $0.old != "" && !$0.new.onlyAddsFields(to: $0.old) }.map {
          "spec." + $0.path.joined(separator: ".")
        }
      }
      unused += fields.map { "\(part.key) \($0) has no effect" }
      if own == nil, manifest.isPartial {
        unused.append("\(part.key) is not at the site, and the order lacks the profile or the version to create it")
      }
    }
    for (cluster, values) in (input.member.sealed ?? [:]).sorted(by: { $0.key < $1.key }) where !isDeleted(cluster) {
      let usable =
        try cluster == Member.siteValues ? Member.SiteValue.allCases.map(\.rawValue) : secretNames(of: cluster)
      for name in values.keys.sorted() where !usable.contains(name) {
        let hint = suggestion(name, among: usable).map { " (\($0.text))" } ?? ""
        unused.append("the sealed value \(name) of \(cluster) is used by no masked variable or login\(hint)")
      }
    }
  }

  private func secretNames(of cluster: String) throws -> [String] {
    guard let part = parts.first(where: { $0.kind == .cluster && $0.name == cluster }),
      let spec = try part.current(in: site)?.overlaid(with: part.named) ?? part.definition
    else { return [] }
    return try secretNames(of: spec.decoded(as: Cluster.Spec.self))
  }
}

extension OrderLedger {
  /// Named fields with which all of a part's fields are applied again; nil if the site lacks its object.
  fileprivate func reapplied(_ part: OrderPart, _ own: JSON?) -> JSON? {
    own.map { $0.limited(to: (named?[part.key] ?? .null).overlaid(with: $0.limited(to: part.named))) }
  }
}
