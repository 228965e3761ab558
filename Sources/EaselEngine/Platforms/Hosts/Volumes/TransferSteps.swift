internal import EaselModel
internal import EaselPlans

/// The steps of a repair that bring volumes to the hosts that its admission has chosen. The data is fetched before anything stops.
extension WorkflowStep {
  /// After the drain, so that the copy has the last write.
  static let saveMovingVolumes = WorkflowStep(
    "save-moving-volumes", "Copy the volumes of the old machine", items: { $0.items(\.machine) },
    expected: { !$0.items(\.machine).isEmpty },
    [
      Stage(
        name: "save-volume", title: "copying the volume", skip: .item("it gets its last backup, if it has one"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "save-volume") },
        act: { state, item in
          let volume = state.cluster?.volumes.first { $0.name == state.transfer(item)?.volume }
          guard let volume, state.host(of: volume)?.status.phase == .ready,
            let request = state.saveRequest(volume, backup: nil, cleansUp: false, isMove: true)
          else {
            return .blocked(
              Block("VolumeNotSaved", "the volume is gone, or its host does not respond", needsOperator: true))
          }
          return .task(request)
        })
    ])

  static let fetchVolumes = WorkflowStep(
    "fetch-volumes", "Fetch the data of the volumes", items: { $0.items(\.backup) },
    expected: { $0.transfers.contains(where: \.bringsData) },
    [
      Stage(
        name: "upgrade-agent", title: "upgrading the agent",
        isDone: { state, item in
          let host = state.transfer(item).flatMap(state.host)
          return host.map { $0.handlesVolumes(in: state.site) || $0.appliance != nil } ?? true
        }, act: { state, item in state.onHost(of: state.transfer(item)) { TaskRequest(.upgradeHostAgent, on: $0) } }),
      Stage(
        name: "fetch-volume", title: "fetching the data", skip: .item("the volume is not restored"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "fetch-volume") },
        act: { state, item in
          guard let transfer = state.transfer(item) else { return .done }
          return state.onHost(of: transfer) { TaskRequest(.fetchVolume, TransferInput([transfer]), on: $0) }
        }),
    ])

  static let placeVolumes = onEachHost(
    "place-volumes", "Put the volumes in place", "putting the volumes in place", of: \.fetchedTransfers
  ) {
    state, volumes, placement in
    var input = TransferInput(volumes)
    let machine = state.joinedMachines.first { $0.host?.uid == placement.target.host?.uid }
    // The control planes of a restore were stopped, and a lost one was reset.
    let isRunning = machine.map { !$0.isControlPlane || state.repair?.rebuildsEtcd != true } ?? false
    input.kubelet = isRunning ? .restarted : .notRunning
    input.stamp = state.stamp
    return TaskRequest(.placeVolumes, input, on: placement)
  }

  /// Last before the old machine gives its volumes up: someone may have let their pods return there since the copy.
  static let confirmCopies = WorkflowStep(
    "confirm-copies", "Check that nothing was written since the copy",
    items: { state in state.items(\.machine).filter { state.succeeded(item: $0.name, stage: "save-volume") } },
    expected: { !$0.items(\.machine).isEmpty },
    [
      Stage(
        name: "confirm-copy", title: "looking for later writes",
        skip: .item("what was written since the copy stays on the old host, and the pods lose it"),
        isDone: { state, item in state.isCopyConfirmed(item) },
        act: { state, item in
          guard let transfer = state.transfer(item), let host = state.oldMachine(of: item).flatMap(state.host(of:))
          else { return .done }
          guard host.status.phase == .ready else {
            return .blocked(Block("HostNotReady", host.silence, needsOperator: true))
          }
          let input = ConfirmCopyInput(transfer: transfer, hostTime: state.copy(of: transfer)?.hostTime)
          return .task(TaskRequest(.confirmCopy, input, on: .host(ObjectReference(host))))
        })
    ])

  static let bindVolumes = WorkflowStep(
    "bind-volumes", "Tie the volumes to their nodes", items: { $0.arrivedTransfers.isEmpty ? [] : Item.cluster($0) },
    expected: { !$0.transfers.isEmpty },
    [
      Stage(
        name: "bind-volumes", title: "tying the volumes to their nodes",
        skip: .stage("their pods may stay Pending, or use old data on an earlier node"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "bind-volumes") },
        act: { state, _ in
          guard let speaker = state.speaker() else {
            return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
          }
          return state.request(.bindVolumes, TransferInput(state.arrivedTransfers), on: speaker)
        })
    ])

  /// A step of the abort.
  static let discardVolumes = onEachHost(
    "discard-volumes", "Delete the fetched volumes", "deleting the fetched volumes", of: \.unplacedTransfers
  ) {
    _, volumes, placement in TaskRequest(.discardVolumes, TransferInput(volumes), on: placement)
  }

  private static func onEachHost(
    _ name: String, _ title: String, _ doing: String,
    of transfers: @escaping @Sendable (DecisionState) -> [Operation.VolumeTransfer],
    _ request: @escaping @Sendable (DecisionState, [Operation.VolumeTransfer], TaskPlacement) -> TaskRequest
  ) -> WorkflowStep {
    let stage = Stage(
      name: name, title: doing, skip: .item("the fetched data stays beside the volumes"),
      isDone: { state, item in state.succeeded(item: item.name, stage: name) },
      act: { state, item in
        let volumes = transfers(state).filter { $0.host == item.name }
        return state.onHost(of: volumes.first) { request(state, volumes, $0) }
      })
    return WorkflowStep(
      name, title, items: { Set(transfers($0).map(\.host)).sorted(by: NaturalOrder.precedes).map { Item(name: $0) } },
      lane: { state, _ in .parallel(state) }, expected: { $0.transfers.contains(where: \.bringsData) }, [stage])
  }
}

