internal import EaselModel
internal import EaselTerminal

/// The groups of the palette, in their order.
enum ActionGroup: CaseIterable, Comparable {
  case node, watched, operation, inspect, change, upgrade, backups, repair, access, page, site, destructive

  var title: String {
    switch self {
    case .node: tr("Node")
    case .watched: tr("Watched")
    case .operation: tr("Operation")
    case .inspect: tr("Inspect")
    case .change: tr("Change")
    case .upgrade: tr("Upgrade")
    case .backups: tr("Backups")
    case .repair: tr("Repair")
    case .access: tr("Access")
    case .page: tr("This page")
    case .site: tr("Site")
    case .destructive: tr("Destructive")
    }
  }

  /// The actions of the group, by what follows the dot in their names.
  private var verbs: [Substring] {
    switch self {
    case .watched: ["manage", "rediscover"]
    case .upgrade: ["upgrade", "change-profile", "upgrade-agent", "upgrade-tools", "upgrade-providers", "patch"]
    case .backups: ["backup", "restore-volume", "export", "backup-every", "verify-backups"]
    case .repair: ["repair", "renew", "renew-keys", "set-address", "install-packages"]
    case .access: ["save-kubeconfig", "personal-kubeconfig", "kubeconfig", "trust", "install-key"]
    case .inspect: ["check"]
    case .destructive:
      [
        "abort", "restore", "recover", "replace", "shutdown", "power-off", "reset", "factory-reset", "forget", "remove",
        "content-remove", "delete",
      ]
    case .node, .operation, .change, .page, .site: []
    }
  }

  /// The group of an object's action.
  init(of binding: Binding) {
    let verb = binding.action.rawValue.split(separator: ".").last ?? ""
    if let listed = Self.allCases.first(where: { $0.verbs.contains(verb) }) {
      self = listed
    } else if binding.action.kind == .machine {
      self = .node
    } else if !binding.changes {
      self = .inspect
    } else {
      self = binding.action.kind == .operation ? .operation : .change
    }
  }

  /// The position of an action within the group. Destructive ones end with those that remove the object.
  func rank(of action: ActionID) -> Int {
    verbs.firstIndex(of: action.rawValue.split(separator: ".").last ?? "") ?? -1
  }
}
