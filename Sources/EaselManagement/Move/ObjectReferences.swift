import EaselKube
import EaselModel

/// The references in the specs of a cluster's objects.
struct ObjectReferences {
  private let namespace: String?
  /// Kind and name, in the cluster's namespace or cluster-scoped.
  private var typed: Set<[String]> = []
  /// Every string: many references, such as `secretName`, have no kind.
  private var strings: Set<String> = []
  /// The Secrets of cluster-scoped identities, which are in their provider's namespace.
  private var providerSecrets: Set<String> = []

  /// - Parameter namespace: of the cluster.
  init(namespace: String?) { self.namespace = namespace }

  mutating func add(from object: KubeObject) {
    let spec = object.spec
    add(spec)
    for name in [spec.topology.classRef.name, spec.topology["class"]].compactMap(\.string) {
      typed.insert(["ClusterClass", name])
    }
    if object.namespace == nil { providerSecrets.formUnion([spec.secretRef, spec.secretName].compactMap(\.string)) }
  }

  private mutating func add(_ value: JSON) {
    switch value {
    case .string(let text): strings.insert(text)
    case .array(let elements): for element in elements { add(element) }
    case .object(let fields):
      if let kind = value.kind.string, let name = value.name.string { typed.insert([kind, name]) }
      for field in fields.values { add(field) }
    default: break
    }
  }

  func contains(_ object: KubeObject) -> Bool {
    guard object.namespace == nil || object.namespace == namespace else {
      return object.kind == .secret && providerSecrets.contains(object.name)
    }
    return typed.contains([object.kind.name, object.name])
  }

  /// Whether a reference without a kind can mean the object.
  func containsName(of object: KubeObject) -> Bool { object.namespace == namespace && strings.contains(object.name) }
}
