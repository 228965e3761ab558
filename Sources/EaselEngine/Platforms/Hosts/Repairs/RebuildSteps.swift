internal import EaselModel
internal import EaselPlans

/// The steps of repairs after which etcd starts over on one control plane, the seed, and the others join it again.
extension [WorkflowStep] {
  static let rebuild: [WorkflowStep] = [
    .fetchContent,
    .changeAddresses,
    .restoreHosts,
    .stageSnapshot,
    .fetchVolumes,
    .stopControlPlanes,
    .retireLost,
    .placeVolumes,
    .chooseHosts.renamed("choose-first-hosts") { $0.needsNewSeed },
    .initializeSeed,
    .rebuildEtcd,
    .rejoinEtcd,
    .restartWorkers,
    .reconcileObjects,
    .chooseHosts,
    .preflight,
    .probeNetwork,
    .prepareHosts,
    .joinControlPlanes,
    .joinWorkers,
    .removeMachines,
    .connectMembers,
    .describeNodes,
    .bindVolumes,
    .restoreCordons,
    .waitReady, .configureControlPlanes,
    .publishDefinition,
    .packAgent,
    .provideNeeds,
    .importImages,
    .installAgent,
    .waitForPodNetwork,
    .checkWorkloads,
  ]
}

extension WorkflowStep {
  /// A step with one task for each of some machines.
  ///
  /// - Parameter machines: those that still need it, or have needed it in this operation.
  init(
    _ name: String, _ title: String, isParallel: Bool = false,
    machines: @escaping @Sendable (DecisionState) -> [Machine],
    _ stages: [Stage]
  ) {
    self.init(
      name, title, items: { machines($0).map(Item.machine) },
      lane: { state, _ in isParallel ? .parallel(state) : .serial },
      expected: { !machines($0).isEmpty }, stages)
  }

  fileprivate static let changeAddresses = WorkflowStep(
    "change-addresses", "Configure the new addresses", isParallel: true,
    machines: { state in state.orderedMachines.filter { state.hasMoved($0) && !state.isRetired($0) } },
    [
      Stage(
        name: "change-address", title: "configuring the new address",
        isDone: { state, item in state[item].map { !state.hasMoved($0) } ?? true },
        gate: { state, item in state.hostGate(item) },
        act: { state, item in
          state.rebindMovedMachines()
          return state[item]?.status.hasStaleAddress == true ? state.onOwnHost(.changeAddress, item) : .done
        })
    ])

  fileprivate static let stageSnapshot = WorkflowStep(
    "stage-snapshot", "Unpack the backup", machines: { $0.backup == nil ? [] : Array($0.survivors.prefix(1)) },
    [.stageSnapshot])

  fileprivate static let stopControlPlanes = WorkflowStep(
    "stop-control-planes", "Stop the control planes", isParallel: true, machines: \.survivors,
    [
      .task("stop-control-plane", "stopping the control plane") { state, machine in
        state.request(.stopControlPlane, state.etcdInput(machine), on: machine)
      }
    ])

  /// Their members and nodes are in data that is replaced; `reconcileObjects` deletes what comes back with it.
  fileprivate static let retireLost = WorkflowStep(
    "retire-lost", "Release the lost control planes", isParallel: true,
    machines: { state in state.orderedMachines.filter(state.isRetired) },
    [
      Stage(
        name: "retire", title: "marking it as lost",
        isDone: { state, item in state[item].map { $0.status.leftEtcd && $0.status.nodeDeleted } ?? true },
        act: { state, item in
          // The reset could delete the only database that is left.
          if state.backup == nil, state.seed == nil { return state.noData }
          if let uid = item.machine {
            state.updateMachine(uid) {
              ($0.status.phase, $0.status.leftEtcd, $0.status.nodeDeleted) = (.deleting, true, true)
            }
          }
          return .done
        }), .reset, .release,
    ])

  fileprivate static let initializeSeed = WorkflowStep(
    "initialize-from-snapshot", "Restore the backup on a new host",
    machines: {
      $0.needsNewSeed
        ? Array($0.orderedMachines.filter { $0.isControlPlane && $0.status.phase != .deleting }.prefix(1)) : []
    },
    [
      .installPackages, .preflightSeed, .assumeLink, .prepare, .stageSnapshot,
      .task("initialize", "restoring the control plane") { state, machine in
        state.request(.initializeFromSnapshot, state.etcdInput(machine), on: machine)
      },
    ])

