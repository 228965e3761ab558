internal import EaselModel
internal import EaselTerminal

/// The groups of a cluster's fields, each with what is set in it.
struct ClusterSectionsScreen: ListScreen {
  typealias Row = (section: ClusterSection, title: String, summary: String)

  private var cluster: Cluster
  var title: String { tr("Settings of \(cluster.name)") }
  var tab: RootTab { .clusters }
  var keyMap: KeyMap { Self.keys }
  var isFlow: Bool { true }
  var list = ObjectList<Row>(
    [
      ListColumn(Column("section", tr("WHAT"), min: 20, ideal: 32)) { TableCell($0.title) },
      ListColumn(Column("values", tr("NOW"), min: 16, ideal: 40, flex: 1)) { TableCell($0.summary, .muted) },
    ], empty: "", identity: \.title)

  static let keys = KeyMap(
    "cluster-settings",
    [Binding("open", [.enter], tr("Open its form"), hint: tr("change"), group: tr("Cluster"))]
      + ObjectList<Row>.bindings)

  init(_ cluster: Cluster) { self.cluster = cluster }

  static func rows(_ site: SiteView) -> [Row] { [] }

  mutating func refresh(_ surroundings: Surroundings) {
    cluster = surroundings.site?.cluster(cluster.name) ?? cluster
    let spec = cluster.spec.json
    list.update(ClusterSection.all(of: cluster.spec).map { ($0, $0.title(in: spec), $0.summary(in: spec)) })
  }

  func open(_ row: Row, _ surroundings: Surroundings) -> [Request] {
    [.open(ClusterSectionScreen(row.section, of: cluster))]
  }
}
