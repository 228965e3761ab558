internal import EaselHostPlan
package import EaselModel

/// Each gives a member some parts of the cluster's changed settings.
extension TaskVerb {
  package static let configureContainerd = TaskVerb("configure-containerd")
  package static let importExtraImages = TaskVerb("import-extra-images")
  package static let configureKubelet = TaskVerb("configure-kubelet")
  package static let issueCertificate = TaskVerb("issue-certificate")
  package static let configureAPIServer = TaskVerb("configure-api-server")
  package static let configureVirtualIP = TaskVerb("configure-virtual-ip")
  package static let writeFiles = TaskVerb("write-files")
  package static let configureControllerManager = TaskVerb("configure-controller-manager")
  package static let configureScheduler = TaskVerb("configure-scheduler")
  package static let configureEtcd = TaskVerb("configure-etcd")
  package static let configureKubeProxy = TaskVerb("configure-kube-proxy")
  package static let distributeEncryptionKey = TaskVerb("distribute-encryption-key")
  package static let encryptSecrets = TaskVerb("encrypt-secrets")
  package static let restrictPermissions = TaskVerb("restrict-permissions")
  package static let configureScheduling = TaskVerb("configure-scheduling")
}

package struct SettingsInput: TaskInput {
  /// What the member lacks, of those parts that the task is for.
  package var parts: [NodeSettings.Part]
  /// Whether no other member has them yet.
  package var isFirst: Bool
  /// True if all other control planes have them; only for `encrypt-secrets`.
  package var isLast: Bool?

  package init(parts: [NodeSettings.Part], isFirst: Bool) { (self.parts, self.isFirst) = (parts, isFirst) }
}

package struct SettingsResult: TaskData {
  /// The copies of files that were edited by hand; nil for none.
  package var savedEdits: String?
}

extension TaskDefinition<SettingsInput, SettingsResult> {
  package static let configureContainerd = applying(
    .configureContainerd, "configure containerd on", .servicesRestart, seconds: 5
  ) { $0.configureContainerd($1) }

  package static let importExtraImages = applying(
    .importExtraImages, "import extra images on", .none, seconds: 8, limit: 3600
  ) { plan, _ in try plan.importExtraImages() + [plan.releaseExtraImages()] }

  package static let configureKubelet = applying(
    .configureKubelet, "configure the kubelet of", .servicesRestart, seconds: 10
  ) { $0.configureKubelet($1) }

  package static let issueCertificate = applying(
    .issueCertificate, "issue the API certificate of", .settingsChange, seconds: 3
  ) { plan, _ in plan.issueCertificate() }

  package static let configureAPIServer = applying(
    .configureAPIServer, "configure the API server of", .servicesRestart, seconds: 45, limit: 1500,
    pause: { item, planes in
      planes == 1 ? (45, "the API is unavailable for about 45 s while the API server of \(item) restarts") : nil
    }, steps: { plan, _ in plan.configure(.apiServer) })

  package static let configureVirtualIP = applying(
    .configureVirtualIP, "configure the virtual IP on", .settingsChange, seconds: 10
  ) { $0.configureVirtualIP($1) }

  package static let writeFiles = applying(
    .writeFiles, "write the definition's files on", .settingsChange, seconds: 1, steps: { plan, _ in plan.writeFiles() }
  )
  package static let configureControllerManager = applying(
    .configureControllerManager, "configure the controller manager of", .servicesRestart, seconds: 20, limit: 1500,
    steps: { plan, _ in plan.configure(.controllerManager) })
  package static let configureScheduler = applying(
    .configureScheduler, "configure the scheduler of", .servicesRestart, seconds: 20, limit: 1500,
    steps: { plan, _ in plan.configure(.scheduler) })
  package static let configureEtcd = applying(
    .configureEtcd, "configure etcd on", .servicesRestart, seconds: 25, limit: 1800,
    pause: { item, planes in
      planes < 3 ? (25, "the API is unavailable for about 25 s while etcd restarts on \(item)") : nil
    }, steps: { plan, _ in plan.configure(.etcd) })
  package static let configureKubeProxy = applying(
    .configureKubeProxy, "configure kube-proxy from", .settingsChange, seconds: 10, limit: 1200,
    steps: { $0.configureKubeProxy($1) })
  package static let distributeEncryptionKey = applying(
    .distributeEncryptionKey, "write the key for Secrets on", .settingsChange, seconds: 1,
    steps: { $0.distributeEncryptionKey($1) })
  package static let encryptSecrets = applying(
    .encryptSecrets, "begin to encrypt Secrets on", .servicesRestart, seconds: 20, limit: 2700,
    pause: { item, planes in
      planes == 1 ? (20, "the API is unavailable for about 20 s while the API server of \(item) restarts again") : nil
    }, steps: { $0.encryptSecrets($1) })
  package static let restrictPermissions = applying(
    .restrictPermissions, "restrict the permissions of files on", .settingsChange, seconds: 1,
    steps: { plan, _ in
      plan.settings.values.hardened ? plan.restrictPermissions() : [.nothing("Keep the modes as they are")]
    })
  package static let configureScheduling = applying(
    .configureScheduling, "update the taint of", .settingsChange, seconds: 1
  ) { plan, _ in plan.configureScheduling() }

  private static func applying(
    _ verb: TaskVerb, _ words: String, _ impact: Impact, seconds: Int, limit: Int = 900,
    pause: @escaping @Sendable (String, Int) -> (seconds: Int, message: String)? = { _, _ in nil },
    steps: @escaping @Sendable (KubeadmPlan, SettingsInput) throws -> [PlanStep]
  ) -> Self {
    Self(
      verb, words: words, impact: impact, timeLimitSeconds: limit, simulation: Simulation((seconds, 2)),
      plan: Plan(title: { context, _ in "\(words) \(context.here)" }, steps: steps),
      read: { output in
        output.keepEncryptionKey()
        return SettingsResult(savedEdits: output.savedEdits)
      }, pause: pause,
      succeeded: { task, site in
        site.noteSavedEdits(task.result?.savedEdits)
        site.updateMachine { machine in
          let desired = task.context?.settings?.digests(for: machine.spec.role)
          var applied = machine.status.settings ?? [:]
          for part in task.input?.parts ?? [] { applied[part.rawValue] = desired?[part.rawValue] }
          machine.status.settings = applied.isEmpty ? nil : applied
        }
      })
  }
}
