import EaselModel

/// A `profile.yaml`, before the files that it names are read.
package struct ProfileDefinition: Sendable {
  package let name: String
  package let form: ProfileForm
  package let file: String
  private let metadata: Metadata
  private let root: YAMLNode

  /// - Throws: all that is wrong with the document, with its places.
  package init(bytes: [UInt8], file: String) throws {
    let documents = try YAMLReader.documents(bytes: bytes, file: file)
    guard let first = documents.first, documents.count == 1 else {
      throw EaselError(
        .usage, .invalidProfile, "it contains \(documents.count) documents, not one",
        advice: "define one profile in each profile.yaml", file: file, line: documents.last?.root.mark.line ?? 1)
    }
    guard first.root["kind"].map(\.text) == Profile.kind.rawValue,
      first.root["apiVersion"].map(\.text) == Manifest.apiVersion
    else {
      throw EaselError(
        .usage, .invalidProfile, "it does not define a profile",
        advice: "start with apiVersion: \(Manifest.apiVersion) and kind: \(Profile.kind)", file: file,
        line: first.root.mark.line, column: first.root.mark.column)
    }
    try self.init(first.root, path: FieldPath(), file: file)
  }

  init(_ root: YAMLNode, path: FieldPath, file: String) throws {
    let read = try NodeDecoder.decode(ObjectForm<ProfileForm, NoStatus>.self, from: root, path: path, file: file)
    (form, metadata, self.file, self.root) = (read.spec, read.metadata.metadata, file, root)
    // Objects are called NAME@VERSION.
    let suffix = "@\(form.version.text)"
    name = metadata.name.hasSuffix(suffix) ? String(metadata.name.dropLast(suffix.count)) : metadata.name
    // Exported objects have a uid, and can be from a build with another range. In other files, a different range is a request.
    let (oldest, newest) = form.allowedMinors
    for (field, stated, derived) in [
      ("oldestMinor", form.oldestMinor, oldest), ("newestMinor", form.newestMinor, newest),
    ]
    where read.metadata.uid == nil && stated != nil && stated != derived {
      throw error(
        "spec.\(field)", .invalidValue, "this field cannot be set",
        advice: "remove it, and give a layer of the kind kubernetes a version such as v1.33-v1.35")
    }
  }

  /// An error of a field, or of its closest parent if it is missing, with its place.
  package func error(_ field: String, _ code: ErrorCode, _ message: String, advice: Advice = "") -> EaselError {
    let mark = root.mark(of: field[...])
    return EaselError(
      .usage, code, message, advice: advice, field: field, file: file, line: mark.line, column: mark.column)
  }

  /// The profile with the files that were read.
  package func manifest(_ spec: Profile.Spec) -> Manifest {
    var metadata = metadata
    if !spec.layers.isEmpty { metadata.name = "\(name)@\(spec.version)" }
    return Manifest(record: Record(Profile(metadata: metadata, spec: spec)), file: file, root: root)
  }
}

extension YAMLNode {
  /// Of a scalar.
  var text: String? { if case .scalar(let text, _) = content { text } else { nil } }
}

extension ManifestReader {
  /// A profile outside of its folder, as `easel get` prints it.
  static func profile(_ node: YAMLNode, path: FieldPath, file: String) throws -> Manifest {
    let definition = try ProfileDefinition(node, path: path, file: file)
    let form = definition.form
    guard (form.layers ?? []).isEmpty else {
      throw definition.error(
        "spec.layers", .profileFolder, "the files of its layers are not here",
        advice: "apply the folder that contains profile.yaml: \(easel: "apply -f DIR")")
    }
    return definition.manifest(
      Profile.Spec(
        version: form.version.text, distribution: form.distribution ?? "kubeadm",
        variables: (form.variables ?? []).map(\.variable)))
  }
}
