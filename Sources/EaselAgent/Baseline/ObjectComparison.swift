import EaselHostPlan
import EaselModel

/// Compares an object with its recorded copy. The API server's `managedFields` tell Easel's writes from those of others.
struct ObjectComparison {
  /// As the API server has it; nil if it is missing.
  let current: JSON?
  /// The recorded copy with what Easel has written since.
  let expected: JSON
  private let differs: Bool

  init(recorded: JSON, current: JSON?) {
    self.current = current
    guard let current else {
      expected = recorded
      differs = true
      return
    }
    let copy = Self.copy(current)
    // A newer API server adds defaults to an object that nobody has written.
    let isUnwritten = ["uid", "generation", "resourceVersion"].allSatisfy { copy.metadata[$0] == recorded.metadata[$0] }
    var own = recorded
    if !isUnwritten, Self.hasNewWrite(copy, since: recorded) {
      let writes = current.metadata.managedFields.array ?? []
      let ownFields = writes.filter { Self.isOwn($0, of: current) }.map(\.fieldsV1)
      own = writes.filter { !Self.isOwn($0, of: current) }
        .reduce(copy) { Self.taking($1.fieldsV1, except: ownFields, from: recorded, into: $0) }
      own.metadata = copy.metadata
      // No version of the object was ever like this copy.
      own.metadata.uid = .null
    }
    differs = !isUnwritten && Self.content(copy) != Self.content(own)
    expected = differs ? own : copy
  }

  var title: String { "\(expected.kind.orEmpty) \(expected.qualifiedName)" }

  var defect: Defect? {
    guard let current else { return Defect(.missing, title) }
    guard differs else { return nil }
    let old = Self.lines(of: Self.content(expected)).joined(separator: "\n")
    let new = Self.lines(of: Self.content(Self.copy(current))).joined(separator: "\n")
    var defect = Defect(.changed, title)
    defect.digest = String(SHA256.hex((current.metadata.uid.orEmpty + new).utf8).prefix(16))
    defect.difference = LineDifference.describe(from: old, to: new)
    defect.mismatch = ContentComparison(title, recorded: Array(old.utf8), current: Array(new.utf8)).mismatch
    return defect
  }

  /// What is stored of an object. `managedFields` becomes the time when Easel last wrote it.
  static func copy(_ object: JSON) -> JSON {
    var copy = object
    copy.status = .null
    copy.metadata = [:]
    for field in ["name", "namespace", "labels", "annotations", "uid", "generation"] {
      copy.metadata[field] = object.metadata[field]
    }
    if copy.metadata.generation == .null { copy.metadata.resourceVersion = object.metadata.resourceVersion }
    let writes = (object.metadata.managedFields.array ?? []).filter { isOwn($0, of: object) }
    copy.metadata.managedFields = writes.map(\.time.orEmpty).max().map(JSON.string) ?? .null
    return copy
  }

  /// Without what changes in normal use: scaling, restarts, and the tokens that controllers add.
  static func content(_ copy: JSON) -> JSON {
    var content = copy
    content.metadata = .null
    content.secrets = .null
    content.spec.replicas = .null
    content.spec.template.metadata.creationTimestamp = .null
    content.spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"] = .null
    content.data = .object((copy.data.object ?? [:]).filter { !$0.key.hasPrefix("jws-kubeconfig-") })
    return content.omittingEmpty
  }

  private static func hasNewWrite(_ copy: JSON, since recorded: JSON) -> Bool {
    copy.metadata.managedFields.orEmpty > recorded.metadata.managedFields.orEmpty
  }

  /// The cluster's agent runs Helm, and labels what it installs.
  private static func isOwn(_ write: JSON, of object: JSON) -> Bool {
    write.manager.orEmpty.hasPrefix("easel")
      || write.manager.orEmpty.hasPrefix("helm") && object.metadata.labels["easel.dev/layer"] != .null
  }

  /// - Parameter fields: in the form FieldsV1, where `f:NAME` is a field and `k:{...}` the element of a list with these values.
  ///   `{}` stands for a whole value, but also for a map whose keys belong to others.
  /// - Parameter own: Easel's fields at the same path.
  private static func taking(_ fields: JSON, except own: [JSON], from source: JSON, into target: JSON) -> JSON {
    let children = fields.object ?? [:]
    let isWholeValue = children.isEmpty && own.allSatisfy { ($0.object ?? [:]).isEmpty }
    guard !isWholeValue, source != .null, target != .null else { return source }
    var result = target
    for (key, child) in children {
      let name = String(key.dropFirst(2))
      func take(from source: JSON, into target: JSON) -> JSON {
        taking(child, except: own.map { $0[key] }, from: source, into: target)
      }
      if key.hasPrefix("f:") {
        result[name] = take(from: source[name], into: result[name])
      } else if key.hasPrefix("k:"), let values = try? JSON(parsing: Array(name.utf8)).object, let list = result.array {
        func matches(_ element: JSON) -> Bool { values.allSatisfy { element[$0] == $1 } }
        let earlier = source.array?.first(where: matches) ?? .null
        result = .array(list.map { matches($0) ? take(from: earlier, into: $0) : $0 }.filter { $0 != .null })
      }
    }
    return result
  }

  /// A line for each value with its path. A text of several lines keeps them.
  private static func lines(of value: JSON, at path: [String] = []) -> [String] {
    if let fields = value.object { return fields.sorted { $0.key < $1.key }.flatMap { lines(of: $1, at: path + [$0]) } }
    if let list = value.array { return list.flatMap { lines(of: $0, at: path) } }
    let text = value.string ?? value.text
    return ["\(path.joined(separator: ".")):\(text.contains("\n") ? "\n" : " ")\(text)"]
  }
}
