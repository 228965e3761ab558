internal import EaselModel
internal import EaselTerminal

/// A field in two definitions.
struct ComparedField: Sendable, Hashable {
  enum Difference: Sendable, Hashable { case same, added, removed, changed }

  /// The path in the file, without `spec`.
  var path: String
  /// Nil if that side does not have the field.
  var before: String?
  var after: String?

  var difference: Difference {
    if before == after { return .same }
    return before == nil ? .added : after == nil ? .removed : .changed
  }
}

/// Two definitions, field by field.
enum SpecComparison {
  typealias Fields = [(path: String, value: String)]

  static func compare(_ before: Fields, _ after: Fields) -> [ComparedField] {
    let old = Dictionary(before.map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
    let new = Dictionary(after.map { ($0.path, $0.value) }, uniquingKeysWith: { first, _ in first })
    var paths = after.map(\.path)
    var previous: String?
    for (path, _) in before {
      if new[path] == nil {
        let place = previous.flatMap { paths.firstIndex(of: $0) }.map { $0 + 1 } ?? 0
        paths.insert(path, at: place)
      }
      previous = path
    }
    return paths.map { ComparedField(path: $0, before: old[$0], after: new[$0]) }
  }

  static func fields(_ spec: Cluster.Spec) -> Fields {
    var fields: Fields = [
      ("mode", spec.mode.rawValue), ("profile.name", spec.profile.name), ("profile.version", spec.profile.version),
      ("kubernetesVersion", spec.kubernetesVersion.description), ("network.podCIDR", spec.network.podCIDR),
      ("network.serviceCIDR", spec.network.serviceCIDR), ("controlPlane.replicas", "\(spec.controlPlane.replicas)"),
    ]
    fields += spec.addOnProfiles.map { ("addOnProfiles[\($0.name)].version", $0.version) }
    if !spec.controlPlane.hosts.isEmpty {
      fields.append(("controlPlane.hosts", spec.controlPlane.hosts.joined(separator: ", ")))
    }
    if let endpoint = spec.controlPlane.endpoint { fields.append(("controlPlane.endpoint", endpoint)) }
    fields += spec.settingsFields
    for (name, value) in spec.variables.sorted(by: { $0.key < $1.key }) { fields.append(("variables.\(name)", value)) }
    for pool in spec.pools {
      let path = "pools[\(pool.name)]"
      fields.append(("\(path).replicas", pool.size.text))
      if !pool.hosts.isEmpty { fields.append(("\(path).hosts", pool.hosts.joined(separator: ", "))) }
      for (key, value) in pool.labels.sorted(by: { $0.key < $1.key }) {
        fields.append(("\(path).labels.\(key)", value))
      }
      for taint in pool.taints { fields.append(("\(path).taints[\(taint.key)]", TaintText.text(taint))) }
      fields.append(("\(path).rollout.maxUnavailable", "\(pool.rollout.maxUnavailable)"))
      fields.append(("\(path).rollout.drainTimeoutSeconds", "\(pool.rollout.drainTimeoutSeconds)"))
    }
    return fields
  }

  static func fields(_ spec: Profile.Spec) -> Fields {
    [("version", spec.version), ("distribution", spec.distribution)]
      + spec.layers.map { ("layers[\($0.name)]", "\($0.kind.rawValue) \($0.version)") }
      + spec.variables.map { ("variables[\($0.name)]", $0.default ?? ($0.required ? tr("required") : "-")) }
  }
}

/// Taints as text: `key=value:NoSchedule`.
enum TaintText {
  static func text(_ taint: Cluster.Taint) -> String {
    taint.key + (taint.value.map { "=\($0)" } ?? "") + ":\(taint.effect.rawValue)"
  }

  /// Nil if it is not a taint.
  static func taint(_ text: some StringProtocol) -> Cluster.Taint? {
    guard let colon = text.lastIndex(of: ":"),
      let effect = Cluster.Taint.Effect(rawValue: String(text[text.index(after: colon)...]))
    else { return nil }
    let parts = String(text[..<colon]).split(separator: "=" as Character, maxSplits: 1).map(String.init)
    guard let key = parts.first, !key.isEmpty else { return nil }
    return Cluster.Taint(key: key, value: parts.count > 1 ? parts[1] : nil, effect: effect)
  }
}

/// The earlier definitions of a cluster, from its operations.
enum SpecHistory {
  struct Version: Sendable {
    var label: String
    /// The operation that replaced it; nil for the current one.
    var operation: String?
    var spec: Cluster.Spec
  }

  /// Oldest first; the last one is the current definition.
  static func versions(of cluster: Cluster, site: SiteView) -> [Version] {
    var versions = site.operations(on: cluster.uid).reversed().compactMap { operation in
      operation.spec.before.map {
        Version(label: tr("before \(operation.name)"), operation: operation.name, spec: $0)
      }
    }
    let now = cluster.status.operation.map { tr("wanted now, by \($0)") } ?? tr("now")
    versions.append(Version(label: now, operation: nil, spec: cluster.spec))
    // Operations that do not change the definition, such as a drain, are skipped.
    return versions.indices.filter { $0 == versions.count - 1 || versions[$0].spec != versions[$0 + 1].spec }
      .map { versions[$0] }
  }
}
