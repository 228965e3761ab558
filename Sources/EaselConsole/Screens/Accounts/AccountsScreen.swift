internal import EaselClusterAPI
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// An account or a management cluster, with the clusters that use it.
struct AccountRow {
  var name: String
  /// Nil for a management cluster.
  var account: Account?
  /// The environment, or the address of the API server.
  var place: String
  var clusters: [String]

  static func rows(_ site: SiteSnapshot) -> [AccountRow] {
    let accounts = site.accounts.map { account in
      let environment = Environment.all.first { $0.name == account.spec.environment }
      return AccountRow(
        name: account.name, account: account, place: environment?.title ?? account.spec.environment,
        clusters: site.clusters(with: account).map(\.name))
    }
    return accounts
      + site.managements.map {
        AccountRow(name: $0.name, place: $0.spec.server, clusters: site.clusters(on: $0).map(\.name))
      }
  }
}

/// What clusters in controller mode need: accounts in environments, and management clusters.
struct AccountsScreen: ListScreen {
  typealias Row = AccountRow

  var title: String { tr("Accounts") }
  var tab: RootTab { .accounts }
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Row>(
    Self.columns, empty: tr("No accounts yet. Press c to add the first one."),
    identity: { ($0.account == nil ? "management/" : "account/") + $0.name })

  static let keys = KeyMap(
    "accounts",
    [
      Binding("open", [.enter], tr("Show the clusters that use it"), hint: tr("clusters"), group: tr("Account")),
      Binding(
        "account.add", [.character("c")], tr("Add an account"), hint: tr("add"), group: tr("Account"), changes: true),
      Binding(
        "account.renew", [.character("e")], tr("Replace its credentials"), hint: tr("credentials"),
        group: tr("Account"), changes: true),
      Binding(
        "account.check", [.character("C")], tr("Ask the environment about its credentials"), hint: tr("check"),
        group: tr("Account")),
      Binding(
        "account.remove", [.character("D")], tr("Remove the account or the management cluster"), hint: tr("remove"),
        group: tr("Account"), changes: true),
    ] + ObjectList<Row>.bindings)

  static let columns: [ListColumn<Row>] = [
    ListColumn(Column("name", tr("NAME"), min: 8, ideal: 16, flex: 1)) { TableCell($0.name) },
    ListColumn(Column("kind", tr("KIND"), min: 18, ideal: 18, drop: 1)) {
      TableCell($0.account == nil ? tr("management cluster") : tr("account"))
    },
    ListColumn(Column("where", tr("WHERE"), min: 10, ideal: 26, flex: 1)) { TableCell($0.place) },
    ListColumn(Column("used", tr("USED BY"), min: 8, ideal: 20, flex: 1, drop: 2)) { row in
      TableCell(row.clusters.isEmpty ? tr("no cluster") : row.clusters.joined(separator: ", "), .muted)
    },
  ]

  static func rows(_ site: SiteView) -> [Row] { AccountRow.rows(site.snapshot) }

  func offers(_ action: ActionID, _ row: Row?) -> Bool {
    switch action {
    case "account.renew", "account.check": row?.account != nil
    case "account.remove": row != nil
    default: true
    }
  }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] {
    switch row.clusters.count {
    case 0: [.say(tr("no cluster uses \(row.name)"), isProblem: false)]
    case 1: [.open(ClusterDetailScreen(row.clusters[0]))]
    default: [.open(ClustersScreen(filter: "~^(\(row.clusters.joined(separator: "|")))$"))]
    }
  }

  mutating func act(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "account.add": return [.open(AccountScreen(surroundings))]
    case "account.renew":
      return list.selected?.account.map { [.open(AccountScreen(surroundings, replacing: $0))] } ?? []
    case "account.check":
      guard let account = list.selected?.account else { return [] }
      return [surroundings.ask(about: account), .say(tr("asking \(list.selected?.place ?? "")..."), isProblem: false)]
    case "account.remove":
      guard let row = list.selected else { return [] }
      return [
        .open(
          PlanScreen(
            row.account == nil ? .removeManagement(name: row.name) : .removeAccount(name: row.name),
            title: tr("Remove \(row.name)"), confirm: tr("Remove"), tab: .accounts))
      ]
    default: return []
    }
  }

  mutating func receive(_ reply: Reply, _ surroundings: Surroundings) -> [Request] {
    guard case .account(let answer) = reply else { return [] }
    switch answer {
    case .success(let answer): return [.say(answer.text, isProblem: !answer.isComplete)]
    case .failure(let error): return [.say(error.message, isProblem: true)]
    }
  }
}

extension Surroundings {
  /// Asks an environment about an account, with these credentials or its own. The answer is a `Reply.account`.
  func ask(about account: Account, _ credentials: [String: Secret]? = nil) -> Request {
    guard site?.isSimulated != true else {
      return .perform { _ in
        .account(.success(AccountAnswer(text: tr("a simulated site has no credentials"), isComplete: true)))
      }
    }
    return .send(CheckAccount(account, credentials: credentials?.mapValues(SentSecret.init)), then: Reply.account)
  }
}
