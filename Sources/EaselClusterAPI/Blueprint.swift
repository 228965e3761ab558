package import EaselModel
internal import FoundationEssentials

/// What a cluster's Cluster API objects are made from.
package struct Blueprint: Sendable {
  package var name: String
  package var spec: Cluster.Spec
  /// The values of the environment's fields, the account's included.
  let values: [String: String]
  package let environment: Environment

  /// The namespace of all objects that have one.
  package static let namespace = "default"

  /// - Throws: `UnknownEnvironment`, or `MissingValue` for a cluster without an environment.
  package init(name: String, spec: Cluster.Spec, account: Account.Spec) throws {
    guard let infrastructure = spec.infrastructure else {
      throw EaselError(
        .refused, "NotApplicable", "cluster \(name) is in agent mode: Cluster API has no part in it")
    }
    (self.name, self.spec) = (name, spec)
    environment = try Environment.named(infrastructure.environment)
    values = account.values.merging(infrastructure.values) { $1 }
  }

  /// The definition with which a cluster begins: its first control plane alone.
  package var withFirstControlPlaneOnly: Blueprint {
    var first = self
    first.spec.controlPlane.replicas = 1
    first.spec.pools = []
    return first
  }

  /// What the objects do not bring along, in sentences.
  package var remarks: [String] {
    var remarks = ["Cluster API objects for \(environment.title), provider release \(environment.provider.release)."]
    if let credentials = environment.credentials, credentials.providerVariables.isEmpty {
      remarks.append(
        "The Secret \(credentials.namespace ?? Self.namespace)/\(credentialsSecret) must exist, with "
          + credentials.keys.joined(separator: " and ") + ".")
    }
    remarks.append(
      "The new cluster needs a network layer" + (environment.cloudProvider.map { " and \($0)" } ?? "") + ".")
    return remarks + environment.notes
  }

  /// The Secret with an account's credentials; nil where the provider has them for all clusters.
  package func credentials(_ values: [String: String]) -> JSON? {
    guard let credentials = environment.credentials, credentials.providerVariables.isEmpty else { return nil }
    let data = values.mapValues { JSON.string(Data($0.utf8).base64EncodedString()) }
    var metadata: JSON = [
      "name": .string(credentialsSecret), "namespace": .string(credentials.namespace ?? Self.namespace),
    ]
    // The label makes it move with the cluster. In a provider's namespace, it follows the identity that refers to it.
    if credentials.namespace == nil { metadata.labels = ["cluster.x-k8s.io/cluster-name": .string(name)] }
    return ["apiVersion": "v1", "kind": "Secret", "data": .object(data), "metadata": metadata]
  }

  // MARK: For the environments

  /// The value of a field; null, which is left out of the objects, where it is empty.
  subscript(field: String) -> JSON { values[field].flatMap { $0.isEmpty ? nil : .string($0) } ?? .null }

  func text(_ field: String) -> String { values[field] ?? "" }

  func number(_ field: String) -> JSON { values[field].flatMap(Int.init).map { .int($0) } ?? .null }

  /// A name in which `{version}` stands for the Kubernetes version, as images have it.
  func image(_ field: String, dot: String = ".") -> String {
    text(field).replacing("{version}", with: spec.kubernetesVersion.description.replacing(".", with: dot))
  }

  /// Each cluster has a Secret of its own: some providers make it belong to the cluster, and delete the two together.
  package var credentialsSecret: String { "\(name)-credentials" }
}
