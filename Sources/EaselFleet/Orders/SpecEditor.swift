import EaselModel
import EaselYAML

/// Removes fields of `spec` from a file of definitions. In block style it deletes their lines, so comments and layout stay.
struct SpecEditor {
  struct Field {
    let document: Int
    /// Of the object, as `ManifestLayers.specs` has it.
    let key: String
    let path: [String]
  }

  let text: String

  private func roots() throws -> [YAMLNode] { try YAMLReader.documents(bytes: Array(text.utf8), file: "").map(\.root) }

  /// Each object before the fields in it.
  func fields() throws -> [Field] {
    func paths(_ value: JSON) -> [[String]] {
      (value.object ?? [:]).sorted { $0.key < $1.key }.flatMap { key, field in [[key]] + paths(field).map { [key] + $0 }
      }
    }
    return try roots().enumerated().flatMap { index, root in
      let spec = root.written.spec
      return paths(spec).filter { spec[path: $0].object?.isEmpty != false }.map {
        Field(document: index, key: ManifestLayers.key(of: root), path: $0)
      }
    }
  }

  /// Whether it only names objects, and says nothing about them.
  func isEmpty() throws -> Bool {
    try roots().map(\.written).allSatisfy { $0.spec == .null && $0.items == .null && $0.metadata.object?.count == 1 }
  }

  /// Nil if the result would differ in anything else.
  func removing(_ field: Field) throws -> SpecEditor? {
    let roots = try roots()
    var expected = roots.map(\.written)
    expected[field.document][path: ["spec"] + field.path] = .null
    let candidates = [
      withoutLines(of: field, in: roots[field.document], leaving: expected[field.document]),
      try rewritten(without: field),
    ]
    return candidates.compactMap { $0.map(SpecEditor.init) }.first { (try? $0.roots().map(\.written)) == expected }
  }

  private func withoutLines(of field: Field, in root: YAMLNode, leaving rest: JSON) -> String? {
    // The outermost key that has nothing left.
    var path = ["spec"] + field.path
    while rest[path: path.dropLast()] == .null { path.removeLast() }
    let parent = path.dropLast().reduce(root) { $0?[$1] }
    guard let mark = parent?.fields.first(where: { $0.key == path.last })?.mark else { return nil }
    var lines = text.utf8.split(separator: 10, omittingEmptySubsequences: false)
    let body = lines.dropFirst(mark.line).prefix { line in
      let indentation = line.prefix { $0 == 32 }.count
      return indentation >= mark.column
        || indentation == mark.column - 1 && line.dropFirst(indentation).starts(with: "- ".utf8)
    }
    lines.removeSubrange((mark.line - 1)..<(mark.line + body.count))
    return String(decoding: Array(lines.joined(separator: [10])), as: UTF8.self)
  }

  private func rewritten(without field: Field) throws -> String? {
    try roots().enumerated().map { index, root in
      var json = root.typed
      if index == field.document { json[path: ["spec"] + field.path] = .null }
      return try ManifestWriter.yaml(value: json)
    }.joined(separator: "---\n")
  }
}

extension YAMLNode {
  /// A scalar without quotes stays a number or a boolean only where that is written the same.
  fileprivate var typed: JSON {
    switch content {
    case .scalar: json.string == nil && json.text == writtenText ? json : written
    case .sequence(let elements): .array(elements.map(\.typed))
    case .mapping(let fields): .object(Dictionary(fields.map { ($0.key, $0.value.typed) }) { $1 })
    }
  }
}
