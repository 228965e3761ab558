internal import EaselModel
internal import EaselTerminal

/// A version of a profile in the list.
struct ProfileRow {
  var profile: Profile
  /// The clusters that use this version.
  var clusters: [String]

  static func rows(_ site: SiteView) -> [ProfileRow] {
    site.snapshot.profiles.sorted(by: precedes).map { profile in
      ProfileRow(
        profile: profile,
        clusters: site.snapshot.clusters.filter { $0.spec.profiles.contains(profile.reference) }.map(\.name))
    }
  }

  /// By name, the newest version first.
  static func precedes(_ a: Profile, _ b: Profile) -> Bool {
    a.stack == b.stack
      ? NaturalOrder.precedes(b.spec.version, a.spec.version) : NaturalOrder.precedes(a.stack, b.stack)
  }
}

extension Profile {
  /// The allowed minors.
  var kubernetesWords: String { spec.minors?.words ?? KubernetesMinor.range }
}

/// The profiles with their Kubernetes versions and clusters.
struct ProfilesScreen: ListScreen {
  typealias Row = ProfileRow

  var title: String { tr("Profiles") }
  var tab: RootTab { .profiles }
  var keyMap: KeyMap { Self.keys }
  var list = ObjectList<Row>(Self.columns, empty: tr("No profiles."), hasMarks: true, identity: { $0.profile.name })

  static let keys = KeyMap(
    "profiles",
    [
      Binding("open", [.enter], tr("Show the profile"), hint: tr("open"), group: tr("Profile")),
      Binding(
        "profile.create", [.character("c")], tr("Build a profile from packs"), hint: tr("new"), group: tr("Profile"),
        changes: true),
      Binding(
        "profile.import", [.character("<")], tr("Import a folder, or an export of Palette"), hint: tr("import"),
        group: tr("Profile"),
        changes: true),
      Binding(
        "profile.compare", [.character("=")], tr("Compare the two marked profiles"), hint: tr("compare"),
        group: tr("Profile")),
    ]
      + ObjectList<Row>.markBindings)

  static let columns: [ListColumn<Row>] = [
    ListColumn(Column("name", tr("NAME"), min: 8, ideal: 16, flex: 1)) { TableCell($0.profile.stack) },
    ListColumn(Column("version", tr("VERSION"), min: 7, ideal: 8)) { TableCell($0.profile.spec.version) },
    ListColumn(Column("distribution", tr("DISTRIBUTION"), min: 8, ideal: 12, drop: 2)) {
      TableCell($0.profile.spec.distribution)
    },
    ListColumn(Column("kubernetes", tr("KUBERNETES"), min: 12, ideal: 16, drop: 1)) {
      TableCell($0.profile.kubernetesWords)
    },
    ListColumn(Column("layers", tr("LAYERS"), min: 6, ideal: 6, align: .right, drop: 3)) {
      TableCell("\($0.profile.spec.layers.count)", .muted)
    },
    ListColumn(Column("used", tr("USED BY"), min: 8, ideal: 20, flex: 1, drop: 4)) { row in
      TableCell(row.clusters.isEmpty ? tr("no cluster") : row.clusters.joined(separator: ", "), .muted)
    },
  ]

  static func rows(_ site: SiteView) -> [Row] { ProfileRow.rows(site) }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] { [.open(ProfileDetailScreen(row.profile.name))] }

  var subject: Subject? { list.selected.map { Subject(kind: .profile, name: $0.profile.name) } }

  func detail(of row: Row, _ site: SiteView) -> (title: String, lines: [[Span]])? {
    ("\(row.profile.stack) \(row.profile.spec.version)", ProfilePage.lines(row.profile, site))
  }

  mutating func act(_ action: ActionID, _ surroundings: Surroundings) -> [Request] {
    switch action {
    case "profile.compare":
      let chosen = list.chosen
      if chosen.count == 1, let site = surroundings.site,
        let older = ProfileActions.version(before: chosen[0].profile, site)
      {
        return [.open(CompareScreen(older, chosen[0].profile))]
      }
      guard chosen.count == 2 else {
        let how =
          surroundings.environment.isLinear
          ? tr("mark two profiles first, for example with mark 1 2") : tr("mark two profiles with Space first")
        let text = list.rows.count < 2 ? tr("there is only one profile") : how
        return [.say(text, isProblem: false)]
      }
      return [.open(CompareScreen(chosen[0].profile, chosen[1].profile))]
    case "profile.create": return [.open(NewProfileScreen(surroundings))]
    case "profile.import": return [.open(ApplyScreen(importsProfile: true))]
    default: return []
    }
  }
}
