internal import EaselModel
internal import EaselPlans

/// The steps with which Easel begins to manage a watched cluster, and lets go of an adopted one.
extension WorkflowStep {
  private static let noControlPlane = Act.blocked(
    Block("NoControlPlane", "no control-plane machine is available", needsOperator: true))

  private static func allMachines(_ state: DecisionState) -> [Item] { state.orderedMachines.map { Item.machine($0) } }

  private static func stage(
    _ name: String, _ title: String, skip: Stage.Skip = .no, act: @escaping @Sendable (DecisionState, Item) -> Act
  ) -> Stage {
    Stage(
      name: name, title: title, skip: skip, isDone: { state, item in state.succeeded(item: item.name, stage: name) },
      gate: { state, item in state.hostGate(item, needsOperator: true) }, act: act)
  }

  static let backupBeforeManaging = WorkflowStep(
    "backup-etcd", "Back up etcd", items: { Item.cluster($0) },
    [
      Stage(
        name: "backup", title: "saving etcd and the keys", skip: .stage("there is no new snapshot to restore"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "backup") },
        gate: { state, _ in BackupSchedule.waitForPrevious(in: state) },
        act: { state, item in state.takeBackup(for: item) })
    ])

  static let recordSettings = WorkflowStep(
    "record-settings", "Write the settings into kubeadm's ConfigMap", items: { Item.cluster($0) },
    [
      stage("record-settings", "recording the settings") { state, _ in
        state.speaker().map { state.request(.recordSettings, on: $0) } ?? noControlPlane
      }
    ])

  static let manageHosts = WorkflowStep(
    "manage-hosts", "Install the programs, and keep each host's settings", items: allMachines,
    lane: { state, _ in .parallel(state) },
    [stage("manage-host", "keeping the host's settings") { state, item in state.onOwnHost(.manageHost, item) }])

  /// An abort before this leaves the cluster watched.
  static let endWatching = WorkflowStep(
    "end-watching", "Allow changes", items: { Item.cluster($0) },
    [
      Stage(
        name: "end-watching", title: "allowing changes", isDone: { state, _ in state.cluster?.isWatched == false },
        act: { state, _ in
          state.updateCluster { $0.status.watch = nil }
          return .done
        })
    ])

  static func readMemberFiles(when isNeeded: @escaping @Sendable (DecisionState) -> Bool) -> WorkflowStep {
    let name = "read-member-files"
    let read = stage(name, "reading its files", skip: .item("new hosts get the files that the site has read before")) {
      state, item in
      guard let machine = state[item] else { return .done }
      let roles = Machine.Role.allCases.filter { state.model(for: $0)?.uid == machine.uid }
      var input = MemberFilesInput(roles: roles.isEmpty ? [machine.spec.role] : roles)
      if state.orderedMachines.contains(where: { $0.isControlPlane && $0.status.joinedAt == nil }) {
        input.joinsControlPlane = true
      }
      return state.request(.readMemberFiles, input, on: machine)
    }
    return WorkflowStep(
      name, "Read the files that new hosts need",
      items: { state in
        let recorded = state.recorded(name)
        let models = recorded.isEmpty && isNeeded(state) ? Machine.Role.allCases.compactMap(state.model) : []
        return state.orderedMachines.filter { machine in
          recorded.contains(machine.name) || models.contains { $0.uid == machine.uid }
        }.map { Item.machine($0) }
      }, expected: isNeeded, [read])
  }

  /// An adoption can have been aborted before it came to a host.
  private static func machinesWithAgents(_ state: DecisionState) -> [Item] {
    allMachines(state).filter { state[$0].flatMap(state.host(of:))?.status.inventory != nil }
  }

  /// Before anything is removed, so that an abort at a silent host leaves the cluster as it was.
  static let reachHosts = WorkflowStep(
    "reach-hosts", "Check that the hosts respond", items: machinesWithAgents,
    lane: { state, _ in .parallel(state) },
    [
      stage("reach-host", "reaching the host", skip: .item("Easel's agent stays on the host")) { state, item in
        state.onOwnHost(.reachHost, item)
      }
    ])

  static let releaseObjects = WorkflowStep(
    "release-objects", "Delete Easel's objects in the cluster", items: { Item.cluster($0) },
    [
      stage("release-objects", "deleting Easel's objects", skip: .stage("they stay in the cluster")) { state, _ in
        guard let speaker = state.speaker(), state.isReachable(speaker) else { return noControlPlane }
        return state.request(.releaseCluster, ReleaseInput(hasAgent: state.cluster?.status.agent != nil), on: speaker)
      }
    ])

  static let releaseHosts = WorkflowStep(
    "release-hosts", "Remove Easel from the hosts",
    items: { state in
      let skipped = state.operation?.status.steps.first { $0.name == reachHosts.name }?.items.filter {
        $0.state == .skipped
      }
      return machinesWithAgents(state).filter { item in skipped?.contains { $0.name == item.name } != true }
    }, lane: { state, _ in .parallel(state) },
    [
      stage("release-host", "removing Easel's records", skip: .item("Easel's agent stays on the host")) { state, item in
        state.onOwnHost(.releaseHost, item)
      },
      Stage(
        name: "dismiss", title: "uninstalling the agent", skip: .stage("the agent stays installed on the host"),
        isDone: { state, item in
          state.succeeded(item: item.name, stage: "dismiss")
            || state[item].flatMap(state.host(of:))?.precedesCluster == true
        },
        act: { state, item in state[item]?.host.map { .task(TaskRequest(.dismiss, on: .host($0))) } ?? .done }),
    ])

  static let forgetAdopted = WorkflowStep(
    "forget-cluster", "Remove the cluster and its secrets from the site", items: { Item.cluster($0) },
    [
      Stage(
        name: "forget", title: "removing the cluster", isDone: { state, _ in state.clusterDeleted },
        act: { state, _ in
          state.letGo(keeping: \.precedesCluster, "keeps running without Easel")
          return .done
        })
    ])
}

extension Host {
  var precedesCluster: Bool { metadata.annotations[Host.precedesClusterKey] != nil }
}

extension DecisionState {
  /// The member whose files a new host gets. A cluster without workers takes a control plane's for them.
  fileprivate func model(for role: Machine.Role) -> Machine? {
    let usable = joinedMachines.filter {
      $0.status.phase != .deleting && !isBeingReplaced($0) && platform.standing(of: $0, in: self).trouble == nil
    }
    let serving = usable.first { $0.isControlPlane && probe(of: $0)?.apiReady != false }
    guard role == .worker else { return serving }
    let hasStoredFiles = cluster?.status.secrets[SecretName.memberFiles(.worker)] != nil
    return usable.first { !$0.isControlPlane } ?? (hasStoredFiles ? nil : serving)
  }
}
