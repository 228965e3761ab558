import EaselKube
import EaselModel

/// Which object is meant.
struct Place: Hashable, Sendable, CustomStringConvertible {
  var kind: KubeKind
  /// Nil for what belongs to no namespace.
  var namespace: String?
  var name: String

  init(_ kind: KubeKind, _ name: String, in namespace: String? = nil) {
    (self.kind, self.name, self.namespace) = (kind, name, namespace)
  }

  init(_ object: KubeObject) { self.init(object.kind, object.name, in: object.namespace) }

  /// As `deleteData` of the cluster's definition names it: `PersistentVolumeClaim/default/data`.
  var description: String { ([kind.name] + [namespace, name].compactMap { $0 }).joined(separator: "/") }

  /// The same for all API versions that serve the object.
  var withoutVersion: Place { Place(KubeKind(kind.group, kind.name), name, in: namespace) }

  var object: KubeObject { KubeObject(kind, name, in: namespace) }
}

// A text, so that it can be a key of JSON.

extension Place: RawRepresentable, Codable, CodingKeyRepresentable, Comparable {
  var rawValue: String { "\(kind.apiVersion) \(kind.name) \(namespace ?? "-") \(name)" }

  init?(rawValue: String) {
    // The name of a role can contain spaces.
    let parts = rawValue.split(separator: " ", maxSplits: 3).map(String.init)
    guard parts.count == 4 else { return nil }
    self.init(KubeKind(parts[0], parts[1]), parts[3], in: parts[2] == "-" ? nil : parts[2])
  }

  static func < (a: Place, b: Place) -> Bool { a.rawValue < b.rawValue }
}
