package import EaselModel

/// How clusterctl knows what is installed: by labels on all objects, and by a `Provider` object for each provider.
extension ProviderRelease {
  private static let group = "clusterctl.cluster.x-k8s.io"
  package static let inventoryKind = (apiVersion: "\(group)/v1alpha3", name: "Provider")

  /// On all its objects. What clusterctl does not know is found by the last one.
  package var labels: [(name: String, value: String)] {
    if name == "cert-manager" { return [(Self.group, ""), ("\(Self.group)/core", name)] }
    return (provider == nil ? [] : [(Self.group, "")]) + [("cluster.x-k8s.io/provider", name)]
  }

  package var selector: String { labels.last.map { "\($0.name)=\($0.value)" } ?? "" }

  /// Whether clusterctl, or Easel in its place, has installed an object.
  package static func hasInstalled(_ object: JSON) -> Bool { object.metadata.labels[group] != .null }

  /// Whether an object comes from this very release, as far as it tells.
  package func hasInstalled(_ object: JSON) -> Bool {
    let version = object.metadata.annotations[ProviderComponents.certManagerVersion]
    return labels.allSatisfy { object.metadata.labels[$0.name] == .string($0.value) }
      && (version == .null || version == .string(self.version))
  }

  /// The `Provider` object, beside the provider's own.
  package func inventory(in namespace: String) -> JSON? {
    guard let provider else { return nil }
    var object: JSON = [
      "apiVersion": .string(Self.inventoryKind.apiVersion), "kind": .string(Self.inventoryKind.name),
      "metadata": ["name": .string(name), "namespace": .string(namespace)],
      "providerName": .string(provider.name), "type": .string(provider.type), "version": .string(version),
    ]
    for (name, value) in labels + [("\(Self.group)/core", "inventory")] {
      object.metadata.labels[name] = .string(value)
    }
    return object
  }

  /// The definition of `Provider`.
  package static let inventoryDefinition: JSON = {
    let text: JSON = ["type": "string"]
    func column(_ name: String, _ type: String, _ path: String) -> JSON {
      ["name": .string(name), "type": .string(type), "jsonPath": .string(path)]
    }
    let fields: JSON = [
      "apiVersion": text, "kind": text, "metadata": ["type": "object"], "providerName": text, "type": text,
      "version": text, "watchedNamespace": text,
    ]
    return [
      "apiVersion": "apiextensions.k8s.io/v1", "kind": "CustomResourceDefinition",
      "metadata": ["name": "providers.\(group)", "labels": ["\(group)/core": "inventory"]],
      "spec": [
        "group": .string(group), "scope": "Namespaced",
        "names": [
          "kind": "Provider", "listKind": "ProviderList", "plural": "providers", "singular": "provider",
          "categories": ["cluster-api"],
        ],
        "versions": [
          [
            "name": "v1alpha3", "served": true, "storage": true,
            "schema": ["openAPIV3Schema": ["type": "object", "properties": fields]],
            "additionalPrinterColumns": [
              column("Age", "date", ".metadata.creationTimestamp"), column("Type", "string", ".type"),
              column("Provider", "string", ".providerName"), column("Version", "string", ".version"),
            ],
          ]
        ],
      ],
    ]
  }()
}

extension ProviderComponents {
  /// clusterctl's annotation, by which it decides about an upgrade.
  static let certManagerVersion = "cert-manager.clusterctl.cluster.x-k8s.io/version"

  /// The namespace in which the provider runs.
  package var namespace: String? { objects.first { $0.kind == "Namespace" }?.metadata.name.string }
}
