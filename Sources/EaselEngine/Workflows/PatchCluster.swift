package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let patchCluster = Operation.Verb("patch-cluster")
}

extension Workflow {
  /// Without a patch command, it only reboots the hosts that require it.
  static let patchCluster = Workflow(
    WorkflowCommand(
      .patchCluster, summary: "Drain each node, run the cluster's patch command, and reboot where that is required",
      role: .operator,
      action: WorkflowAction(label: "Patch the operating system", title: "Patch {1}", confirm: "Patch")),
    phase: { _ in .upgrading }, steps: [.checkCluster, patchMachines, .restoreCordons, .waitReady, .checkWorkloads])

  private static let patchMachines = WorkflowStep(
    "patch-machines", "Patch, and reboot if required",
    machines: { state in
      let recorded = state.recorded("patch-machines")
      return state.joinedMachines.filter {
        state.patchCommand != nil || recorded.contains($0.name)
          || state.host(of: $0)?.status.inventory?.rebootRequired == true
      }
    },
    [
      Stage.cordonBefore.unlessComplete, Stage.drainBefore.unlessComplete, patch, Stage.reboot.unlessComplete,
      Stage.nodeBack.unlessComplete, .uncordon,
    ]
  ).disruptive(minutes: 20)

  private static let patch = Stage.task(
    "patch", "running the patch command", skip: .stage("the host is rebooted without its updates")
  ) {
    $0.request(.patchHost, PatchInput(command: $0.patchCommand ?? "true"), on: $1)
  }
}

extension DecisionState {
  fileprivate var patchCommand: String? { cluster?.spec.maintenance.patchCommand }
}

extension Stage {
  /// The same stage, left out for a host that is patched and needs no reboot.
  fileprivate var unlessComplete: Stage {
    Stage(
      name: name, title: title, skip: skip, sticky: sticky,
      isDone: {
        $0.attempts(item: $1.name, stage: "patch").last.flatMap(TaskDefinition.patchHost.result)?.rebootRequired
          == false || isDone($0, $1)
      },
      gate: gate, act: act)
  }
}

extension IntentRules {
  func requireSomethingToPatch(in cluster: Cluster) throws {
    guard WorkflowIndex.has(.patchCluster, for: cluster), cluster.spec.maintenance.patchCommand == nil,
      !site.hosts.contains(where: { $0.status.cluster == cluster.name && $0.status.inventory?.rebootRequired == true })
    else { return }
    throw EaselError(
      .refused, .nothingToPatch, "cluster \(cluster.name) has no patch command, and no host requires a reboot",
      advice: cluster.spec.has(.images)
        ? "boxes are patched by a new image: \(easel: "upgrade cluster \(cluster.name) --image IMAGE")"
        : "set one such as 'apt-get update && apt-get -y --with-new-pkgs -o Dpkg::Options::=--force-confold -o DPkg::Lock::Timeout=600 upgrade': \(easel: "set cluster \(cluster.name) --patch-command COMMAND")"
    )
  }
}
