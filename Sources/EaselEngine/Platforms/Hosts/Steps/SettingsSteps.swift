internal import EaselModel
internal import EaselPlans

/// The steps that give changed settings to the members. Machines that join get theirs when they are prepared.
extension WorkflowStep {
  static let configureControlPlanes = WorkflowStep(
    "configure-control-planes", "Apply settings to control planes, one by one",
    items: { $0.settingsItems("configure-control-planes", where: \.isControlPlane) },
    expected: { !$0.settingsItems("configure-control-planes", where: \.isControlPlane).isEmpty }, Stage.settings()
  ).disruptive(minutes: 5)

  static let configureWorkers = WorkflowStep(
    "configure-workers", "Apply settings to workers in waves",
    items: { $0.settingsItems("configure-workers") { !$0.isControlPlane } },
    lane: { state, item in
      let pool = state[item].flatMap { state.pool(of: $0) }
      return Lane(name: pool?.name ?? "", limit: max(1, pool?.rollout.maxUnavailable ?? 1))
    }, expected: { !$0.settingsItems("configure-workers") { !$0.isControlPlane }.isEmpty }, Stage.settings()
  ).disruptive(minutes: 5)

  /// Only once every API server can read what the first one writes: a control plane that was skipped holds it back.
  static let encryptSecrets = WorkflowStep(
    "encrypt-secrets", "Encrypt Secrets, one control plane after another",
    items: { state in
      let allCanRead = state.standingControlPlanes.allSatisfy {
        !state.missingParts(of: $0).contains { $0 == .encryptionKey || $0 == .apiServer }
      }
      return allCanRead
        ? state.settingsItems("encrypt-secrets") { state.missingParts(of: $0).contains(.encryption) } : []
    },
    expected: { state in state.joinedMachines.contains { state.missingParts(of: $0).contains(.encryption) } },
    [Stage.applying([.encryption], by: .encryptSecrets, title: "encrypting Secrets")]
  ).disruptive(minutes: 5)

  static let restartDNS = restartingDNS("restart-dns", after: TaskVerb.configureKubelet.rawValue)

  /// In an abort, after the spec has returned to the former settings: the members that were given others follow it.
  static let restoreSettings = WorkflowStep(
    "restore-settings", "Restore the former settings",
    items: { state in state.settingsItems("restore-settings", where: state.wasGivenOtherSettings) },
    expected: { state in state.joinedMachines.contains { !state.settingsTasks(of: $0).isEmpty } },
    Stage.settings(prefix: restoring))

  static let restoreDNS = restartingDNS("restore-dns", after: restoring + TaskVerb.configureKubelet.rawValue)

  /// An abort's stages have names of their own: the attempts of the operation, which may have failed, are not theirs.
  private static let restoring = "undo-"

  private static func restartingDNS(_ name: String, after kubeletStage: String) -> WorkflowStep {
    let isDue: @Sendable (DecisionState) -> Bool = { state in
      state.joinedMachines.contains { machine in
        state.attempts(item: machine.name, stage: kubeletStage).contains {
          $0.status.state == .succeeded && ($0.input as? SettingsInput)?.parts.contains(.dns) == true
        }
      }
    }
    return WorkflowStep(
      name, "Restart CoreDNS", items: { isDue($0) ? Item.cluster($0) : [] },
      expected: { state in isDue(state) || state.joinedMachines.contains { state.missingParts(of: $0).contains(.dns) }
      },
      [
        Stage(
          name: name, title: "restarting CoreDNS",
          skip: .stage("CoreDNS keeps its name servers until its pods are replaced"),
          isDone: { state, item in state.succeeded(item: item.name, stage: name) },
          act: { state, _ in state.speaker().map { state.request(.restartDNS, on: $0) } ?? .done })
      ])
  }
}

extension Stage {
  /// In this order: kube-vip needs its image and its name in the certificate. The certificate's task also stores the API server's
  /// flags in the cluster, so it follows the task that tries them.
  fileprivate static let settingsTasks:
    [(task: TaskDefinition<SettingsInput, SettingsResult>, parts: [NodeSettings.Part], title: String)] = [
      (.writeFiles, [.files], "writing the files"),
      (.configureContainerd, [.containerd, .logins], "configuring containerd"),
      (.importExtraImages, [.images], "importing images"),
      (.configureKubelet, [.kubelet, .dns], "configuring the kubelet"),
      (.distributeEncryptionKey, [.encryptionKey], "writing the key for Secrets"),
      (.configureAPIServer, [.apiServer], "configuring the API server"),
      (.configureControllerManager, [.controllerManager], "configuring the controller manager"),
      (.configureScheduler, [.scheduler], "configuring the scheduler"), (.configureEtcd, [.etcd], "configuring etcd"),
      (.configureKubeProxy, [.kubeProxy], "configuring kube-proxy"),
      (.issueCertificate, [.certificate], "issuing the API server's certificate"),
      (.configureVirtualIP, [.virtualIP], "configuring the virtual IP"),
      (.configureScheduling, [.scheduling], "updating the taint"),
      (.restrictPermissions, [.permissions], "restricting permissions"),
    ]

