internal import EaselModel
internal import EaselTerminal

/// The main tabs, in order.
enum RootTab: String, CaseIterable, Sendable {
  case overview, clusters, hosts, operations, profiles, events, audit, settings, content, accounts

  /// The visible main tabs. Accounts is there while the site has any, or while it is open.
  static func shown(_ site: SiteView?, open: RootTab? = nil) -> [RootTab] {
    let hasAccounts = site?.snapshot.accounts.isEmpty == false || site?.snapshot.managements.isEmpty == false
    return allCases.filter { $0 != .accounts || hasAccounts || open == .accounts }
  }

  /// The bar with the longest titles that all fit.
  static func bar(_ tabs: [RootTab], open: RootTab, width: Int) -> TabBar {
    let roomy = TabBar(
      tabs.enumerated().map { String(($0 + 1) % 10) + " " + $1.title }, selected: tabs.firstIndex(of: open) ?? 0)
    if roomy.width <= width { return roomy }
    let short: [RootTab: String] = [.operations: tr("Ops"), .accounts: tr("Acct"), .profiles: tr("Prof")]
    func bar(_ gap: String, shortening: [RootTab] = []) -> TabBar {
      let titles = tabs.enumerated().map {
        "\(($0 + 1) % 10)\(gap)\(shortening.contains($1) ? short[$1] ?? "" : $1.title)"
      }
      return TabBar(titles, selected: tabs.firstIndex(of: open) ?? 0, isTight: true)
    }
    return [
      bar(" "), bar(""), bar("", shortening: [.operations]),
    ].first { $0.width <= width }
      ?? bar("", shortening: Array(short.keys))
  }

  var title: String {
    switch self {
    case .overview: tr("Overview")
    case .clusters: tr("Clusters")
    case .hosts: tr("Hosts")
    case .operations: tr("Operations")
    case .profiles: tr("Profiles")
    case .events: tr("Events")
    case .audit: tr("Audit")
    case .settings: tr("Settings")
    case .content: tr("Content")
    case .accounts: tr("Accounts")
    }
  }

  var screen: any ConsoleScreen {
    switch self {
    case .overview: OverviewScreen()
    case .clusters: ClustersScreen()
    case .hosts: HostsScreen()
    case .operations: OperationsScreen()
    case .profiles: ProfilesScreen()
    case .events: EventsScreen()
    case .audit: AuditScreen()
    case .settings: SettingsScreen()
    case .content: ContentScreen()
    case .accounts: AccountsScreen()
    }
  }
}
