import EaselClusterAPI
import EaselClusterAgent
import EaselKube
import EaselModel
import FoundationEssentials

/// Writes credentials that pods read when they start, and restarts those pods.
package struct CredentialConsumers: Sendable {
  private static let label = "easel.dev/from-account"
  private static let annotation = "easel.dev/credentials"

  let client: KubeClient
  let report: @Sendable (String) -> Void

  package init(in client: KubeClient, report: @escaping @Sendable (String) -> Void) {
    (self.client, self.report) = (client, report)
  }

  /// Applies the configuration of add-ons. An object of that name that somebody else has created stays as it is.
  ///
  /// - Returns: what was applied, and the objects of others that may have old credentials.
  @discardableResult
  package func write(_ configuration: [JSON]) async throws -> (written: [KubeObject], stale: [KubeObject]) {
    var written: [KubeObject] = []
    var stale: [KubeObject] = []
    for var object in configuration.map({ KubeObject($0) }) {
      if let known = try await client.find(object.kind, object.name, in: object.namespace),
        case let label = known.metadata.labels[Self.label], label == .null || label == "false"
      {
        if label == .null, known.data != object.data { stale.append(known) }
        report("\(object) is not Easel's, and does not get the account's credentials")
        continue
      }
      if let namespace = object.namespace, try await client.find(.namespace, namespace) == nil {
        try await client.apply(KubeObject(.namespace, namespace), as: "easel-account")
      }
      object.metadata.labels[Self.label] = ""
      written.append(try await client.apply(object, as: "easel-account", force: true))
    }
    return (written, stale)
  }

  /// Writes the configuration of add-ons, and restarts their pods.
  ///
  /// - Throws: `NotManaged`, after the rest is done, if somebody else's object may have old credentials.
  package func update(_ configuration: [JSON], waits: Bool = true) async throws {
    let (written, stale) = try await write(configuration)
    try await restart(usersOf: written, waits: waits)
    guard let object = stale.first else { return }
    // A condition shows only the message.
    throw EaselError(
      .conflict, .notManaged,
      "Easel did not create \(object); label it \(Self.label)=true to have it overwritten, or =false once you have updated it"
    )
  }

  /// Replaces the pods that use these objects, once for each version of them, and waits until the new ones are ready.
  private func restart(usersOf objects: [KubeObject], waits: Bool = true) async throws {
    var workloads: [KubeObject] = []
    for namespace in Set(objects.compactMap(\.namespace)).sorted() {
      let own = objects.filter { $0.namespace == namespace }
      let version = JSON.string(own.map(\.resourceVersion).joined(separator: "."))
      for kind in [KubeKind.deployment, .daemonSet, .statefulSet] {
        for workload in try await client.list(kind, in: namespace).objects where own.contains(where: workload.uses) {
          let template: JSON = ["metadata": ["annotations": [Self.annotation: version]]]
          workloads.append(try await client.patch(kind, workload.name, in: namespace, ["spec": ["template": template]]))
        }
      }
    }
    guard waits else { return }
    try await ProgressWait(limit: 600, advice: "see its pods with: kubectl get pods -A", report: report).wait {
      for workload in workloads {
        if let reason = try await client.find(workload.kind, workload.name, in: workload.namespace)?.waitingReason {
          return "restarting \(workload): \(reason)"
        }
      }
      return nil
    }
  }

  // MARK: Providers with one account for all clusters

  /// What the provider has for these variables; nil if it is not installed with them.
  package func providerVariables(_ names: some Collection<String>, of environment: Environment) async throws -> [String:
    String]?
  {
    try await providerSecret(with: names, of: environment)?.data.object?.filter { names.contains($0.key) }.mapValues {
      String(decoding: Data(base64Encoded: $0.string ?? "") ?? Data(), as: UTF8.self)
    }
  }

  package func setProviderVariables(_ variables: [String: String], of environment: Environment) async throws {
    guard let secret = try await providerSecret(with: variables.keys, of: environment) else { return }
    let data = variables.mapValues { JSON.string(Data($0.utf8).base64EncodedString()) }
    try await restart(usersOf: [client.patch(.secret, secret.name, in: secret.namespace, ["data": .object(data)])])
  }

  private func providerSecret(with names: some Collection<String>, of environment: Environment) async throws
    -> KubeObject?
  {
    if names.isEmpty { return nil }
    return try await client.list(.secret, labels: environment.providerSelector).objects.first { secret in
      names.allSatisfy { secret.data[$0] != .null }
    }
  }
}

extension KubeObject {
  /// Whether a workload's pods mount a Secret or a ConfigMap, or take variables from it.
  fileprivate func uses(_ object: KubeObject) -> Bool {
    let pod = json.spec.template.spec
    let containers = pod.containers.array ?? []
    var sources: [JSON] = pod.volumes.array ?? []
    sources += containers.flatMap { $0.envFrom.array ?? [] }
    sources += containers.flatMap { $0.env.array ?? [] }.map(\.valueFrom)
    let field = object.kind == .secret ? "secret" : "configMap"
    return sources.contains { source in
      [source[field].secretName, source[field].name, source[field + "Ref"].name, source[field + "KeyRef"].name]
        .contains(.string(object.name))
    }
  }
}
