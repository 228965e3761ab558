internal import EaselModel
internal import EaselTerminal

/// The fields of a cluster that share a form: a group, or an entry of a list.
struct ClusterSection {
  enum Kind: CaseIterable {
    case controlPlane, pool, security, registry, network, nodes, apiServer, volume, components, file, variables,
      environment, maintenance

    var title: String {
      switch self {
      case .controlPlane: tr("Control plane")
      case .pool: tr("Pool")
      case .security: tr("Security")
      case .registry: tr("Registry")
      case .network: tr("Proxy and DNS")
      case .nodes: tr("Kubelet, containerd and images")
      case .apiServer: tr("API server")
      case .volume: tr("API server volume")
      case .components: tr("Scheduler, etcd and others")
      case .file: tr("File on hosts")
      case .variables: tr("Variables")
      case .environment: tr("Environment")
      case .maintenance: tr("Windows and patching")
      }
    }
  }

  let kind: Kind
  /// Of an entry; one after the last for a new one.
  var index: Int?

  /// Those of a cluster's mode.
  static func all(of spec: Cluster.Spec) -> [ClusterSection] {
    let (json, isManaged) = (spec.json, spec.has(.clusterAPI))
    return Kind.allCases.map { ClusterSection(kind: $0) }.filter {
      [.security, .registry].contains($0.kind)
        || !$0.fields[0].path.hasPrefix(isManaged ? "settings" : "infrastructure")
    }.flatMap { section in
      section.list.map { list in
        (0...(json[path: list].array?.count ?? 0)).map { ClusterSection(kind: section.kind, index: $0) }
      } ?? [section]
    }
  }

  /// The first field of an entry is its name.
  var fields: [(path: String, label: String, syntax: FieldSyntax, help: String)] {
    ClusterField.all.compactMap {
      if case .form(kind, let label, let syntax) = $0.editor { ($0.path, label, syntax, $0.help) } else { nil }
    }
  }

  /// The path of the list that it is an entry of.
  private var list: String? { fields[0].path.firstIndex(of: "[").map { String(fields[0].path[..<$0]) } }

  private func inner(_ path: String) -> String {
    path.firstIndex(of: "]").map { String(path[$0...].dropFirst(2)) } ?? path
  }

  private func entry(in spec: JSON) -> JSON {
    list.map { spec[path: $0].array?.dropFirst(index ?? 0).first ?? .null } ?? spec
  }

  func isNew(in spec: JSON) -> Bool { entry(in: spec) == .null }

  func value(_ path: String, in spec: JSON) -> JSON { entry(in: spec)[path: inner(path)] }

  func title(in spec: JSON) -> String {
    guard index != nil else { return kind.title }
    return isNew(in: spec)
      ? tr("\(kind.title): add one") : "\(kind.title) \(value(fields[0].path, in: spec).string ?? "")"
  }

  /// The fields that are set.
  func summary(in spec: JSON) -> String {
    fields.dropFirst(index == nil ? 0 : 1).compactMap { field in
      let value = value(field.path, in: spec)
      guard field.syntax == .optOut ? value == false : ![.null, false, [], [:]].contains(value) else { return nil }
      return field.syntax == .file || field.syntax == .flag
        ? field.label : "\(field.label): \(field.syntax.text(of: value))"
    }.joined(separator: "; ")
  }

  /// - Parameter values: by path; nil removes the entry.
  func applying(_ values: [String: JSON]?, to spec: Cluster.Spec) throws -> Cluster.Spec {
    var json = spec.json
    var entry = entry(in: json)
    for (path, value) in values ?? [:] { entry[path: inner(path)] = value }
    if let list, let index {
      let entries = json[path: list].array ?? []
      json[path: list] = .array(entries.prefix(index) + (values == nil ? [] : [entry]) + entries.dropFirst(index + 1))
    } else {
      json = entry
    }
    return try json.decoded()
  }
}

extension JSON {
  /// The value below names that are joined by dots.
  fileprivate subscript(path path: String) -> JSON {
    get { path.split(separator: ".").reduce(self) { $0[String($1)] } }
    set {
      let parts = path.split(separator: ".", maxSplits: 1).map(String.init)
      if parts.count == 1 { self[path] = newValue } else { self[parts[0]][path: parts[1]] = newValue }
    }
  }
}
