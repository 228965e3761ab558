package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let repairCluster = Operation.Verb("repair-cluster")
}

extension Workflow {
  /// The repairs that lose nothing, for the causes that a diagnosis finds. Each needs only what the steps before it have brought back.
  static let repairCluster = Workflow(
    repair: WorkflowCommand(
      .repairCluster, summary: "Restore what Easel made; repair stopped services, full disks, etcd alarms and DNS",
      role: .operator,
      action: WorkflowAction(
        key: "F", label: "Repair files, objects, services, disks and DNS", title: "Repair {1}", confirm: "Repair")),
    admit: { try $0.admitFixes() },
    steps: [
      .safeguard,
      fix(.freeDisk, "free-disk", "Free disk space", "freeing disk space", .freeDisk),
      .restoreHosts,
      WorkflowStep(
        "restart-services", "Restart services", isParallel: true, machines: { $0.machines(needing: .restartServices) },
        [.restartServices]),
      fix(
        .defragment, "defragment-etcd", "Compact and defragment etcd, one member after another", "defragmenting etcd",
        .defragmentEtcd, isParallel: false),
      fix(.defragment, "disarm-etcd", "Clear the alarm", "clearing the alarm", .disarmEtcd),
      discardData,
      .rejoinEtcd,
      fix(.routes, "apply-routes", "Apply the routes", "applying the routes", .connect),
      .restoreObjects,
      .publishAgain,
      .markNodes,
      chooseNameServers,
      repairDNS,
      .waitReady,
      .confirmRestored,
      .checkWorkloads,
      .confirmSpread,
    ])

  private static func fix(
    _ fix: Operation.Repair.Fix, _ name: String, _ title: String, _ doing: String,
    _ task: TaskDefinition<NoInput, NoResult>,
    isParallel: Bool = true
  ) -> WorkflowStep {
    WorkflowStep(
      name, title, isParallel: isParallel, machines: { $0.machines(needing: fix) },
      [.task(name, doing, skip: .item("the problem may remain on this host")) { $0.request(task, on: $1) }])
  }

  private static let discardData = WorkflowStep(
    "discard-data", "Mark the damaged members", machines: { $0.machines(needing: .rejoinEtcd) },
    [
      Stage(
        name: "discard-data", title: "marking the member as damaged",
        isDone: { state, item in
          state[item]?.status.hasStaleEtcd == true || state.succeeded(item: item.name, stage: "rejoin-etcd")
        },
        act: { state, item in
          if let uid = item.machine { state.updateMachine(uid) { $0.status.hasStaleEtcd = true } }
          return .done
        })
    ])

  /// CoreDNS crashes without a name server. A kubelet gets a fallback only when it starts, and never if f52f45e has set it up.
  private static let chooseNameServers = WorkflowStep(
    "choose-name-servers", "Give the kubelets their name servers", isParallel: true,
    machines: { state in
      guard state.repair?[.restartDNS].isEmpty == false, !state.isAutomatic else { return [] }
      return state.joinedMachines.filter { state.takesPart($0, in: "configure-kubelet") }
    },
    [
      .task("configure-kubelet", "configuring the kubelet", skip: .item("CoreDNS may still fail on this host")) {
        $0.request(.configureKubelet, SettingsInput(parts: [.dns], isFirst: false), on: $1)
      }
    ])

  private static let repairDNS = WorkflowStep(
    "restart-dns", "Restart CoreDNS", items: { $0.repair?[.restartDNS].map { Item(name: $0) } ?? [] },
    expected: { $0.repair?[.restartDNS].isEmpty == false },
    [
      Stage(
        name: "restart-dns", title: "restarting CoreDNS", skip: .stage("pods still cannot resolve names"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "restart-dns") },
        act: { state, _ in
          state.speaker().map { state.request(.repairDNS, on: $0) }
            ?? .blocked(Block("NoControlPlane", "no control-plane machine is available"))
        })
    ])
}

extension DecisionState {
  func machines(needing fix: Operation.Repair.Fix) -> [Machine] {
    let names = repair?[fix] ?? []
    return names.isEmpty ? [] : orderedMachines.filter { names.contains($0.name) }
  }
}

extension Operation {
  /// Whether it is a repair that restores changes although data depends on them.
  package var isForcedRepair: Bool { spec.verb == .repairCluster && spec.repair?.mismatches != nil }
}
