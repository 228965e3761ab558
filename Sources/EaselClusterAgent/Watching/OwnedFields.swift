import EaselKube
import EaselModel

/// The fields that the agent or Helm has set on an object, with their values, as one digest.
///
/// The API server records who has set which field, so this finds every change of them and nothing else: not what controllers and other
/// users add. See "Server-Side Apply" in the documentation of Kubernetes.
enum OwnedFields {
  static let manager = "easel-agent"
  private static let managers: Set<String> = [manager, Helm.manager]

  private static let metadataPrefix = "m"

  /// That of a custom resource definition needs only its metadata: whoever changes a field takes it from its owner.
  static func digest(_ object: KubeObject) -> String {
    let isDefinition = object.kind == .customResourceDefinition
    let fields: JSON = isDefinition ? ["metadata": object.metadata] : object.json
    var text = ""
    for entry in object.metadata.managedFields.array ?? []
    where managers.contains(entry.manager.string ?? "") && entry.subresource == .null {
      add(entry.fieldsV1, of: fields, to: &text, isSecret: object.kind == .secret)
    }
    return (isDefinition ? metadataPrefix : "") + UID("").derived(text).text.prefix(16)
  }

  /// False for an empty one, and for a definition's digest that an older agent has made from all its fields.
  static func isComparable(_ digest: String, of kind: KubeKind) -> Bool {
    kind == .customResourceDefinition ? digest.hasPrefix(metadataPrefix) : !digest.isEmpty
  }

  /// Who has changed it last, besides the agent and Helm.
  static func lastOtherManager(of object: KubeObject) -> String? {
    (object.metadata.managedFields.array ?? [])
      .filter { !managers.contains($0.manager.string ?? "") && $0.subresource != "status" }
      .max { $0.time.string ?? "" < $1.time.string ?? "" }?.manager.string
  }

  private static func add(_ fields: JSON, of value: JSON, to text: inout String, isSecret: Bool) {
    for (key, below) in (fields.object ?? [:]).sorted(by: { $0.key < $1.key }) where key != "." {
      let part = self.part(String(key.dropFirst(2)), of: value, key.prefix(2))
      // Placeholders that manifests leave for a controller to fill.
      if key == "f:caBundle" || isSecret && (part == "" || part == .null) { continue }
      guard below.object?.isEmpty == false else {
        // An empty `data` or `annotations` is owned, but not what others put into it.
        if !["f:data", "f:annotations", "f:labels"].contains(key) || part.string != nil {
          text += "\(key)=\(part.text);"
        }
        continue
      }
      var inner = ""
      add(below, of: part, to: &inner, isSecret: isSecret)
      if !inner.isEmpty { text += key + inner }
    }
  }

  /// `f:` is a field, `k:` an element with these keys, `v:` an element of a set, `i:` one at an index.
  private static func part(_ name: String, of value: JSON, _ form: Substring) -> JSON {
    switch form {
    case "f:": return value[name]
    case "i:":
      return Int(name).flatMap { index in value.array.flatMap { $0.indices.contains(index) ? $0[index] : nil } }
        ?? .null
    default:
      guard let wanted = try? JSON(parsing: Array(name.utf8)) else { return .null }
      return value.array?.first { element in
        form == "v:" ? element == wanted : (wanted.object ?? [:]).allSatisfy { element[$0.key] == $0.value }
      } ?? .null
    }
  }
}
