package import EaselModel
internal import FoundationEssentials

/// A pack of an environment's built-in profile. A layer with the pack's name gets its configuration from the cluster's account.
struct CloudAddOn: Sendable {
  let pack: String
  let configuration: @Sendable (Blueprint, _ credentials: [String: String]) throws -> [JSON]

  init(
    _ pack: String, configuration: @escaping @Sendable (Blueprint, [String: String]) throws -> [JSON] = { _, _ in [] }
  ) {
    (self.pack, self.configuration) = (pack, configuration)
  }

  static func secret(_ name: String, in namespace: String = "kube-system", _ data: [String: String]) -> JSON {
    var secret = configMap(name, in: namespace, data.mapValues { Data($0.utf8).base64EncodedString() })
    secret.kind = "Secret"
    return secret
  }

  static func configMap(_ name: String, in namespace: String = "kube-system", _ data: [String: String]) -> JSON {
    [
      "apiVersion": "v1", "kind": "ConfigMap", "metadata": ["name": .string(name), "namespace": .string(namespace)],
      "data": .object(data.mapValues { .string($0) }),
    ]
  }

  /// A section in the syntax of gopkg.in/gcfg.v1, which the cloud providers read. Empty values are left out.
  static func section(_ name: String, _ subsection: String? = nil, _ values: KeyValuePairs<String, String?>) -> String {
    func quoted(_ text: String) -> String {
      let escapes: [Unicode.Scalar: String] = ["\\": "\\\\", "\"": "\\\"", "\n": "\\n", "\t": "\\t"]
      return "\"" + text.unicodeScalars.map { escapes[$0] ?? String($0) }.joined() + "\""
    }
    let lines = values.compactMap { key, value in value.flatMap { $0.isEmpty ? nil : "\(key) = \(quoted($0))\n" } }
    return "[\(name)\(subsection.map { " " + quoted($0) } ?? "")]\n" + lines.joined()
  }
}

extension Environment {
  /// The packs of its built-in profile; none if it has no such profile.
  package var packs: [String] { addOns.map(\.pack) }

  /// Raise the version when one of the packs changes: sites keep the version that their clusters use.
  package var builtInProfile: Cluster.ProfileReference? {
    addOns.isEmpty ? nil : .init(name: Cluster.Infrastructure.builtInProfile(of: name), version: "1.1.0")
  }
}

extension Blueprint {
  /// The Secrets and other objects that these layers read in the cluster itself.
  package func addOnConfiguration(for layers: [String], credentials: [String: String]) throws -> [JSON] {
    try environment.addOns.filter { layers.contains($0.pack) }.flatMap { try $0.configuration(self, credentials) }
  }
}
