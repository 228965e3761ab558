import EaselKube
import EaselModel

/// Fields without a value in custom resources, such as a key with only comments below it.
///
/// When an object is created, the API server drops those that are not nullable ("Defaulting and Nullable" in the documentation of
/// custom resource definitions). Server-side apply refuses them instead.
enum NullFields {
  static func occur(in object: KubeObject) -> Bool {
    func hasNull(_ value: JSON) -> Bool {
      switch value {
      case .object(let fields): fields.values.contains { $0 == .null || hasNull($0) }
      case .array(let elements): elements.contains(where: hasNull)
      default: false
      }
    }
    return Retention.isCustom(object.kind) && hasNull(object.json)
  }

  /// The object without the nulls that its definition does not allow.
  static func prune(_ object: KubeObject, by definition: KubeObject) -> KubeObject {
    let version = object.kind.apiVersion.split(separator: "/").last.map(String.init)
    let schema = definition.spec.versions.array?.first { $0.name.string == version }?.schema.openAPIV3Schema
    return KubeObject(prune(object.json, schema: schema ?? .null))
  }

  private static func prune(_ value: JSON, schema: JSON) -> JSON {
    guard schema.object != nil else { return value }
    switch value {
    case .array(let elements): return .array(elements.map { prune($0, schema: schema.items) })
    case .object(var fields):
      for (key, field) in fields {
        let inner = schema.properties.object?[key] ?? schema.additionalProperties
        let isDropped = field == .null && inner.object != nil && inner.nullable != true
        fields.updateValue(prune(field, schema: inner), forKey: key)
        if isDropped { fields.removeValue(forKey: key) }
      }
      return .object(fields)
    default: return value
    }
  }
}
