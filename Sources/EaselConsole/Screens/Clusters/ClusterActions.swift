internal import EaselEngine
internal import EaselModel
internal import EaselSimulation
internal import EaselTerminal

/// The actions on a cluster.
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
  ]

  private static let delete = Binding(
    "cluster.delete", [.character("D")], tr("Delete the cluster"), hint: tr("delete"), group: tr("Cluster"),
    changes: true)

  static let restoreVolume = Binding(
    "cluster.restore-volume", [], tr("Restore a volume from its backup"), changes: true)

  private static let others = [
    Binding("cluster.windows", [], tr("Set its maintenance windows"), changes: true), restoreVolume,
    Binding(
      "cluster.export", [], tr("Export a backup for etcd's own tools"),
      changes: true),
    Binding(
      "cluster.pause", [], tr("Pause or resume Cluster API's work on its machines"), changes: true),
    Binding(
      "cluster.kubeconfig", [], tr("Import a new kubeconfig for the site"),
      changes: true),
    Binding(
      "cluster.personal-kubeconfig", [.character("H")], tr("Save a personal kubeconfig")),
    Binding("cluster.objects", [.character("O")], tr("Its Cluster API objects")),
    Binding(
      "cluster.operation", [.character("o")], tr("Its latest operation"), hint: tr("operation")),
    Binding(
      "cluster.edit", [.character("e")], tr("Edit its definition in $EDITOR"), changes: true),
    Binding("cluster.compare", [.character("=")], tr("Compare with the previous definition")),
  ]

  /// With those that control its current operation. A narrow terminal has hints only for the first ones.
  static let bindings = Array(
    [
      OperationActions.bindings.filter { $0.changes && $0.action != "operation.skip" }, [diagnose], changes,
      Shortcut.bindings(of: .cluster).filter { !$0.keys.isEmpty }, [workloads, delete], others,
      WorkflowActions.all.map(\.binding), Shortcut.bindings(of: .cluster).filter(\.keys.isEmpty),
      ObjectActions.shortcuts("site.backup-every", "site.verify-backups"),
    ].joined())

  /// Whether an action has a meaning for this kind of cluster.
  static func applies(_ action: ActionID, to cluster: Cluster) -> Bool {
    switch action {
    case "cluster.objects", "cluster.kubeconfig", "cluster.pause": cluster.spec.has(.clusterAPI)
    case "cluster.manage", "cluster.rediscover": cluster.isWatched
    case "cluster.restore-volume": !cluster.volumes.isEmpty
    default: true
    }
  }

  static func requests(_ action: ActionID, cluster: Cluster?, _ surroundings: Surroundings) -> [Request] {
    guard let site = surroundings.site else { return [] }
    if action == "cluster.create" { return [.open(CreateWizardScreen(surroundings))] }
    if action == "cluster.apply" { return [.open(ApplyScreen())] }
    guard let cluster else { return [.say(tr("no cluster is selected"), isProblem: false)] }
    let subject = Subject(kind: .cluster, name: cluster.name)
    if let refusal = ActionRefusal(action, on: subject, site) { return refusal.requests }
    switch action {
    case "cluster.scale": return [.open(ScaleScreen(cluster))]
    case "cluster.upgrade" where cluster.spec.has(.images):
      return [.open(UpgradeImageScreen(cluster, surroundings))]
    case "cluster.upgrade": return [.open(UpgradeScreen(cluster, surroundings))]
    case "cluster.change-profile":
      guard let screen = UpgradeProfileScreen(cluster, site) else {
        let name = cluster.spec.profile.name
        return [
          .say(tr("there is no other version of \(name) here: add one on the Profiles tab"), isProblem: false)
        ]
      }
      return [.open(screen)]
    case "cluster.windows": return [.open(ClusterSectionScreen(ClusterSection(kind: .maintenance), of: cluster))]
    case "cluster.restore-volume": return [.open(ClusterDetailScreen(cluster.name, tab: "volumes"))]
    case "cluster.workloads": return [.open(ClusterDetailScreen(cluster.name, tab: "workloads"))]
    case "cluster.settings": return [.open(ClusterSectionsScreen(cluster))]
    case "cluster.edit": return [.open(EditScreen(cluster.name))]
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
    case "cluster.save-kubeconfig" where site.isSimulated, "cluster.personal-kubeconfig" where site.isSimulated:
      let dummy = SimulatedCluster.dummyKubeconfig(for: cluster.name)
      let picker = FilePicker(.newFile("\(cluster.name).kubeconfig"), title: tr("Save a dummy kubeconfig")) {
        [.write(dummy, to: $0)]
      }
      return [
        .open(picker),
        .say(tr("\(cluster.name) is simulated and has no API, so its kubeconfig is a dummy"), isProblem: false),
      ]
    case "cluster.personal-kubeconfig": return [.open(RequestScreen.personalKubeconfig(for: cluster.name))]
    case "cluster.pause": return pause(cluster)
    case "cluster.delete": return [.open(DeleteScreen.page(cluster))]
    case "cluster.operation":
      guard let name = cluster.status.operation ?? site.operations(on: cluster.uid).first?.name else {
        return [.say(tr("\(cluster.name) has no operations yet"), isProblem: false)]
      }
      return [.open(OperationDetailScreen(name))]
    default:
      guard let verb = WorkflowActions.verb(of: action) else {
        return Shortcut.named(action)?.requests(for: subject, surroundings) ?? []
      }
      return WorkflowActions.open(verb, on: cluster, site)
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
}
