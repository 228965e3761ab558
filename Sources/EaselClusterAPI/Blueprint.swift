package import EaselModel
internal import FoundationEssentials

/// What a cluster's Cluster API objects are made from.
package struct Blueprint: Sendable {
  package var name: String
  package var spec: Cluster.Spec
  /// The values of the environment's fields, the account's included.
  package private(set) var values: [String: String]
  /// The pool whose values these are; nil for the cluster's own.
  private var pool: String?
  /// As it is stored: machine templates of the first revision have the values in that spelling.
  package let account: Account.Spec
  package let environment: Environment

  /// The namespace of all objects that have one.
  package static let namespace = "default"

  /// Of new clusters. Any change to the objects of a released revision would replace machines, or be refused by a webhook.
  package static let latestRevision = 4
  static let controlPlaneGroup = "control-plane"

  /// - Throws: `UnknownEnvironment`, or `MissingValue` for a cluster without an environment.
  package init(name: String, spec: Cluster.Spec, account: Account.Spec) throws {
    guard let infrastructure = spec.infrastructure else {
      throw EaselError(
        .refused, .notApplicable, "cluster \(name) is in agent mode: Cluster API has no part in it")
    }
    (self.name, self.spec, self.account) = (name, spec, account)
    environment = try Environment.named(infrastructure.environment)
    values = environment.normalized(account: account.values).merging(infrastructure.values) { $1 }
  }

  /// Nil unless Easel generates the cluster's objects.
  package init?(of cluster: Cluster, account: Account?) {
    guard cluster.status.adopted == nil, let account,
      let blueprint = try? Blueprint(name: cluster.name, spec: cluster.spec, account: account.spec)
    else { return nil }
    self = blueprint
  }

  package init?(of cluster: Cluster, in site: SiteSnapshot) {
    self.init(of: cluster, account: site.accounts.first(named: cluster.spec.infrastructure?.account ?? ""))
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

  /// What its management cluster must have, and what it gets itself.
  package var releases: [ProviderRelease] { environment.releases + environment.infrastructure(self).releases }
  package var machinesKeepCredentials: Bool { environment.infrastructure(self).machinesKeepCredentials }
  /// Whether new machines come from a fixed stock, in which a rollout needs a free one.
  package var needsSpareMachine: Bool { environment.infrastructure(self).needsSpareMachine }
  /// What stays in the environment when it is deleted.
  package var kept: [String] { environment.infrastructure(self).kept }
  /// After this time Cluster API gives up a machine that has not become a node.
  package var startupSeconds: Int { environment.infrastructure(self).node.startupSeconds }

  /// Whether the provider needs a thumbprint that the account does not have: without one, it would accept any certificate.
  package var lacksThumbprint: Bool { environment.accountFields.contains { $0.form == .thumbprint && !has($0.name) } }

  package mutating func pin(thumbprint: String) { values["thumbprint"] = thumbprint }

  // MARK: For the environments

  var revision: Int { spec.infrastructure?.revision ?? 1 }
  var machineRevision: Int { spec.infrastructure?.machineRevision ?? 1 }
  var patches: [ObjectPatch] { (spec.infrastructure?.patches ?? []).map(ObjectPatch.init) }

  /// With a pool's own values in the place of the cluster's.
  func forPool(_ name: String) -> Blueprint {
    var copy = self
    copy.pool = name
    for (key, value) in values where key.hasPrefix("\(name).") {
      copy.values[String(key.dropFirst(name.count + 1))] = value
    }
    return copy
  }

  /// The values of the control plane, and those of each pool.
  var groups: [Blueprint] { [self] + spec.pools.map { forPool($0.name) } }

  /// Where a field's value comes from: `POOL.NAME` or `NAME`.
  func key(of field: String) -> String {
    pool.map { "\($0).\(field)" }.flatMap { values[$0] == nil ? nil : $0 } ?? field
  }

  func has(_ field: String) -> Bool { !text(field).isEmpty }

  func list(_ field: String) -> [String] { text(field).split(separator: ",").map(\.trimmed).filter { !$0.isEmpty } }

  func strings(_ field: String) -> JSON { .list(list(field).map { .string($0) }) }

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
