/// A part of a Kubernetes object, which is merged into the objects of its `kind`, or only into the one with its `metadata.name`.
///
/// Mappings are merged and `null` removes a field, as in RFC 7386. Lists whose elements all have a `name` or a `path` are merged by it.
/// Other lists are replaced, or extended if the field's name ends with `+`. `$patch: delete` removes the object or the element.
package struct ObjectPatch: Sendable, Hashable, CustomStringConvertible {
  private let fields: JSON

  package init(_ fields: JSON) { self.fields = fields }

  package var description: String {
    [fields.kind.string ?? "no kind", fields.metadata.name.string].compactMap(\.self).joined(separator: " ")
  }

  package func matches(_ object: JSON) -> Bool {
    fields.kind.string != nil && fields.kind == object.kind
      && [.null, object.metadata.name].contains(fields.metadata.name)
  }

  /// - Returns: null if it deletes the object.
  package func applied(to object: JSON) -> JSON { matches(object) ? Self.merge(fields, into: object) : object }

  private static func merge(_ patch: JSON, into value: JSON) -> JSON {
    if patch["$patch"] == "delete" { return .null }
    if let elements = patch.array { return .array(merge(elements: elements, into: value.array ?? [])) }
    guard let fields = patch.object else { return patch }
    var result: JSON = .object(value.object ?? [:])
    for (key, field) in fields.sorted(by: { $0.key < $1.key }) {
      if key.hasSuffix("+"), let more = field.array {
        let name = String(key.dropLast())
        result[name] = .array((result[name].array ?? []) + more)
      } else {
        result[key] = merge(field, into: result[key])
      }
    }
    return result
  }

  private static func merge(elements: [JSON], into list: [JSON]) -> [JSON] {
    let key = ["name", "path"].first { key in (elements + list).allSatisfy { $0[key].string != nil } }
    guard let key, !elements.isEmpty else { return elements }
    var result = list
    for element in elements {
      if let index = result.firstIndex(where: { $0[key] == element[key] }) {
        result[index] = merge(element, into: result[index])
      } else {
        result.append(merge(element, into: .null))
      }
    }
    return result.filter { $0 != .null }
  }
}
