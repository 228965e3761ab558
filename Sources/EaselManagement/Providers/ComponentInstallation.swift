import EaselClusterAgent
import EaselKube
import EaselModel

/// Installs controllers with their definitions and webhooks in a cluster, and waits until they work.
struct ComponentInstallation: Sendable {
  let target: KubeClient
  /// Seconds for them to start: their images may have to be fetched first.
  var patience = 600.0
  /// Is told each step as it begins.
  var report: @Sendable (String) -> Void = { _ in }

  func install(_ title: String, _ objects: [KubeObject]) async throws {
    try await apply(title, objects)
    try await wait(for: title, objects)
  }

  func apply(_ title: String, _ objects: [KubeObject]) async throws {
    report("installing \(title)")
    try await Applying(target).apply(objects.map(\.asManifest))
  }

  /// - Throws: `ProvidersNotReady` with the first that does not work in time.
  func wait(for title: String, _ objects: [KubeObject]) async throws {
    report("waiting for \(title)")
    var left: [String] = []
    let end = ContinuousClock.now + .seconds(patience)
    repeat {
      let waiting = objects.filter { [.deployment, .daemonSet].contains($0.kind) || $0.isWebhookConfiguration }
      left = try await inParallel(waiting) { object -> String? in
        guard let copy = try await target.find(object.kind, object.name, in: object.namespace) else {
          return "\(object) was deleted"
        }
        return copy.problem.map { "\(object): \($0)" }
      }.compactMap(\.self)
      if left.isEmpty { return }
      try await Task.sleep(for: .milliseconds(500))
    } while ContinuousClock.now < end
    throw EaselError(
      .failed, .providersNotReady, "\(title) does not work after \(Int(patience)) s: \(left[0])",
      advice: "see whether its pods are scheduled and get their images: kubectl get pods -A")
  }
}

extension KubeObject {
  fileprivate var isWebhookConfiguration: Bool { kind.name.hasSuffix("WebhookConfiguration") }
  /// Whether cert-manager writes the webhook's certificate when it has issued it.
  private var isSignedLater: Bool {
    json.metadata.annotations["cert-manager.io/inject-ca-from"] != .null
      || json.metadata.annotations["cert-manager.io/inject-ca-from-secret"] != .null
  }

  /// As somebody would write it: without what the cluster it was read from has filled in for itself.
  fileprivate var asManifest: KubeObject {
    var manifest = self
    manifest.json.status = .null
    manifest.json.metadata = [:]
    for field in ["name", "namespace", "labels", "annotations"] { manifest.json.metadata[field] = json.metadata[field] }
    switch kind.name {
    case "Namespace": manifest.json.spec = .null
    case "ServiceAccount": manifest.json.secrets = .null
    case "Deployment":
      // There is only the first control plane yet.
      var added: [JSON] = [
        ["key": "node-role.kubernetes.io/control-plane", "operator": "Exists", "effect": "NoSchedule"]
      ]
      // By default a pod stays on a dead node for five minutes, in which nothing would replace that node.
      added += ["unreachable", "not-ready"].map {
        ["key": "node.kubernetes.io/\($0)", "operator": "Exists", "effect": "NoExecute", "tolerationSeconds": 30]
      }
      let tolerations = json.spec.template.spec.tolerations.array ?? []
      manifest.json.spec.template.spec.tolerations = .array(
        tolerations + added.filter { new in !tolerations.contains { $0.key == new.key } })
    case "Service":
      for field in ["clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy"] { manifest.json.spec[field] = .null }
    case "CustomResourceDefinition" where isSignedLater && json.spec.conversion.webhook != .null:
      manifest.json.spec.conversion.webhook.clientConfig.caBundle = .null
    case _ where isSignedLater && isWebhookConfiguration:
      manifest.json.webhooks = .array(
        (json.webhooks.array ?? []).map { webhook in
          var webhook = webhook
          webhook.clientConfig.caBundle = .null
          return webhook
        })
    default: break
    }
    return manifest
  }

  /// Why it does not work yet.
  fileprivate var problem: String? {
    guard isWebhookConfiguration else { return waitingReason }
    let isSigned = (json.webhooks.array ?? []).allSatisfy { $0.clientConfig.caBundle.string?.isEmpty == false }
    return isSigned ? nil : "its certificate has not been issued yet"
  }
}
