internal import EaselModel
internal import EaselYAML

/// Finds unknown fields and values of the wrong type, in Kubernetes' stable kinds and in those that a profile defines.
///
/// No field is required: a manifest may set only some fields of an object that exists.
struct SchemaValidator {
  private struct Subject {
    var node: YAMLNode
    var kind: String
    var file: String
    /// The lines of a chart's output are not those of its template.
    var isRendered: Bool
  }

  /// Bounds the memory of custom resources that precede their definition.
  private static let maxDeferred = 200

  /// Texts that stand for the values of variables.
  private let markers: [String]
  private var definitions: [String: Schema] = [:]
  private var deferred: [Subject] = []

  init(markers: [String] = []) { self.markers = markers }

  mutating func define(_ kind: String, openAPI: JSON) {
    let schema = Schema(customResource: openAPI)
    // Which of two definitions a cluster has depends on the moment.
    definitions[kind] = definitions[kind] == nil || definitions[kind] == schema ? schema : .any
  }

  mutating func validate(_ object: ManifestObject, file: String, isRendered: Bool = false) -> [EaselError] {
    let kind = "\(object.json.apiVersion.string ?? "")/\(object.json.kind.string ?? "")"
    let subject = Subject(node: object.node, kind: kind, file: file, isRendered: isRendered)
    if let schema = Schema.builtIn[kind] { return validate(subject.node, schema, at: "", of: subject) }
    if definitions[kind] == nil, deferred.count < Self.maxDeferred { deferred.append(subject) }
    let metadata = subject.node["metadata"].map { validate($0, .reference("ObjectMeta"), at: "metadata", of: subject) }
    return (metadata ?? []) + validate(customResource: subject)
  }

  /// Validates the custom resources whose definitions came after them.
  mutating func validateDeferred() -> [EaselError] {
    defer { deferred = [] }
    return deferred.flatMap(validate(customResource:))
  }

  private func validate(customResource subject: Subject) -> [EaselError] {
    validate(subject.node, definitions[subject.kind] ?? .any, at: "", of: subject)
  }

  private func validate(_ node: YAMLNode, _ schema: Schema, at path: String, of subject: Subject) -> [EaselError] {
    func problem(_ mark: Mark, _ message: String, _ advice: Advice) -> [EaselError] {
      var error = EaselError(.usage, .invalidManifest, message, advice: advice, file: subject.file)
      if !subject.isRendered { (error.line, error.column) = (mark.line, mark.column) }
      return [error]
    }
    func child(_ key: String) -> String { path.isEmpty ? key : "\(path).\(key)" }
    switch (schema, node.content) {
    case (.any, _): return []
    case (.reference(let name), _): return validate(node, Schema.builtIn[name] ?? .any, at: path, of: subject)
    case (.list(let element), .sequence(let items)):
      return items.enumerated().flatMap { validate($1, element, at: "\(path)[\($0)]", of: subject) }
    case (.map(let value), .mapping(let fields)):
      return fields.flatMap { validate($0.value, value, at: child($0.key), of: subject) }
    case (.object(let known), .mapping(let fields)):
      return fields.filter { !hasMarker($0.key) }.flatMap { key, mark, value in
        if let schema = known[key] { return validate(value, schema, at: child(key), of: subject) }
        return problem(
          mark, "\(subject.kind.split(separator: "/").last ?? "") has no field \(child(key))",
          suggestion(key, among: known.keys.sorted()) ?? "check its name and its indentation")
      }
    case (_, .scalar) where accepts(node.json, schema): return []
    default: return problem(node.mark, "\(path) must be \(schema.expectation)", Advice(advice(for: node, schema)))
    }
  }

  private func hasMarker(_ text: String) -> Bool { markers.contains { text.contains($0) } }

  private func accepts(_ value: JSON, _ schema: Schema) -> Bool {
    switch (schema, value) {
    case (_, .null), (.string, .string), (.boolean, .bool), (.integer, .int), (.scalar, .int), (.scalar, .string): true
    case (.number, .int), (.number, .double), (.quantity, .int), (.quantity, .double): true
    case (.quantity, .string(let text)): Self.isQuantity(text.trimmed) || hasMarker(text)
    // An empty one gets its default.
    case (.oneOf(let values), .string(let text)): text.isEmpty || values.contains(text) || hasMarker(text)
    default: false
    }
  }

  /// Checks only the unit.
  private static func isQuantity(_ text: String) -> Bool {
    let unit = text.drop { "+-.0123456789".contains($0) }
    return ["", "n", "u", "m", "k", "M", "G", "T", "P", "E", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"].contains(unit)
      || unit.first?.lowercased() == "e" && Int(unit.dropFirst()) != nil
  }

  private func advice(for node: YAMLNode, _ schema: Schema) -> String {
    switch (schema, node.content) {
    case (.list, _): "start each entry with a dash"
    case (_, .mapping), (_, .sequence), (.map, _), (.object, _): "check its indentation and dashes"
    case (.string, _): "put it in quotes"
    case (_, .scalar(let text, _)) where hasMarker(text): "give the variable this type, and write it without quotes"
    case (.integer, .scalar(_, false)), (.number, .scalar(_, false)), (.boolean, .scalar(_, false)): "remove the quotes"
    default: ""
    }
  }
}

extension Schema {
  fileprivate var expectation: String {
    switch self {
    case .string: "a text"
    case .integer: "a whole number"
    case .number: "a number"
    case .boolean: "true or false"
    case .quantity: "a quantity such as 250m, 2 or 512Mi"
    case .scalar: "a whole number or a text"
    case .oneOf(let values): "one of \(values.joined(separator: ", "))"
    case .list: "a list"
    case .map, .object, .reference, .any: "a mapping"
    }
  }
}
