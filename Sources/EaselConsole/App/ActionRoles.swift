internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The roles that the console's actions need, to dim those that the site would refuse. The site decides.
enum ActionRoles {
  private static let operators: Set<ActionID> = [
    "cluster.scale", "cluster.upgrade", "cluster.change-profile", "host.reboot", "host.cordon", "host.uncordon",
    "host.drain", "host.maintenance",
    "host.upgrade-agent", "node.cordon", "node.uncordon", "node.drain", "node.remove", "node.replace",
    "operation.retry", "operation.approve",
    "operation.skip", "operation.abort",
    "operation.engine", "profile.rollout",
  ]
  /// Without those that change something on one screen only, such as `open`.
  private static let changing = Set(
    Dictionary(grouping: KeyBook.screens.flatMap(\.bindings), by: \.action).filter { $1.allSatisfy(\.changes) }.keys)

  /// An action that changes something is the administrator's, unless it is known to need less.
  static func role(of action: ActionID) -> UserRole {
    if let verb = WorkflowActions.verb(of: action), let command = WorkflowCommand.of(verb) { return command.role }
    if let shortcut = Shortcut.named(action) { return shortcut.role }
    return operators.contains(action) ? .operator : changing.contains(action) ? .administrator : .viewer
  }
}

extension Surroundings {
  /// Why the user's role does not allow an action; nil if it does.
  func missingRole(for action: ActionID) -> String? {
    guard let user = site?.details.user, user.role < .administrator, case let role = ActionRoles.role(of: action),
      user.role < role
    else { return nil }
    return role.requirement
  }

  /// The message for a key or a word of such an action.
  func refusal(of action: ActionID) -> String? {
    missingRole(for: action).map { tr("this \($0); you are \(site?.details.user?.title ?? "")") }
  }
}

extension SiteUser {
  /// `alice (viewer)`
  var title: String { "\(name) (\(role.title))" }
}

extension UserRole {
  var requirement: String { self == .operator ? tr("needs an operator") : tr("needs an administrator") }

  var title: String {
    switch self {
    case .viewer: tr("viewer")
    case .operator: tr("operator")
    case .administrator: tr("administrator")
    }
  }
}
