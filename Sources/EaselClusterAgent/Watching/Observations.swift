import EaselKube
import EaselModel

/// The state of the add-ons' objects, from one watch for each kind.
struct Observations {
  struct Seen: Sendable {
    var health: Health
    /// See `OwnedFields`.
    var fields: String
    var storage: [Dependency]
  }

  let cluster: KubeClient
  let bell: Bell
  let log: @Sendable (String) -> Void
  private var kinds: [KubeKind: Followed<Seen>] = [:]

  init(_ cluster: KubeClient, bell: Bell, log: @escaping @Sendable (String) -> Void) {
    (self.cluster, self.bell, self.log) = (cluster, bell, log)
  }

  /// Begins and ends watches, so that there is one for each of these kinds.
  mutating func follow(_ wanted: Set<KubeKind>) {
    kinds = kinds.filter { wanted.contains($0.key) }
    for kind in wanted where kinds[kind] == nil {
      // Objects of these kinds can have a megabyte each. `Examination` finds out whether a definition is established.
      let isDefinition = kind == .customResourceDefinition
      let pageSize = isDefinition || kind == .configMap || kind == .secret ? 10 : 250
      let watch = cluster.watch(kind, labels: Labels.layer, pageSize: pageSize, metadataOnly: isDefinition)
      kinds[kind] = Followed(watch, bell: bell, log: log) { object in
        Seen(
          health: isDefinition && object.metadata.deletionTimestamp == .null ? .healthy : Health(object),
          fields: OwnedFields.digest(object), storage: Dependency.storage(of: object))
      }
    }
  }

  var areCurrent: Bool { kinds.values.allSatisfy(\.isCurrent) }

  subscript(place: Place) -> Seen? { kinds[place.kind]?[place] }

  /// Whether an object certainly does not exist.
  func isMissing(_ place: Place) -> Bool { kinds[place.kind]?.isCurrent == true && self[place] == nil }

  /// Waits until the watches have told what was just applied, at most a few seconds.
  func wait(for objects: [Place: String]) async throws {
    for _ in 0..<250 {
      if objects.allSatisfy({ $0.value.isEmpty ? self[$0.key] != nil : self[$0.key]?.fields == $0.value }) { return }
      try await Task.sleep(for: .milliseconds(20))
    }
  }
}

/// The labels of the objects of add-ons.
enum Labels {
  static let layer = "easel.dev/layer"
  static let version = "easel.dev/layer-version"
  /// Of the ConfigMaps that list the objects of each add-on.
  static let inventory = "easel.dev/inventory"

  /// Adds the labels of a layer.
  static func set(on metadata: inout JSON, layer: String, version: String) {
    metadata.labels[Self.layer] = .string(value(layer))
    metadata.labels[Self.version] = version.isEmpty ? .null : .string(value(version))
  }

  /// A label's value: 63 characters, beginning and ending with a letter or digit.
  private static func value(_ text: String) -> String {
    let allowed = text.utf8.map { byte in
      let isPlain = (48...57).contains(byte) || (65...90).contains(byte) || (97...122).contains(byte)
      return isPlain || [45, 46, 95].contains(byte) ? byte : 95
    }
    let ends: Set<UInt8> = [45, 46, 95]
    var value = allowed.drop { ends.contains($0) }.prefix(63)
    while let last = value.last, ends.contains(last) { value.removeLast() }
    return String(decoding: value, as: UTF8.self)
  }
}
