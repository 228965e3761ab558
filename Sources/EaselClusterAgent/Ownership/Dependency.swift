import EaselKube
import EaselModel
import EaselYAML

/// Something that holds data, and without which an object is lost or cannot work.
enum Dependency: Hashable, Sendable {
  case namespace(String)
  /// The custom resource definition of `GROUP/KIND`.
  case definition(String)
  case claim(String, namespace: String?)
  /// The claims of a StatefulSet's pods, whose names are this prefix and a number.
  case numberedClaims(prefix: String, namespace: String?)
  case volume(String)

  /// The claims and volumes that an object's fields name.
  static func storage(of object: KubeObject) -> [Dependency] {
    if object.kind == .persistentVolumeClaim { return object.spec.volumeName.string.map { [.volume($0)] } ?? [] }
    guard let path = object.json.podSpecPath else { return [] }
    let volumes: [JSON] = path.reduce(object.json) { $0[$1] }.volumes.array ?? []
    let templates: [JSON] = object.spec.volumeClaimTemplates.array ?? []
    let claims: [Dependency] = volumes.compactMap(\.persistentVolumeClaim.claimName.string).map {
      .claim($0, namespace: object.namespace)
    }
    return claims
      + templates.compactMap(\.metadata.name.string).map {
        Dependency.numberedClaims(prefix: "\($0)-\(object.name)-", namespace: object.namespace)
      }
  }

  /// Those that an object satisfies.
  ///
  /// - Parameter definedKinds: `GROUP/KIND` by the name of its definition.
  static func satisfied(by place: Place, definedKinds: [String: String]) -> [Dependency] {
    switch place.kind {
    case .namespace: return [.namespace(place.name)]
    case .customResourceDefinition: return definedKinds[place.name].map { [.definition($0)] } ?? []
    case KubeKind("v1", "PersistentVolume"): return [.volume(place.name)]
    case .persistentVolumeClaim:
      let claim = Dependency.claim(place.name, namespace: place.namespace)
      guard let dash = place.name.lastIndex(of: "-"), UInt(place.name[dash...].dropFirst()) != nil else {
        return [claim]
      }
      return [claim, .numberedClaims(prefix: String(place.name[...dash]), namespace: place.namespace)]
    default: return []
    }
  }
}
