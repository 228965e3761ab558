import EaselModel

/// An object in a file.
///
/// The format is that of `get -o yaml`. Fields set by the store (uid, version, times) and fields with a default are
/// optional. A status is validated but ignored: applying a manifest uses only name, labels, annotations and spec.
package struct Manifest: Sendable {
  /// The version of this format.
  package static let apiVersion = "easel.internal/v1"
  /// The kind of a list, with several objects in `items`.
  package static let listKind = "List"

  /// Uid, version, generation and creation time are empty, 0, 1 and zero if not given.
  package var record: Record
  /// The generation that the file was created from, if given, to detect conflicts.
  package var statedGeneration: Int64?
  package var file: String
  /// The parsed document.
  var root: YAMLNode

  package var line: Int { root.mark.line }
  /// The fields that the file has, with each scalar as text.
  package var written: JSON { root.written }
  /// Whether it lacks a field that a new cluster needs. Only `ManifestLayers` allows that, and the record then has a placeholder.
  package var isPartial: Bool {
    record.kind == .cluster && ["profile", "kubernetesVersion"].contains { root["spec"]?[$0] == nil }
  }
}

extension Manifest {
  /// Adds the position in the file to each error: of the field, of the parent of a missing field, or of the start of
  /// the object.
  package func placed(_ error: EaselError) -> EaselError {
    let placed = error.each.map { problem in
      guard problem.file == nil else { return problem }
      var problem = problem
      let mark = problem.field.map { root.mark(of: $0[...]) }
      (problem.file, problem.line, problem.column) = (file, mark?.line ?? line, mark?.column)
      return problem
    }
    return EaselError.all(placed) ?? error
  }
}

extension YAMLNode {
  /// The position of a field by its path (`spec.pools[0].name`), or of the closest parent.
  package func mark(of path: Substring) -> Mark {
    guard let first = path.first else { return mark }
    switch content {
    case .scalar: return mark
    case .sequence(let elements):
      guard first == "[", let end = path.firstIndex(of: "]"), let index = Int(path[..<end].dropFirst()),
        elements.indices.contains(index)
      else { return mark }
      return elements[index].mark(of: path[path.index(after: end)...])
    case .mapping(let fields):
      let rest = first == "." || first == "[" ? path.dropFirst() : path
      // Label keys contain dots: use the longest match.
      let fitting = fields.filter { field in
        rest.hasPrefix(field.key) && (rest.dropFirst(field.key.count).first.map { ".[]".contains($0) } ?? true)
      }
      guard let field = fitting.max(by: { $0.key.count < $1.key.count }) else { return mark }
      var after = rest.dropFirst(field.key.count)
      if first == "[", after.first == "]" { after = after.dropFirst() }
      return after.isEmpty ? field.mark : field.value.mark(of: after)
    }
  }
}

