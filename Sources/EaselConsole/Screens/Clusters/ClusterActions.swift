internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions on a cluster, shared by the list, the detail page and the command line.
enum ClusterActions {
  static let diagnose = Binding(
    "cluster.diagnose", [.character("i")], tr("Diagnose it: causes, evidence and remedies"), hint: tr("diagnose"),
    group: tr("Cluster"))

  static let workloads = Binding(
    "cluster.workloads", [.character("W")], tr("Its pods, warning events and claims"), hint: tr("workloads"),
    group: tr("Cluster"))

  static let changes = [
    Binding(
      "cluster.scale", [.character("+")], tr("Scale the cluster"), hint: tr("scale"), group: tr("Cluster"),
      changes: true),
    Binding(
      "cluster.upgrade", [.character("u")], tr("Upgrade Kubernetes"), hint: tr("upgrade"), group: tr("Cluster"),
      changes: true),
    Binding(
      "cluster.change-profile", [], tr("Upgrade its profile, or change its add-on profiles"),
      group: tr("Cluster"), changes: true),
    Binding(
      "cluster.settings", [.character(",")], tr("Change its pools, registries, proxy and other settings"),
      group: tr("Cluster"), changes: true),
    Binding(
      "cluster.delete", [.character("D")], tr("Delete the cluster"), hint: tr("delete"), group: tr("Cluster"),
      changes: true),
  ]

  /// Whether an action has an effect on a cluster in its current state.
  static func offers(_ action: ActionID, _ cluster: Cluster?, isHeld: Bool) -> Bool {
    if action == "cluster.create" || action == "cluster.apply" { return true }
    guard let cluster, !needsManagement(action, cluster) else { return false }
    if isHeld, worksWhileHeld(action, cluster) { return true }
    switch action {
    case "cluster.objects", "cluster.kubeconfig": return cluster.spec.has(.clusterAPI)
    case "cluster.pause": return cluster.spec.has(.clusterAPI) && cluster.status.operation == nil
    case "cluster.scale", "cluster.upgrade", "cluster.change-profile", "cluster.edit", "cluster.settings",
      "cluster.delete":
      return cluster.status.operation == nil
    default:
      return cluster.status.operation == nil || WorkflowActions.verb(of: action).map(WorkflowActions.supersedes) ?? true
    }
  }

  /// Whether an action would change a cluster that Easel only watches.
  private static func needsManagement(_ action: ActionID, _ cluster: Cluster) -> Bool {
    guard cluster.isWatched else { return false }
    if let verb = WorkflowActions.verb(of: action) { return !WorkflowIndex.has(verb, for: cluster) }
    return action == "cluster.edit" || changes.contains { $0.action == action }
  }

  /// Whether the cluster's operation waits between nodes, which can last for weeks.
  static func isHeld(_ cluster: Cluster, _ site: SiteView) -> Bool {
    cluster.status.operation.flatMap(site.operation)?.heldAt != nil
  }

  /// The settings include the windows.
  private static func worksWhileHeld(_ action: ActionID, _ cluster: Cluster) -> Bool {
    action == "cluster.settings" || cluster.spec.has(.hosts) && WorkflowActions.verb(of: action)?.canInterrupt == true
  }

  /// That the cluster is only watched, or the operation that an action has to wait for.
  static func obstacle(to action: ActionID, _ cluster: Cluster?, isHeld: Bool) -> String? {
    if let cluster, needsManagement(action, cluster) { return WorkflowActions.limit(of: cluster) }
    guard var idle = cluster, let operation = idle.status.operation.take(), !offers(action, cluster, isHeld: isHeld),
      offers(action, idle, isHeld: false)
    else { return nil }
    return tr("\(operation) is running")
  }

