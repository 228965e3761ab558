import EaselModel
import EaselYAML

/// What an order says about one thing at a site: its settings, a cluster's spec, a cluster's labels, or a host.
struct OrderPart {
  enum Kind: String { case site, cluster, labels, host }

  let kind: Kind
  /// Empty for the site.
  let name: String
  /// The fields that the files name, with their values as the site stores them. Null if the order is silent on it.
  var named = JSON.null
  /// The whole spec with its defaults, if the order has all that is needed to create the cluster or the host.
  var definition: JSON?
  var manifest: Manifest?

  /// As the ledger and messages have it: `cluster/edge`.
  var key: String { kind == .site ? kind.rawValue : "\(kind.rawValue)/\(name)" }

  init(_ kind: Kind, _ name: String = "") {
    self.kind = kind
    self.name = name
  }

  init?(key: String) {
    let words = key.split(separator: "/", maxSplits: 1).map(String.init)
    guard let kind = words.first.flatMap(Kind.init) else { return nil }
    self.init(kind, words.dropFirst().joined())
  }

  /// None for a kind that orders cannot change, and for a profile.
  ///
  /// - Parameter site: masks the receivers; nil leaves them as they are.
  static func all(of manifest: Manifest, for site: Site?) throws -> [OrderPart] {
    let record = manifest.record
    guard let kind = Kind(rawValue: record.kind.rawValue.lowercased()) else { return [] }
    var spec = try JSON(encoding: record.object).spec
    if let given = record.as(Site.self)?.spec, let stored = site?.stored(given) {
      spec.notify = try stored.notify.map(JSON.init(encoding:)) ?? .null
      spec.heartbeat = try stored.heartbeat.map(JSON.init(encoding:)) ?? .null
    }
    var part = OrderPart(kind, kind == .site ? "" : record.name)
    part.named = spec.limited(to: manifest.written.spec == .null ? [:] : manifest.written.spec)
    part.definition = kind == .site || manifest.isPartial ? nil : spec
    part.manifest = manifest
    guard kind == .cluster, case let labels = record.object.metadata.labels, !labels.isEmpty else { return [part] }
    var labelling = OrderPart(.labels, record.name)
    labelling.named = try JSON(encoding: labels)
    labelling.manifest = manifest
    return [part, labelling]
  }

  /// What the site has; nil if it lacks the cluster or the host.
  func current(in site: SiteSnapshot) throws -> JSON? {
    switch kind {
    case .site: try JSON(encoding: site.site.spec)
    case .cluster: try site.clusters.first(named: name).map { try JSON(encoding: $0.spec) }
    case .labels: try site.clusters.first(named: name).map { try JSON(encoding: $0.metadata.labels) }
    case .host: try site.hosts.first(named: name).map { try JSON(encoding: $0.spec) }
    }
  }

  /// A value as the site would store it.
  func stored(_ value: JSON, in site: SiteSnapshot) throws -> JSON {
    if kind == .site { return try JSON(encoding: site.site.stored(value.decoded())) }
    guard kind == .cluster, let known = site.clusters.first(named: name) else { return value == .null ? [:] : value }
    return try JSON(encoding: value.decoded(as: Cluster.Spec.self).keepingDefaults(of: known.spec))
  }
}