extension DecisionState {
  /// A volume that was copied from its machine has that copy as its backup.
  var transfers: [Operation.VolumeTransfer] {
    (repair?.volumes ?? []).map { transfer in
      var transfer = transfer
      transfer.backup = copy(of: transfer)?.backup?.name ?? transfer.backup
      return transfer
    }
  }

  fileprivate func copy(of transfer: Operation.VolumeTransfer) -> SaveVolumeResult? {
    attempts(item: transfer.claim, stage: "save-volume").last.flatMap(TaskDefinition.saveVolume.result)
  }

  fileprivate var fetchedTransfers: [Operation.VolumeTransfer] {
    transfers.filter { succeeded(item: $0.claim, stage: "fetch-volume") }
  }

  /// Also those whose fetch was cancelled.
  fileprivate var unplacedTransfers: [Operation.VolumeTransfer] {
    transfers.filter { transfer in
      !attempts(item: transfer.claim, stage: "fetch-volume").isEmpty
        && !succeeded(item: transfer.host, stage: "place-volumes") && host(of: transfer)?.status.phase == .ready
    }
  }

  var placedTransfers: [Operation.VolumeTransfer] {
    fetchedTransfers.filter { succeeded(item: $0.host, stage: "place-volumes") }
  }

  /// Those whose data is on a member.
  fileprivate var arrivedTransfers: [Operation.VolumeTransfer] {
    let placed = Set(placedTransfers)
    return transfers.filter { transfer in
      (placed.contains(transfer) || !transfer.bringsData || transfer.replacesPresent == true)
        && joinedMachines.contains { $0.spec.nodeName == transfer.host }
    }
  }

  fileprivate func items(_ source: (Operation.VolumeTransfer) -> String?) -> [Item] {
    transfers.filter { source($0) != nil }.map { Item(name: $0.claim) }
  }

  fileprivate func oldMachine(of item: Item) -> Machine? {
    machines.values.first { $0.name == transfer(item)?.machine }
  }

  /// A confirmation from before a retry is outdated, as long as pods can still return to the old machine.
  fileprivate func isCopyConfirmed(_ item: Item) -> Bool {
    guard let machine = oldMachine(of: item), !machine.status.nodeDeleted,
      !succeeded(item: cluster?.name ?? "", stage: "bind-volumes")
    else { return true }
    return attempts(item: item.name, stage: "confirm-copy").contains {
      $0.status.state == .succeeded && $0.status.finishedAt ?? .zero >= lastRetry ?? .zero
    }
  }

  fileprivate func transfer(_ item: Item) -> Operation.VolumeTransfer? { transfers.first { $0.claim == item.name } }

  fileprivate func host(of transfer: Operation.VolumeTransfer) -> Host? {
    hosts.values.first { $0.name == transfer.host }
  }

  fileprivate func onHost(of transfer: Operation.VolumeTransfer?, _ request: (TaskPlacement) -> TaskRequest) -> Act {
    guard let transfer else { return .done }
    guard let host = host(of: transfer), host.status.phase == .ready else {
      return .blocked(Block("HostNotReady", "\(transfer.host) does not respond", needsOperator: true))
    }
    return .task(request(.host(ObjectReference(host))))
  }
}