/// Reads manifests.
package enum ManifestReader {
  /// The objects of a YAML or JSON file, in order; lists are expanded.
  package static func read(text: String, file: String) throws -> [Manifest] {
    try read(bytes: Array(text.utf8), file: file)
  }

  /// The objects in UTF-8 bytes.
  package static func read(bytes: [UInt8], file: String) throws -> [Manifest] {
    var found: [Manifest] = []
    var problems: [EaselError] = []
    let documents = try YAMLReader.documents(bytes: bytes, file: file)
    for document in documents {
      try refuseClusterAPI(document.root, file: file)
      guard isPaletteExport(document.root) else { continue }
      throw EaselError(
        .usage, .paletteExport, "this is a profile that Palette has exported",
        advice: "convert it to a folder: easel create profile NAME --from FILE", file: file)
    }
    for document in documents where problems.count < Problems.most {
      do { try read(document.root, path: FieldPath(), file: file, into: &found) } catch let error as EaselError {
        problems += error.each
      }
    }
    if let all = EaselError.all(problems) { throw all }
    return found
  }

  package static func isPaletteExport(_ node: YAMLNode) -> Bool {
    node["apiVersion"]?.text != Manifest.apiVersion && node["spec"]?["template"]?["packs"] != nil
  }

  /// Such as what `clusterctl generate cluster` prints.
  private static func refuseClusterAPI(_ node: YAMLNode, file: String) throws {
    guard node["kind"]?.text == "Cluster", node["apiVersion"]?.text?.hasPrefix("cluster.x-k8s.io/") == true else {
      return
    }
    let name = node["metadata"]?["name"]?.text ?? "NAME"
    throw NodeDecoder(node, path: FieldPath(), file: file).error(
      .clusterAPIObject, "this is Cluster API's definition of \(name), not one of Easel",
      advice: "apply it with kubectl on a management cluster, then: \(easel: "adopt cluster \(name) --management NAME")"
    )
  }

  static func read(_ node: YAMLNode, path: FieldPath, file: String, into found: inout [Manifest]) throws {
    let head = NodeDecoder(node, path: path, file: file)
    guard case .mapping = node.content else { throw head.wrongType("an object with apiVersion and kind") }
    let missing = ["apiVersion", "kind"].filter { node[$0] == nil }.map { field in
      head.error(
        .missingField, "the field \"\(field)\" is missing", advice: "start with apiVersion:  \(Manifest.apiVersion)",
        field: path.field(field).text)
    }
    if let all = EaselError.all(missing) { throw all }
    func text(_ field: String) throws -> (String, NodeDecoder) {
      let decoder = NodeDecoder(node[field] ?? node, path: path.field(field), file: file)
      return (try NodeDecoder.decode(String.self, from: decoder.node, path: decoder.path, file: file), decoder)
    }
    let (version, versionPlace) = try text("apiVersion")
    guard version == Manifest.apiVersion else {
      let forOthers = version.hasPrefix("easel") ? "" : "; an object of Kubernetes is applied with kubectl"
      throw versionPlace.error(
        .unknownVersion, "unknown version \"\(version)\"", advice: "use \(Manifest.apiVersion)\(forOthers)")
    }
    let (kindName, kindPlace) = try text("kind")
    if kindName == Manifest.listKind {
      let list = try NodeDecoder.decode(ListHead.self, from: node, path: path, file: file)
      _ = list
      guard case .sequence(let items)? = node["items"]?.content else { throw head.wrongType("a list of items") }
      var problems: [EaselError] = []
      for (index, item) in items.enumerated() where problems.count < Problems.most {
        do { try read(item, path: path.field("items").element(index), file: file, into: &found) } catch let error
          as EaselError
        {
          problems += error.each
        }
      }
      if let all = EaselError.all(problems) { throw all }
      return
    }
    guard let type = Kind(kindName).type else {
      throw kindPlace.error(
        .unknownKind, "unknown kind \"\(kindName)\"",
        advice: "use one of \(Kind.all.map(\.rawValue).joined(separator: ", "))")
    }
    if type == Profile.self { return found.append(try profile(node, path: path, file: file)) }
    let stored = type == Machine.self ? DerivedFields.removing(fromMachine: node) : node
    let (record, stated) = try object(type, stored, path: path, file: file)
    found.append(Manifest(record: record, statedGeneration: stated, file: file, root: node))
  }

  private static func object<Object: Resource>(
    _: Object.Type, _ node: YAMLNode, path: FieldPath, file: String
  ) throws -> (Record, Int64?) {
    let form = try NodeDecoder.decode(ObjectForm<Object.Spec, Object.Status>.self, from: node, path: path, file: file)
    let object = Object(metadata: form.metadata.metadata, spec: form.spec, status: form.status ?? Object.Status())
    return (Record(object), form.metadata.generation)
  }
}

/// The fields of a list; items are read one by one.
private struct ListHead: Decodable {
  enum CodingKeys: CodingKey { case apiVersion, kind, metadata, items }

  init(from decoder: any Decoder) throws {
    let container = try decoder.container(keyedBy: CodingKeys.self)
    for key in [CodingKeys.apiVersion, .kind, .metadata, .items] { _ = container.contains(key) }
  }
}

/// The common fields of all kinds.
struct ObjectForm<Spec: Decodable, Status: Decodable>: Decodable {
  var apiVersion: String
  var kind: String
  var metadata: MetadataForm
  var spec: Spec
  var status: Status?
}

/// Metadata in which only the name is required.
struct MetadataForm: Decodable {
  var name: String
  var uid: UID?
  var resourceVersion: Int64?
  var generation: Int64?
  var createdAt: Timestamp?
  var labels: [String: String]?
  var annotations: [String: String]?

  var metadata: Metadata {
    Metadata(
      name: name, uid: uid ?? UID(""), resourceVersion: resourceVersion ?? 0, generation: generation ?? 1,
      createdAt: createdAt ?? .zero, labels: labels ?? [:], annotations: annotations ?? [:])
  }
}
