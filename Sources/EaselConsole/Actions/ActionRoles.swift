internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// The roles that the console's actions need, to dim those that the site would refuse. The site decides.
enum ActionRoles {
  /// Without those that change something on one screen only, such as `open`.
  private static let changing = Set(
    Dictionary(grouping: KeyBook.screens.flatMap(\.bindings), by: \.action).filter { $1.allSatisfy(\.changes) }.keys)

  /// The role of what the action sends. Any other change is the administrator's.
  static func role(of action: ActionID, on subject: Subject?, _ site: SiteView) -> UserRole {
    switch ActionEffect.of(action, on: subject, site) {
    case .operation(let verb): verb.role
    case .intent(let intent): intent.role(in: site.snapshot, stored: [])
    case .request(let request): request.role
    case nil: changing.contains(action) ? .administrator : .viewer
    }
  }
}

extension Surroundings {
  /// Why the user's role does not allow an action on the subject; nil if it does.
  func missingRole(for action: ActionID) -> String? {
    guard let site, let user = site.details.user, user.role < .administrator else { return nil }
    let role = ActionRoles.role(of: action, on: subject, site)
    return user.role < role ? role.requirement : nil
  }

  /// Why this user or this console may not run an action.
  func blocker(of binding: Binding) -> String? {
    missingRole(for: binding.action) ?? (binding.changes && isReadOnly ? tr("read-only") : nil)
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
