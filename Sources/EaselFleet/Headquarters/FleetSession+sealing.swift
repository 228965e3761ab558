import EaselHosts
import EaselModel
import EaselYAML

/// Values that are encrypted to the keys of sites.
extension FleetSession {
  /// - Parameters:
  ///   - values: by name; nil removes one.
  ///   - cluster: or `Member.siteValues`.
  ///   - selector: sites that get these labels later get the values too.
  package func seal(_ values: [String: Secret?], of cluster: String, for sites: [String], and selector: LabelSelector?)
    throws -> String
  {
    let what = "\(abridged(values.keys.sorted())) of \(cluster) for \(sites.isEmpty ? "later sites" : abridged(sites))"
    var others: [String: String] = [:]
    var groups = try GroupValues(at: view.commit, in: git)
    let shared = (groups.sealed ?? []).filter { $0.cluster == cluster }
    if values.values.contains(where: { $0 == nil }) {
      let own = try Order.read(of: sites, at: view.commit, in: git).flatMap { ($0.member.sealed?[cluster] ?? [:]).keys }
      let names = Set(own + shared.filter { selector == .everything || $0.selector == selector }.map(\.name))
      if let missing = values.first(where: { $1 == nil && !names.contains($0) })?.key {
        throw EaselError(
          .notFound, .notFound, "\(missing) of \(cluster) is not sealed for these sites",
          advice: names.isEmpty
            ? "they have no sealed value of \(cluster)" : "there are: \(abridged(names.sorted(), limit: 8))")
      }
    }
    if selector != .everything, let kept = shared.first(where: { values[$0.name] != nil && $0.selector != selector }) {
      notes.append(
        "warning: later sites can still get the \(kept.name) that was sealed with another --selector or with --all")
    }
    if let selector {
      let key = try fleet.ensureSealingKey()
      for (name, value) in values.sorted(by: { $0.key < $1.key }) {
        groups.set(value, named: name, of: cluster, for: selector, key: key)
      }
      others[GroupValues.file] = try ManifestWriter.yaml(value: groups)
    }
    let isRemoval = values.values.allSatisfy { $0 == nil }
    try changeMembers(sites, "\(isRemoval ? "Remove" : "Seal") \(what)", with: others) { order in
      for (name, value) in values { try order.member.seal(value, named: name, of: cluster) }
      return [:]
    }
    return "\(isRemoval ? "removed" : "sealed") \(what)"
  }

  /// Refuses a name that is nearly that of a masked variable: the rotation would silently do nothing.
  package func requireNoTypo(in names: [String], of cluster: String, at sites: [String]) throws {
    let content = try orderContent(at: view.commit)
    let known = view.sitesByName
    var masked: Set<String> = []
    for order in try Order.read(of: Array(sites.prefix(20)), at: view.commit, in: git) {
      let model = try? known[order.site].flatMap { fleet.report(of: $0) }?.model?.decoded(as: SiteModel.self)
      let spec =
        try order.clusters().first { $0.name == cluster }?.spec ?? model?.snapshot.clusters.first(named: cluster)?.spec
      for reference in spec?.profiles ?? [] {
        let profile =
          model?.snapshot.profiles.first(reference) ?? (try? content.profile(reference))?.record.as(Profile.self)
        masked.formUnion((profile?.spec.variables ?? []).filter(\.masked).map(\.name))
      }
    }
    for name in names where !masked.contains(name) {
      guard
        let near = masked.first(where: {
          $0.lowercased().filter(\.isLetter) == name.lowercased().filter(\.isLetter)
            && !name.contains(where: \.isNumber)
        })
      else { continue }
      throw EaselError(
        .refused, .unknownVariable, "cluster \(cluster) has no masked variable \"\(name)\"",
        advice: "did you mean \(near)?")
    }
  }

  /// Gives a site the values that were sealed for labels which it has newly got.
  ///
  /// - Parameter labels: those that it had; nil for a new site or key.
  func sealGroupValues(_ groups: GroupValues, for order: inout Order, formerly labels: [String: String]?) throws {
    let key = fleet.sealingKey
    var due: [String: GroupValues.Sealed] = [:]
    for entry in groups.sealed ?? [] where entry.selector.matches(order.member.labels ?? [:]) {
      let isNew = labels.map { !entry.selector.matches($0) } ?? true
      due["\(entry.name) of \(entry.cluster)"] = isNew ? entry : nil
    }
    for entry in groups.sealed ?? [] where labels.map(entry.selector.matches) == true {
      let title = "\(entry.name) of \(entry.cluster)"
      guard !entry.selector.matches(order.member.labels ?? [:]), due[title] == nil,
        order.member.sealed?[entry.cluster]?[entry.name] != nil
      else { continue }
      notes.append(
        "warning: \(order.site) keeps the sealed \(title) of its earlier labels, until you remove or replace it")
    }
    for (title, entry) in due {
      if let bytes = key?.open(entry.value) {
        try order.member.seal(Secret(bytes), named: entry.name, of: entry.cluster)
        continue
      }
      let problem = EaselError(
        .failed, .keyMissing, "another clone has sealed \(title), so the new sites do not get it",
        advice: "seal it again here; or use that clone, or a copy of its file .git/sealing-key")
      if !problems.contains(problem) { problems.append(problem) }
    }
  }
}
