import EaselModel

/// What headquarters knows of a fleet, in short. It is cached as one file, so that the console starts without reading a report.
package struct FleetView: Codable, Sendable {
  package var id: String
  package var settings: FleetSettings
  /// The commit that the sites' labels and orders are of.
  package var commit = ""
  /// By name.
  package var sites: [FleetSite] = []
  package var rollout: Rollout?
  var isRolloutReverted = false
  package var syncedAt: Timestamp?
  /// The start of the last sync that has fetched all reports.
  var fetchedAt: Timestamp?
  /// Whether the git host lacks `commit`.
  package var isUnpublished = false
  /// What has gone wrong in the last sync.
  package var problems: [String] = []

  var sitesByName: [String: FleetSite] { Dictionary(sites.map { ($0.name, $0) }) { first, _ in first } }

  /// - Throws: `UnknownSite`.
  package func site(_ name: String) throws -> FleetSite {
    guard let site = sites.first(where: { $0.name == name }) else {
      throw EaselError(
        .notFound, .unknownSite, "the fleet has no report of a site \"\(name)\"",
        advice: "list the sites: \(easel: "fleet status --all")")
    }
    return site
  }

  /// The sites as they are judged at a time, the most urgent first.
  package func statuses(at now: Timestamp) -> [SiteStatus] {
    let byHealth = Dictionary(grouping: sites.map { SiteStatus($0, settings, now: now) }, by: \.health)
    return SiteStatus.Health.allCases.compactMap { byHealth[$0] }.flatMap {
      $0.filter { !$0.causes.isEmpty } + $0.filter(\.causes.isEmpty)
    }
  }
}

/// A site as lists and `-o json` show it.
package struct SiteStatus: Encodable, Sendable {
  package enum Health: String, Codable, Sendable, CaseIterable {
    case critical = "Critical", silent = "Silent", warning = "Warning", pending = "Pending", changing = "Changing",
      healthy = "Healthy"
  }

  package let name: String
  package let health: Health
  /// A `Membership.Order.State`, or until the site has reported on its current order, `Unpublished` and then `Sent`.
  package let order: String
  package let versions: [String]
  /// Its release of Easel.
  package let easel: ReleaseNumber?
  package let labels: [String: String]
  package let reportedAt: Timestamp?
  package let byStick: Bool
  package let causes: [String]
  package let ssh: String?

  init(_ site: FleetSite, _ settings: FleetSettings, now: Timestamp) {
    (name, labels, ssh, reportedAt, byStick) = (
      site.name, site.labels, site.ssh, site.report?.at, site.report?.byStick == true
    )
    let limit = byStick ? settings.stickDays * 86_400 : 3 * settings.heartbeatSeconds
    // A report from the future means that this machine's clock is wrong.
    let recent = -FleetSite.Summary.clockToleranceSeconds...Double(limit)
    health =
      site.key == nil || site.isInvited == true && site.report == nil
      ? .pending : site.report.flatMap { recent.contains(now.seconds(since: $0.at)) ? $0.health : nil } ?? .silent
    let state = site.report?.state ?? .notAccepted
    let isAnswered = site.report?.digest == site.digest && site.hasUnansweredOrder != true
    if site.key == nil {
      order = "NotAccepted"
    } else if health == .pending, site.isUnpublished != true {
      order = "Invited"
    } else if !isAnswered, site.isUnpublished == true {
      order = "Unpublished"
    } else {
      order = isAnswered || state.needsPerson ? state.rawValue : "Sent"
    }
    easel = site.report?.release
    versions = (site.report?.runs ?? []).filter { !$0.utf8.contains(UInt8(ascii: "@")) }
    let own = [
      health == .silent ? "Silent" : nil, site.key == nil && site.claimant != nil ? "NotAccepted" : nil,
      site.rejection.map { _ in "ForgedReport" }, site.defect.map { _ in "InvalidMemberFile" },
      state == .failed || state == .refused ? "Order" + state.rawValue : state.needsPerson ? state.rawValue : nil,
    ]
    causes = own.compactMap(\.self) + (site.report?.remarks ?? []) + (site.report?.causes ?? [])
  }

  package static func counts(of sites: [SiteStatus]) -> [(health: Health, count: Int)] {
    Health.allCases.map { health in (health, sites.count { $0.health == health }) }.filter { $1 > 0 }
  }

  package var labelText: String { labels.map { "\($0)=\($1)" }.sorted().joined(separator: ",") }
  package var causeText: String { causes.map(FindingGroup.words).joined(separator: ", ") }
  package func age(at now: Timestamp) -> String { reportedAt.map { now.seconds(since: $0).asDuration } ?? "never" }
}

/// The sites that share a cause.
package struct FindingGroup: Encodable, Sendable {
  package let cause: String
  package let sites: [String]

  /// The most frequent first.
  package static func all(of statuses: [SiteStatus]) -> [FindingGroup] {
    var sites: [String: [String]] = [:]
    for status in statuses { for cause in status.causes { sites[cause, default: []].append(status.name) } }
    return sites.map(FindingGroup.init).sorted { ($1.sites.count, $0.cause) < ($0.sites.count, $1.cause) }
  }

  /// `DiskFull` becomes "disk full", and `DNSDown` "DNS down".
  package static func words(_ cause: String) -> String {
    let acronym = cause.prefix(while: \.isUppercase).dropLast()
    return (acronym.isEmpty ? "" : acronym + " ") + String(cause.dropFirst(acronym.count)).inWords.lowercased()
  }

  package var text: String { "\(siteCount(sites.count)): \(Self.words(cause))" }
}

package func siteCount(_ count: Int) -> String { count == 1 ? "1 site" : "\(count) sites" }
