internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// What an action asks of the site. The site's own rules then say which role it needs, and whether it is possible now.
enum ActionEffect {
  case operation(Operation.Verb)
  /// Only the arguments that decide about the role are filled in.
  case intent(Intent)
  case request(any SiteRequest.Type)

  /// Nil for an action that only shows something, or that is the administrator's and waits for no cluster.
  static func of(_ action: ActionID, on subject: Subject?, _ site: SiteView) -> ActionEffect? {
    switch action {
    case "cluster.scale": .operation(.scalePool)
    case "cluster.upgrade": .operation(.upgradeCluster)
    case "cluster.change-profile", "profile.rollout": .operation(.changeProfile)
    // The settings include the windows, for which the operation may be waiting.
    case "cluster.settings" where subject?.operation(in: site)?.heldAt != nil: nil
    case "cluster.settings", "cluster.edit", "cluster.pause": .operation(.changeCluster)
    case "cluster.delete": .operation(.deleteCluster)
    case "cluster.restore-volume": .operation(.restoreVolume)
    case "node.cordon", "host.cordon": .operation(.cordonMachine)
    case "node.uncordon", "host.uncordon": .operation(.uncordonMachine)
    case "node.drain", "host.drain": .operation(.drainMachine)
    case "node.remove" where subject?.cluster(in: site)?.spec.has(.clusterAPI) != true: .operation(.removeMachine)
    case "node.remove", "node.replace": .operation(.replaceMachine)
    case "host.reboot": .operation(.rebootMachines)
    case "host.shutdown" where subject.flatMap({ site.host($0.name) })?.canBePoweredOn == true:
      .intent(.host(.powerOn, names: []))
    case "host.shutdown": .operation(.shutDownMachines)
    case "host.upgrade-agent": .intent(.host(.upgrade, names: []))
    case "host.maintenance": .intent(.setMaintenance(host: "", on: true))
    case "operation.retry", "operation.approve", "operation.skip", "operation.abort":
      .intent(.abort(operation: subject?.operation(in: site)?.name ?? ""))
    case "operation.engine": .request(SubmitChanges.self)
    case "account.check": .request(CheckAccount.self)
    default: WorkflowActions.verb(of: action).map(operation) ?? Shortcut.named(action)?.request.map(request)
    }
  }
}

/// Why admission would refuse an action, whatever is entered into its form.
struct ActionRefusal {
  private let blocker: Admission.Blocker
  private let cluster: Cluster

  init?(_ action: ActionID, on subject: Subject, _ site: SiteView) {
    guard case .operation(let verb)? = ActionEffect.of(action, on: subject, site),
      let cluster = subject.cluster(in: site),
      let blocker = Admission.blocker(of: verb, on: cluster, in: site.snapshot)
    else { return nil }
    self.blocker = blocker
    self.cluster = cluster
  }

  /// A few words for the palette.
  var reason: String {
    guard case .busy(let operation) = blocker else { return WorkflowActions.limit(of: cluster) }
    if operation.isWaitingAsPlanned { return tr("\(operation.name) waits") }
    return operation.status.phase == .stopped ? tr("\(operation.name) has stopped") : tr("\(operation.name) is running")
  }

  /// The answer to the action's key.
  var requests: [Request] {
    let message =
      switch blocker {
      case .unsupported: reason
      case .onlyWatched: tr("Easel only watches \(cluster.name): choose Manage it in the cluster's actions (a)")
      case .busy(let operation) where operation.status.phase == .stopped:
        tr("\(operation.name) has stopped: open it with o, then retry with r or abort with A")
      case .busy(let operation) where operation.isWaitingAsPlanned:
        tr("\(operation.name) waits, and holds \(cluster.name): let it run now with &, or abort it with A")
      case .busy(let operation):
        tr("\(operation.name) is changing \(cluster.name): wait for it, or open it with o and abort it with A")
      }
    return [.say(message, isProblem: true)]
  }
}
