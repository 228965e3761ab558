internal import EaselModel

/// The fields and types that server-side apply accepts in a value.
indirect enum Schema: Hashable, Sendable {
  case any, string, integer, number, boolean, quantity
  /// A number or a text.
  case scalar
  case oneOf([String])
  case list(Schema)
  case map(Schema)
  case object([String: Schema])
  /// A key of `builtIn`.
  case reference(String)

  /// The types of all supported Kubernetes releases together. That of a kind is named `APIVERSION/KIND`.
  static let builtIn: [String: Schema] = {
    var types: [String: Schema] = [:]
    for line in VersionTable.current.schemas {
      let words = line.split(separator: " ")
      var fields: [String: Schema] = [:]
      for pair in words.dropFirst().map({ $0.split(separator: ":") }) where pair.count == 2 {
        fields[String(pair[0])] = overrides["\(words[0]).\(pair[0])"] ?? Schema(notation: pair[1])
      }
      types[String(words.first ?? "")] = .object(fields)
    }
    return types
  }()

  private static let overrides: [String: Schema] = [
    // Never sent.
    "ObjectMeta.resourceVersion": .any, "ObjectMeta.uid": .any, "ObjectMeta.managedFields": .any,
    // The published documents list no values; these are the fields that people type most.
    "Container.imagePullPolicy": .oneOf(["Always", "IfNotPresent", "Never"]),
    "ContainerPort.protocol": .oneOf(["TCP", "UDP", "SCTP"]),
    "PersistentVolumeClaimSpec.accessModes": .list(
      .oneOf(["ReadWriteOnce", "ReadOnlyMany", "ReadWriteMany", "ReadWriteOncePod"])),
    "PodSpec.restartPolicy": .oneOf(["Always", "OnFailure", "Never"]),
    "ServicePort.protocol": .oneOf(["TCP", "UDP", "SCTP"]),
    "ServiceSpec.type": .oneOf(["ClusterIP", "NodePort", "LoadBalancer", "ExternalName"]),
    "Toleration.effect": .oneOf(["NoSchedule", "PreferNoSchedule", "NoExecute"]),
    "networking.v1.HTTPIngressPath.pathType": .oneOf(["Exact", "Prefix", "ImplementationSpecific"]),
  ]

  private static let primitives: [Substring: Schema] = [
    "any": .any, "string": .string, "integer": .integer, "number": .number, "boolean": .boolean, "quantity": .quantity,
    "scalar": .scalar,
  ]

  private init(notation: Substring) {
    switch notation.prefix(2) {
    case "[]": self = .list(Schema(notation: notation.dropFirst(2)))
    case "{}": self = .map(Schema(notation: notation.dropFirst(2)))
    default: self = Self.primitives[notation] ?? .reference(String(notation))
    }
  }

  /// A custom resource without its metadata and status, from the `openAPIV3Schema` of its definition.
  init(customResource schema: JSON) {
    self.init(openAPI: schema)
    guard case .object(var fields) = self else {
      self = .any
      return
    }
    for name in ["apiVersion", "kind", "metadata", "status"] { fields[name] = .any }
    self = .object(fields)
  }

  private init(openAPI schema: JSON) {
    let fields = schema.properties.object ?? [:]
    if schema["x-kubernetes-preserve-unknown-fields"] == true || schema["x-kubernetes-embedded-resource"] == true {
      self = .any
    } else if schema["x-kubernetes-int-or-string"] == true {
      self = .scalar
    } else if schema.type == "array" {
      self = .list(Schema(openAPI: schema.items))
    } else if schema.type != "object" {
      self = Self.primitives[(schema.type.string ?? "")[...]] ?? .any
    } else if fields.isEmpty || schema.additionalProperties == true {
      self = .map(Schema(openAPI: schema.additionalProperties))
    } else {
      self = .object(fields.mapValues(Schema.init(openAPI:)))
    }
  }
}