  fileprivate static func settings(prefix: String = "") -> [Stage] {
    settingsTasks.map { applying($1, by: $0, title: $2, prefix: prefix) }
  }

  fileprivate static func applying(
    _ parts: [NodeSettings.Part], by task: TaskDefinition<SettingsInput, SettingsResult>, title: String,
    prefix: String = ""
  ) -> Stage {
    Stage(
      name: prefix + task.verb.rawValue, title: title,
      skip: .item("the machine's settings stay as they are until the definition is applied again"),
      isDone: { state, item in state[item].map { !state.missingParts(of: $0).contains(where: parts.contains) } ?? true
      },
      gate: { state, item in state.hostGate(item, needsOperator: true) },
      act: { state, item in state[item].map { state.apply(parts, to: $0, by: task) } ?? .done })
  }
}

extension DecisionState {
  var nodeSettings: NodeSettings { cluster.map { NodeSettings($0.spec) } ?? NodeSettings() }

  func missingParts(of machine: Machine) -> [NodeSettings.Part] { machine.missingParts(of: nodeSettings) }

  /// The names under which the store keeps the cluster's registry logins.
  var loginSecrets: [String] { cluster.map { $0.spec.settings.loginSecrets.map(ObjectReference($0).secret) } ?? [] }

  /// Whether the running operation changes nothing but settings.
  var changesOnlySettings: Bool {
    guard var spec = operation?.spec.before, let cluster else { return false }
    spec.takeNodeSettings(of: cluster.spec)
    return spec == cluster.spec
  }

  fileprivate func settingsItems(_ step: String, where isIncluded: (Machine) -> Bool) -> [Item] {
    let known = recorded(step)
    return joinedMachines.filter {
      $0.status.phase != .deleting && (known.contains($0.name) || !missingParts(of: $0).isEmpty && isIncluded($0))
    }.map { Item.machine($0) }
  }

  fileprivate func settingsTasks(of machine: Machine) -> [DurableTask] {
    Stage.settingsTasks.flatMap { attempts(item: machine.name, stage: $0.task.verb.rawValue) }
  }

  fileprivate func wasGivenOtherSettings(_ machine: Machine) -> Bool {
    settingsTasks(of: machine).contains { $0.spec.context?.settings ?? NodeSettings() != nodeSettings }
  }

  fileprivate func apply(
    _ candidates: [NodeSettings.Part], to machine: Machine, by task: TaskDefinition<SettingsInput, SettingsResult>
  ) -> Act {
    guard var placement = placement(on: machine) else { return .done }
    let parts = missingParts(of: machine).filter(candidates.contains)
    // Recorded first: whatever becomes of the task, the host may no longer have the former settings.
    let unknown = Dictionary(uniqueKeysWithValues: parts.map { ($0.rawValue, "unknown") })
    if unknown.contains(where: { machine.status.settings?[$0.key] != $0.value }) {
      updateMachine(machine.uid) { $0.status.settings = ($0.status.settings ?? [:]).merging(unknown) { $1 } }
    }
    // An upgrade in the same change comes later.
    if let version = machine.status.componentVersion { placement.context?.version = version }
    let isFirst = standingControlPlanes.allSatisfy { missingParts(of: $0).contains(where: parts.contains) }
    var input = SettingsInput(parts: parts, isFirst: isFirst)
    if parts == [.encryption] {
      input.isLast = standingControlPlanes.allSatisfy {
        $0.uid == machine.uid || !missingParts(of: $0).contains(.encryption)
      }
    }
    let key =
      parts == [.encryptionKey] && !isFirst
      ? nodeSettings.joinSecrets(for: .controlPlane).map(machine.spec.cluster.secret) : []
    return .task(TaskRequest(task, input, on: placement, secrets: parts.contains(.logins) ? loginSecrets : key))
  }
}
