import EaselModel

/// A rollout before it is confirmed.
package struct RolloutPlan {
  package let rollout: Rollout
  /// The selected sites that have nothing to change.
  var unchanged: [String] = []
  /// Those that cannot upgrade Easel by an order.
  var unable: [String] = []
  /// What the fleet's content lacks, with the minors on the way.
  package var downloads: [String] = []
  package var architectures: [String] = []
  /// What a change of files does to the sites.
  var changes: FleetPlan?
  var warnings: [String] = []

  /// What a person must know before confirming it, the risks first.
  package func page(in view: FleetView, now: Timestamp) -> PlanPage {
    var waveNumbers: [String: Int] = [:]
    for (index, names) in rollout.waves.enumerated() { for name in names { waveNumbers[name] = index + 1 } }
    let sites = view.statuses(at: now).filter { waveNumbers[$0.name] != nil }
    var page = PlanPage()
    page.add("Roll \(rollout.target) out to \(siteCount(sites.count))", versionChanges(at: sites))
    page.add("Permanent", permanent, severity: .warning)
    let troubled = sites.filter { !$0.causes.isEmpty }
    page.add("In trouble now: \(troubled.count) of these sites", lines: Self.lines(about: troubled, waveNumbers))
    page.sections += changes?.page(limit: 8).sections ?? []
    page.add("Warnings", warnings, severity: .warning)
    page.add("Waves", waveLines)
    let omitted = [
      unchanged.isEmpty ? nil : "nothing to change at \(abridged(unchanged, limit: 4))",
      unable.isEmpty ? nil : "boxes, or sites that cannot upgrade themselves yet: \(abridged(unable, limit: 4))",
    ]
    page.add("Left out", omitted.compactMap(\.self))
    page.add("Downloads", downloads.map { "\($0), into the fleet's content" }, severity: .changing)
    return page
  }

  private func versionChanges(at sites: [SiteStatus]) -> [String] {
    func lines(_ program: String, from versions: [String], to new: String) -> [String] {
      Dictionary(grouping: versions, by: \.self).sorted { $0.key < $1.key }.map { old, same in
        "\(program) \(old) -> \(new) at \(siteCount(same.count))"
      }
    }
    var changes: [String] = []
    if let version = rollout.target.version {
      let older = sites.flatMap(\.versions).filter { KubernetesVersion($0).map { $0 < version } == true }
      changes = lines("Kubernetes", from: older, to: "\(version)")
    } else if let release = rollout.target.easel {
      changes = lines("Easel", from: sites.compactMap { $0.easel?.description }, to: "\(release)")
    }
    return changes + ["The first wave gets its order now, and each later one with a sync."]
  }

  private var permanent: [String] {
    if rollout.target.version != nil { return ["An upgrade cannot be undone, as Kubernetes cannot be downgraded."] }
    return ["Ending the rollout undoes nothing: sites that have the order keep it."]
  }

  /// Sites with the same trouble share a line, so that a large fleet shows each kind of it.
  private static func lines(about troubled: [SiteStatus], _ waveNumbers: [String: Int]) -> [PlanPage.Line] {
    guard !troubled.isEmpty else { return [] }
    func trouble(_ site: SiteStatus) -> String {
      (site.health == .critical ? "critical, " : "") + "\(site.causeText) (wave \(waveNumbers[site.name] ?? 0))"
    }
    var groups = Dictionary(grouping: troubled, by: trouble)
    let lines = troubled.compactMap { site in
      groups.removeValue(forKey: trouble(site)).map { same in
        PlanPage.Line(
          text: "\(abridged(same.map(\.name), limit: 20)): \(trouble(site))",
          severity: site.health == .critical ? .critical : .warning)
      }
    }
    return lines + [PlanPage.Line(text: "They get the order too. These faults do not count as its failures.")]
  }

  private var waveLines: [String] {
    let soak = rollout.soakSeconds.map { " for \(Double($0).asDuration)" } ?? ""
    return rollout.waves.enumerated().map { "wave \($0 + 1), \(siteCount($1.count)): \(abridged($1, limit: 4))" } + [
      "A wave starts when the one before has reported healthy\(soak).",
      rollout.maxFailures == 0
        ? "It stops at the first site that fails."
        : "It stops when the failures exceed \(siteCount(rollout.maxFailures)).",
    ]
  }
}
