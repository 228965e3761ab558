/// A real site at rest.
enum IdleBench {
  private static let clusters = 1000
  private static let machines = 10
  private static let minutes = 2
  /// Seconds between two looks.
  private static let pause = 15.0

  static func run() throws -> Report {
    var report = Report(
      "Rest: a real site of \(clusters) clusters and \(clusters * machines) hosts, looked at every \(short(pause)) s")
    try withTemporaryFolder { folder in
      let site = try SteadySite(in: folder + "/site", clusters: clusters, machines: machines)
      let first = try minute(site)
      report.row("first minute of an engine: writes", String(first.writes), beside: "each host and cluster once")
      for _ in 1..<minutes {
        let next = try minute(site)
        report.row("each further minute: writes", String(next.writes), beside: "goal 0")
        report.row("each further minute: commits", String(next.commits), beside: "goal 0")
        report.row("each further minute: processor time", seconds(next.cost.cpu), beside: "\(next.looks) looks")
      }
    }
    return report
  }

  private static func minute(_ site: SteadySite) throws -> (writes: Int64, commits: Int, looks: Int, cost: Cost) {
    let (version, commits, looks) = (try site.store.latestVersion(), site.store.commits, site.hosts.looks)
    let cost = try measure { for _ in 0..<Int(60 / pause) { try site.look(after: pause) } }
    return (try site.store.latestVersion() - version, site.store.commits - commits, site.hosts.looks - looks, cost)
  }
}