  fileprivate static let rebuildEtcd = WorkflowStep(
    "rebuild-etcd", "Start a new etcd", machines: { state in (state.seed ?? state.survivors.first).map { [$0] } ?? [] },
    [
      .task("rebuild-etcd", "starting a new etcd") { state, machine in
        guard state.seed != nil else { return state.noData }
        for other in state.survivors where other.uid != machine.uid {
          state.updateMachine(other.uid) { $0.status.hasStaleEtcd = true }
        }
        return state.request(.rebuildEtcd, state.etcdInput(machine), on: machine)
      }
    ])

  static let rejoinEtcd = WorkflowStep(
    "rejoin-etcd", "Join the other members again, one by one",
    items: { state in state.standingControlPlanes.filter { $0.status.hasStaleEtcd == true }.map(Item.machine) },
    expected: { $0.survivors.count > 1 || $0.standingControlPlanes.contains { $0.status.hasStaleEtcd == true } },
    [
      Stage(
        name: "rejoin-etcd", title: "joining etcd again",
        isDone: { state, item in state[item]?.status.hasStaleEtcd != true },
        gate: { state, item in state.hostGate(item, needsOperator: true) },
        act: { state, item in
          guard let machine = state[item], let peer = state.speaker(except: machine.uid) else {
            return .blocked(Block("NoControlPlane", "no control-plane machine is available", needsOperator: true))
          }
          let stale = state.standingControlPlanes.filter { $0.status.hasStaleEtcd == true }.map(\.spec.nodeName)
          return state.request(
            .rejoinEtcd, RejoinInput(etcd: state.etcdInput(machine), peerAddress: peer.address, staleMembers: stale),
            on: machine)
        })
    ])

  /// A kubelet registers its node only at its start, and may be connected to a control plane that is gone.
  fileprivate static let restartWorkers = WorkflowStep(
    "restart-workers", "Restart the kubelets of the workers", isParallel: true,
    machines: { state in
      guard state.repair?.rebuildsEtcd == true else { return [] }
      return state.earlierMembers.filter {
        !$0.isControlPlane && !state.hasExpiredCertificate($0) && state.takesPart($0, in: "restart-services")
      }
    }, [.restartServices])

  fileprivate static let reconcileObjects = WorkflowStep(
    "reconcile-objects", "Update the nodes", items: { $0.reconcilesObjects ? Item.cluster($0) : [] },
    expected: \.reconcilesObjects,
    [
      Stage(
        name: "reconcile-objects", title: "updating the nodes",
        isDone: { state, item in state.succeeded(item: item.name, stage: "reconcile-objects") },
        act: { state, _ in
          guard let speaker = state.speaker() else {
            return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
          }
          let joined = state.joinedMachines.map(\.spec.nodeName)
          let retired = (state.repair?.retiredNodes ?? []).filter { !joined.contains($0) }
          return state.request(
            .reconcileObjects,
            ReconcileInput(joinedNodes: joined, retiredNodes: retired, isFromBackup: state.backup != nil), on: speaker)
        })
    ])
}

extension DecisionState {
  fileprivate var noData: Act {
    let message =
      "no control plane has an intact database; restore a backup: easel restore cluster \(cluster?.name ?? "")"
    return .blocked(Block("NoData", message, needsOperator: true))
  }
}

extension Stage {
  /// A stage that is done when its task on the machine's own host has succeeded.
  static func task(
    _ name: String, _ title: String, skip: Skip = .no, act: @escaping @Sendable (DecisionState, Machine) -> Act
  ) -> Stage {
    Stage(
      name: name, title: title, skip: skip, isDone: { state, item in state.succeeded(item: item.name, stage: name) },
      gate: { state, item in state.hostGate(item, needsOperator: true) },
      act: { state, item in state[item].map { act(state, $0) } ?? .done })
  }

  static let restartServices = task(
    "restart-services", "restarting its services", skip: .item("its services stay as they are")
  ) {
    $0.request(.restartServices, on: $1)
  }

  /// The backup brings the files of the API server's volumes, so these are checked only when it is unpacked.
  fileprivate static let preflightSeed = Stage(
    name: preflight.name, title: preflight.title, isDone: preflight.isDone, gate: preflight.gate,
    act: { state, item in
      guard var placement = state[item].flatMap({ state.placement(on: $0) }) else { return .done }
      placement.context?.settings?.values.apiServer.extraVolumes = []
      return .task(TaskRequest(.preflight, on: placement))
    })

  fileprivate static let stageSnapshot = task("stage-snapshot", "unpacking the backup") { state, machine in
    state.request(
      .stageSnapshot, SnapshotInput(backup: state.backup ?? "", etcd: state.etcdInput(machine)), on: machine)
  }
}