  static func requests(_ action: ActionID, cluster: Cluster?, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site else { return [] }
    if action == "cluster.create" { return [.open(CreateWizardScreen(surroundings))] }
    if action == "cluster.apply" { return [.open(ApplyScreen())] }
    guard var cluster else { return [.say(tr("no cluster is selected"), isProblem: false)] }
    if needsManagement(action, cluster) {
      return [.say(tr("Easel only watches \(cluster.name): choose Manage it in the actions (a)"), isProblem: true)]
    }
    if isHeld(cluster, site), worksWhileHeld(action, cluster) { cluster.status.operation = nil }
    switch action {
    case "cluster.scale": return whenIdle(cluster, site) { [.open(ScaleScreen(cluster))] }
    case "cluster.upgrade" where cluster.spec.has(.images):
      return whenIdle(cluster, site) { [.open(UpgradeImageScreen(cluster, surroundings))] }
    case "cluster.upgrade": return whenIdle(cluster, site) { [.open(UpgradeScreen(cluster, surroundings))] }
    case "cluster.change-profile":
      return whenIdle(cluster, site) {
        guard let screen = UpgradeProfileScreen(cluster, site) else {
          let name = cluster.spec.profile.name
          return [
            .say(tr("there is no other version of \(name) here: add one on the Profiles tab"), isProblem: false)
          ]
        }
        return [.open(screen)]
      }
    case "cluster.workloads": return [.open(ClusterDetailScreen(cluster.name, tab: "workloads"))]
    case "cluster.settings": return whenIdle(cluster, site) { [.open(ClusterSectionsScreen(cluster))] }
    case "cluster.edit": return whenIdle(cluster, site) { [.open(EditScreen(cluster.name))] }
    case "cluster.compare":
      if SpecHistory.versions(of: cluster, site: site).count < 2 {
        return [.say(tr("\(cluster.name) has only had one definition"), isProblem: false)]
      }
      return [.open(CompareScreen(cluster, site: site))]
    case "cluster.diagnose": return [.open(DiagnosisScreen(.cluster(cluster.name)))]
    case "cluster.export":
      return [
        RequestScreen.exportBackup(of: cluster, site).map { .open($0) }
          ?? .say(tr("\(cluster.name) has no backup yet"), isProblem: false)
      ]
    case "cluster.objects":
      guard cluster.spec.has(.clusterAPI) else {
        return [.say(tr("only clusters in controller mode have Cluster API objects"), isProblem: false)]
      }
      return [.open(ObjectTreeScreen(cluster.name))]
    case "cluster.kubeconfig":
      guard cluster.spec.has(.clusterAPI) else {
        return [.say(tr("only clusters in controller mode take a kubeconfig"), isProblem: false)]
      }
      return [.open(RequestScreen.importKubeconfig(for: cluster.name))]
    case "cluster.personal-kubeconfig": return [.open(RequestScreen.personalKubeconfig(for: cluster.name))]
    case "cluster.pause": return whenIdle(cluster, site) { pause(cluster) }
    case "cluster.delete": return whenIdle(cluster, site) { [.open(DeleteScreen.page(cluster))] }
    case "cluster.operation":
      guard let name = cluster.status.operation ?? site.operations(on: cluster.uid).first?.name else {
        return [.say(tr("\(cluster.name) has no operations yet"), isProblem: false)]
      }
      return [.open(OperationDetailScreen(name))]
    default:
      guard let verb = WorkflowActions.verb(of: action) else {
        return Shortcut.named(action)?.requests(for: Subject(kind: .cluster, name: cluster.name), surroundings) ?? []
      }
      if WorkflowActions.supersedes(verb) { return WorkflowActions.open(verb, on: cluster, site) }
      return whenIdle(cluster, site) { WorkflowActions.open(verb, on: cluster, site) }
    }
  }

  private static func pause(_ cluster: Cluster) -> [Request] {
    guard cluster.spec.has(.clusterAPI) else {
      return [.say(tr("only clusters in controller mode can be paused"), isProblem: false)]
    }
    var spec = cluster.spec
    spec.infrastructure?.paused = cluster.isPaused ? nil : true
    let intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    let (title, confirm) =
      cluster.isPaused ? (tr("Resume \(cluster.name)"), tr("Resume")) : (tr("Pause \(cluster.name)"), tr("Pause"))
    let meaning =
      cluster.isPaused
      ? tr("Cluster API will create, replace and delete machines again.")
      : tr("The cluster keeps running, but no machine is created, replaced or deleted until you resume it.")
    return [.open(PlanScreen(intent, title: title, confirm: confirm, tab: .clusters, preface: [[Span(meaning)], []]))]
  }

  /// A cluster has at most one operation at a time.
  private static func whenIdle(_ cluster: Cluster, _ site: SiteView, _ requests: () -> [Request]) -> [Request] {
    guard let operation = cluster.status.operation else { return requests() }
    let hasStopped = site.operation(operation)?.status.phase == .stopped
    return [
      .say(
        hasStopped
          ? tr("\(operation) has stopped: open it with o, then retry with r or abort with A")
          : tr("\(operation) is changing \(cluster.name): wait for it, or open it with o and abort it with A"),
        isProblem: true)
    ]
  }
}
