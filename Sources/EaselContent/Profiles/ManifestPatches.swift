internal import EaselModel
internal import EaselYAML

/// A layer's changes to the manifests that it names by URL.
struct ManifestPatches {
  private let patches: [ObjectPatch]
  private let namespace: String
  private(set) var unused: [ObjectPatch]

  init(_ file: Profile.File, in folder: String, namespace: String) throws {
    let path = "\(folder)/\(file.path)"
    if let use = file.variableUses.first {
      throw EaselError(
        .usage, .invalidPatch, "a patch cannot use variables", advice: "write the value", file: path, line: use.line)
    }
    patches = try YAMLReader.documents(bytes: Array(file.text.utf8), file: path).map { ObjectPatch($0.root.json) }
    (unused, self.namespace) = (patches, namespace)
  }

  mutating func apply(to manifest: [UInt8], file: String) throws -> [UInt8] {
    let objects = try YAMLReader.documents(bytes: manifest, file: file, dialect: .kubernetes).map(\.root.json)
    unused.removeAll { objects.contains(where: $0.matches) }
    let patched = objects.map { object in patches.reduce(withNamespaces(object)) { $1.applied(to: $0) } }
    return Array(
      try patched.filter { $0 != .null }.map { try ManifestWriter.yaml(value: $0) }.joined(separator: "---\n").utf8)
  }

  /// Manifests that are written for Kustomize leave the namespace of service accounts to it.
  private func withNamespaces(_ object: JSON) -> JSON {
    guard object.kind == "ClusterRoleBinding", var subjects = object.subjects.array else { return object }
    for index in subjects.indices where subjects[index].kind == "ServiceAccount" && subjects[index].namespace == .null {
      subjects[index].namespace = .string(namespace)
    }
    var object = object
    object.subjects = .array(subjects)
    return object
  }
}
