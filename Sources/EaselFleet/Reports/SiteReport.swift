import EaselEngine
import EaselModel
import EaselPlans

/// What a site says about itself. Each report is complete, and the one with the higher serial wins.
package struct SiteReport: Codable, Sendable, Equatable {
  package struct ClusterState: Codable, Sendable, Equatable {
    package var name: String
    package var uid: String
    package var phase: String
    package var version: KubernetesVersion?
    package var image: OSImage.Reference?
    package var profiles: [String]
    /// `True`, `False` or `Unknown`, by type.
    package var conditions: [String: String] = [:]
    package var backedUpAt: Timestamp?
  }

  package struct Finding: Codable, Sendable, Equatable {
    package var cause: String
    package var severity: String
    package var summary: String
    /// Commands for the site, cheapest first. Only the first findings of a report have them.
    package var remedies: [String]?
  }

  /// One that has not ended.
  package struct OperationState: Codable, Sendable, Equatable {
    package struct Stop: Codable, Sendable, Equatable {
      package var step: String
      package var item: String
      package var isSkippable: Bool
    }

    package var name: String
    package var uid: String
    package var target: String
    package var phase: String
    package var stopped: [Stop]
    /// Whether it can still be called off.
    package var isUntouched: Bool
  }

  /// A site with more hosts and machines sends no model.
  package static let maxModelObjects = 200

  package var format = 1
  /// What its orders may contain: 2 adds actions, labels, sealed values of the site, files in waves and Easel's release. Nil for 1.
  package var orderFormat: Int?
  /// The fleet's id, so that a report counts in no other fleet.
  package var fleet: String
  package var site: String
  package var key: String
  package var serial: Int64 = 0
  package var at: Timestamp
  package var simulated: Bool?
  package var byStick = false
  package var mode = Membership.Mode.follow
  package var build = ""
  /// True if Easel is part of the image of the site's machine.
  package var isBox: Bool?
  /// Of the site's own machine, and of its hosts.
  package var siteArchitecture: String?
  package var architectures: [String] = []
  package var clusters: [ClusterState] = []
  package var findings: [Finding] = []
  /// Whether the health of a cluster is not known, as during an operation.
  package var isChanging = false
  package var order = Membership.Order()
  package var problem: Membership.Problem?
  /// The files that the site has, as `ContentIndex.Item.reportedDigest`.
  package var content: [String] = []
  /// The number and the hash of the last audit record.
  package var auditHead = ""
  /// The specs of the clusters that its order does not define.
  package var definitions: [String: JSON] = [:]
  package var operations: [OperationState]?
  /// When its store last returned to an earlier state.
  package var restoredAt: Timestamp?
  /// Since when none of its reports has had a finding. Headquarters does not see each of them.
  package var healthySince: Timestamp?
  /// A `SiteModel`, which only a plan decodes.
  package var model: JSON?
  /// Set by the reader: the fields that it could not understand.
  package var unread: [String]?

  /// A report is sent before its heartbeat only if this changes. Summaries contain numbers that change all the time.
  package var outline: String {
    var copy = self
    (copy.serial, copy.at, copy.auditHead) = (0, .zero, "")
    copy.healthySince = nil
    copy.model = model.map { [$0.ledger, $0.snapshot.site.spec] }
    for index in findings.indices {
      copy.findings[index].summary = ""
      copy.findings[index].remedies = nil
    }
    return shortDigest([(try? JSON(encoding: copy).text) ?? ""])
  }
}

extension SiteReport {
  /// - Parameters:
  ///   - ordered: the clusters that its order defines.
  ///   - redact: removes secrets from a text.
  package init(
    of site: SiteSnapshot, as membership: Membership, ordered: [String], redact: (String) -> String
  ) throws {
    self.init(
      fleet: membership.spec.fleetID ?? "", site: membership.name, key: membership.spec.publicKey, at: .wallClock())
    (simulated, byStick, mode) = (
      site.site.spec.simulation == nil ? nil : true, membership.spec.url == nil, membership.spec.mode
    )
    (order, problem, clusters) = (
      membership.status.order, membership.status.problem, site.clusters.map(ClusterState.init)
    )
    order.message = redact(order.message)
    orderFormat = 2
    restoredAt = site.site.restoredAt
    operations = site.operations.filter { !$0.status.phase.isFinal }.prefix(100).map { OperationState($0, in: site) }
    let found = SiteFindings(site)
    isChanging = !found.undecided.isEmpty
    findings = Finding.all(found, in: site, redact: redact)
    for cluster in site.clusters where !ordered.contains(cluster.name) {
      definitions[cluster.name] = try JSON(encoding: cluster.spec)
    }
  }
}

extension SiteReport.Finding {
  /// The most severe first. Those about the fleet itself have other fields of the report.
  package static func all(_ found: SiteFindings, in site: SiteSnapshot, redact: (String) -> String) -> [Self] {
    let entries = found.entries.filter { ![.fleetSyncFailed, .orderBlocked].contains($0.finding.cause) }
    return entries.sorted { $0.finding.severity < $1.finding.severity }.prefix(100).enumerated().map { index, entry in
      let summary = (entry.cluster.map { "\($0.name): " } ?? "") + redact(entry.finding.summary)
      return Self(
        cause: entry.finding.cause.rawValue, severity: entry.finding.severity.rawValue, summary: summary.oneLine(),
        remedies: index < 10 ? entry.remedies(in: site).map { redact($0.command).oneLine() } : nil)
    }
  }
}

extension SiteReport.OperationState {
  init(_ operation: Operation, in site: SiteSnapshot) {
    let stopped = operation.status.phase == .stopped ? operation.stoppedItems.prefix(20) : []
    self.init(
      name: operation.name, uid: operation.uid.text, target: operation.spec.target.name,
      phase: operation.status.phase.rawValue,
      stopped: stopped.map { Stop(step: $0.step, item: $0.item, isSkippable: $0.isSkippable) },
      isUntouched: site.clusters.first(operation.spec.target.uid).map(operation.canBeCalledOff) ?? false)
  }
}

extension SiteReport.ClusterState {
  package init(_ cluster: Cluster) {
    self.init(
      name: cluster.name, uid: cluster.uid.text, phase: cluster.status.phase.rawValue,
      version: cluster.status.kubernetesVersion,
      image: cluster.spec.image, profiles: cluster.spec.profiles.map(\.text), backedUpAt: cluster.status.backedUpAt)
    for condition in cluster.status.conditions { conditions[condition.type] = condition.status.rawValue }
  }

  /// Its Kubernetes version, its image and its profiles.
  var runs: [String] { [version?.description, image?.description].compactMap(\.self) + profiles }
}

extension ContentIndex.Item {
  package var reportedDigest: String { String(sha256.prefix(12)) }
}
