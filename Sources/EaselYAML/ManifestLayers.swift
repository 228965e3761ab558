import EaselModel

/// Files whose objects of the same kind and name are merged, field by field. Later files win, and a list is replaced as a whole.
package struct ManifestLayers: Sendable {
  /// Lines are numbered through all files, so that a field of a merged object still tells its file.
  private static let linesPerFile = 100_000_000

  private let paths: [String]
  private var objects: [(kind: String, name: String, root: YAMLNode)] = []

  package init(_ files: [(path: String, bytes: [UInt8])]) throws {
    paths = files.map(\.path)
    for (index, file) in files.enumerated() {
      let roots = try YAMLReader.documents(bytes: file.bytes, file: file.path).map {
        $0.root.moved(by: index * Self.linesPerFile)
      }
      for root in roots.flatMap({ $0["kind"]?.text == Manifest.listKind ? $0["items"]?.elements ?? [$0] : [$0] }) {
        let kind = root["kind"]?.text ?? ""
        // There is only one site, whatever a group calls it.
        let name = kind == Site.kind.rawValue ? "" : root["metadata"]?["name"]?.text ?? ""
        if let known = objects.firstIndex(where: { $0.kind == kind && $0.name == name }) {
          objects[known].root =
            YAMLDocument(merging: [objects[known].root, root].map { YAMLDocument(root: $0, file: "") })?.root ?? root
        } else {
          objects.append((kind, name, root))
        }
      }
    }
  }

  package func manifests() throws -> [Manifest] {
    var found: [Manifest] = []
    do {
      for object in objects {
        let isCluster = object.kind == Cluster.kind.rawValue
        try ManifestReader.read(
          isCluster ? Self.completed(object.root) : object.root, path: FieldPath(), file: "", into: &found)
        if isCluster { found[found.count - 1].root = object.root }
      }
    } catch let error as EaselError { throw located(error) }
    return found
  }

  /// Layers can name a few fields of a cluster that they do not define.
  private static func completed(_ cluster: YAMLNode) throws -> YAMLNode {
    let placeholders = ["profile": "{name: none, version: 0.0.0}", "kubernetesVersion": "v1.0.0"]
    guard case let missing = placeholders.filter({ cluster["spec"]?[$0.key] == nil }), !missing.isEmpty else {
      return cluster
    }
    let text = "spec: {\(missing.map { "\($0): \($1)" }.joined(separator: ", "))}"
    let added = try YAMLReader.documents(bytes: Array(text.utf8), file: "")
    return YAMLDocument(merging: [YAMLDocument(root: cluster, file: "")] + added)?.root ?? cluster
  }

  /// Such as `cluster/edge`, or `site`.
  package static func key(of root: YAMLNode) -> String {
    let kind = (root["kind"]?.text ?? "").lowercased()
    return kind == "site" ? kind : "\(kind)/\(root["metadata"]?["name"]?.text ?? "")"
  }

  /// The merged specs as they are written, by the keys of their objects.
  package var specs: [String: JSON] {
    Dictionary(objects.map { (Self.key(of: $0.root), $0.root["spec"]?.written ?? .null) }) { $1 }
  }

  /// The merged object as it is written.
  package func root(of kind: Kind, named name: String) -> YAMLNode? {
    objects.first { $0.kind == kind.rawValue && $0.name == name }?.root
  }

  /// The file and its own line, for a line of a merged object.
  package func position(ofLine line: Int) -> (path: String, line: Int) {
    (paths[line / Self.linesPerFile], line % Self.linesPerFile)
  }

  /// Gives the errors of merged objects their files.
  package func located(_ error: EaselError) -> EaselError {
    let all = error.each.map { given in
      var problem = given
      if problem.file == "", let position = problem.line.map(position) {
        (problem.file, problem.line) = (position.path, position.line)
      }
      return problem
    }
    return EaselError.all(all) ?? error
  }
}

extension YAMLNode {
  fileprivate func moved(by lines: Int) -> YAMLNode {
    var node = self
    node.mark.line += lines
    switch content {
    case .scalar: break
    case .sequence(let elements): node.content = .sequence(elements.map { $0.moved(by: lines) })
    case .mapping(let fields):
      node.content = .mapping(
        fields.map { ($0.key, Mark(line: $0.mark.line + lines, column: $0.mark.column), $0.value.moved(by: lines)) })
    }
    return node
  }
}
