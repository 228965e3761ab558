/// A field of an add-on's objects that is left to other controllers.
package struct IgnoredField: Codable, Sendable, Hashable {
  package var kind: String
  /// Nil for all objects of the kind.
  package var name: String?
  /// A JSON pointer (RFC 6901). `*` stands for every element or key, and an element can also be chosen by its `name`.
  package var path: String

  package init(kind: String, name: String? = nil, path: String) {
    (self.kind, self.name, self.path) = (kind, name, path)
  }

  /// Nil unless the path leads to a field that can be left to others: of the metadata, only a label or an annotation can.
  package var segments: [String]? {
    let parts = path.split(separator: "/", omittingEmptySubsequences: false).dropFirst().map {
      String($0).replacing("~1", with: "/").replacing("~0", with: "~")
    }
    guard path.hasPrefix("/"), !parts.contains(""), !["apiVersion", "kind", "*"].contains(parts[0]) else { return nil }
    return parts[0] != "metadata" || parts.count == 3 && ["labels", "annotations"].contains(parts[1]) ? parts : nil
  }

  package func applies(toKind kind: String, name: String) -> Bool { kind == self.kind && name == self.name ?? name }
}
