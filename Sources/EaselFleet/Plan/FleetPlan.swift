import EaselContent
import EaselModel

/// What a commit would do to the sites, by their own rules and their last reports.
package struct FleetPlan: Encodable, Sendable {
  package enum Result: String, Encodable, Sendable, CaseIterable {
    case refuses = "Refuses", diverged = "Diverged", changes = "Changes", unchanged = "Unchanged"
  }

  /// What happens at some sites, in the same words for each of them.
  package struct Outcome: Encodable, Sendable {
    package let result: Result
    package let details: [String]
    package let sites: [String]
  }

  package struct Warning: Encodable, Sendable {
    package let message: String
    /// Empty if it is about a file.
    package var sites: [String] = []
  }

  private let kind = "FleetPlan"
  package private(set) var outcomes: [Outcome] = []
  package private(set) var warnings: [Warning] = []
  /// Why `sync` would not publish it.
  package var blockers: [EaselError] = []

  /// - Parameters:
  ///   - base: the published commit; nil if there is none.
  ///   - isComplete: false looks only at what has changed since then.
  init(of commit: String, since base: String?, isComplete: Bool, in session: FleetSession) throws {
    let (fleet, git) = (session.fleet, session.git)
    let changed = try fleet.sitesWithNewOrders(at: commit, since: base)
    let known = session.view.sitesByName
    let names = isComplete ? Set(changed).union(known.values.filter { $0.key != nil }.map(\.name)).sorted() : changed
    warnings = try UnreadFiles(at: commit, in: git, labels: known.values.map(\.labels), changed: changed)
      .warnings(changedSince: isComplete ? nil : base).map { Warning(message: $0) }
    if let base {
      let paths = try git.changedPaths(from: base, to: commit)
      warnings += try Self.editedProfiles(among: paths, since: base, in: git)
      warnings += try Self.removedSites(among: paths, at: commit, in: git)
    }
    let away = changed.filter { known[$0]?.hasUnansweredOrder == true && known[$0]?.report?.byStick == true }
    if !away.isEmpty {
      warnings.append(Warning(message: "an earlier order may be on a stick, or may already have run", sites: away))
    }
    let shared = SiteForecast.Shared(try session.orderContent(at: commit))
    var forecasts: [SiteForecast] = []
    // In parts, which bounds the memory.
    for start in stride(from: 0, to: names.count, by: 2500) {
      let part = Array(names[start...].prefix(2500))
      let earlier = base.flatMap { try? Order.read(of: part, at: $0, in: git) } ?? []
      let byName = Dictionary(uniqueKeysWithValues: earlier.map { ($0.site, $0) })
      let orders = try Order.read(of: part, at: commit, in: git)
      let inputs = orders.map { (order: $0, earlier: byName[$0.site], site: known[$0.site]) }
      forecasts += try OwnThreads(count: 2).map(inputs) { order, earlier, site in
        SiteForecast(
          order, after: earlier, report: site.flatMap { fleet.report(of: $0, key: order.member.key) }, shared,
          namesAllPins: isComplete)
      }
    }
    summarize(forecasts)
  }

  private static func removedSites(among changed: [String], at commit: String, in git: Git) throws -> [Warning] {
    let paths = changed.filter { $0.hasPrefix("sites/") && $0 == Order.folder(of: $0) + "/member.yaml" }
    let gone = try zip(paths, git.read(paths.map { "\(commit):\($0)" })).filter { $1 == nil }
    let names = gone.map { String(Order.folder(of: $0.0).dropFirst("sites/".count)) }
    return names.isEmpty ? [] : [Warning(message: "it is no longer accepted, and gets no more orders", sites: names)]
  }

  private static func editedProfiles(among changed: [String], since base: String, in git: Git) throws -> [Warning] {
    let paths = changed.filter { $0.hasPrefix("profiles/") }
    let folders = Set(paths.map { $0.split(separator: "/").prefix(3).joined(separator: "/") }).sorted()
    return try zip(folders, git.read(folders.map { "\(base):\($0)/profile.yaml" })).filter { $1 != nil }.map {
      Warning(message: "\($0.0) was published, and sites that have it keep their files; give the change a new version")
    }
  }

  private mutating func summarize(_ forecasts: [SiteForecast]) {
    for result in Result.allCases {
      let groups = Dictionary(grouping: forecasts.filter { $0.result == result }, by: \.details)
      outcomes += groups.map { Outcome(result: result, details: $0, sites: $1.map(\.site)) }
        .sorted { ($1.sites.count, $0.sites[0]) < ($0.sites.count, $1.sites[0]) }
    }
    var sites: [String: [String]] = [:]
    for forecast in forecasts { for warning in forecast.warnings { sites[warning, default: []].append(forecast.site) } }
    warnings += sites.sorted { $0.key < $1.key }.map { Warning(message: $0, sites: $1) }
    blockers = Array(Set(forecasts.flatMap(\.blockers)).sorted { $0.description < $1.description }.prefix(10))
  }

  /// By site, such as `site backupHours`.
  var changedFields: [String: Set<String>] {
    var fields: [String: Set<String>] = [:]
    for outcome in outcomes where outcome.result == .changes {
      let names = Set(outcome.details.compactMap { line in line.firstIndex(of: ":").map { String(line[..<$0]) } })
      for site in outcome.sites { fields[site] = names }
    }
    return fields
  }

  package func lines(limit: Int) -> [String] { page(limit: limit).textLines }

  /// - Parameter limit: of the groups of sites, of the lines of each, and of the warnings.
  package func page(limit: Int) -> PlanPage {
    func rest(_ count: Int, _ what: String) -> [String] { count > limit ? ["and \(count - limit) more \(what)"] : [] }
    let verbs: [Result: String] = [
      .refuses: "will refuse", .diverged: "must first be resolved", .changes: "will change",
    ]
    let shown = outcomes.filter { $0.result != .unchanged }
    let severities: [Result: SiteStatus.Health] = [.refuses: .critical, .diverged: .warning]
    var page = PlanPage()
    page.sections = shown.prefix(limit).map { outcome in
      let details = outcome.details.prefix(limit) + rest(outcome.details.count, "lines")
      return PlanPage.Section(
        title:
          "\(siteCount(outcome.sites.count)) \(verbs[outcome.result] ?? "") (\(abridged(outcome.sites, limit: 3)))",
        lines: details.map { PlanPage.Line(text: $0, severity: severities[outcome.result]) })
    }
    page.add(nil, rest(shown.count, "groups of sites"))
    let texts = warnings.prefix(limit).map { warning in
      "warning: " + (warning.sites.isEmpty ? "" : "at \(abridged(warning.sites, limit: 3)): ") + warning.message
    }
    page.add(nil, texts + rest(warnings.count, "warnings"), severity: .warning)
    return page
  }
}
