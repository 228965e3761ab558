import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselPlans
import EaselSiteAPI

extension GetAddOnLog: HandledRequest {
  func handle(_ call: Call) throws -> HostLogPage {
    let (site, name, clusterName) = (try call.snapshot, addOn, cluster)
    let cluster = try site.require(Cluster.self, clusterName)
    let addOns = AddOn.of(cluster, profile: site.profiles.composed(for: cluster.spec))
    guard let addOn = addOns.first(where: { $0.name == name }) else {
      throw EaselError(
        .notFound, .unknownAddOn, "cluster \(clusterName) has no add-on \"\(name)\"",
        advice: addOns.isEmpty ? "" : "it has \(addOns.map(\.name).joined(separator: ", "))")
    }
    if site.site.spec.simulation != nil { return Self.simulatedLog(of: addOn, at: site.now, after: cursor) }

    let planes = site.machines.filter { $0.spec.cluster.uid == cluster.uid && $0.isControlPlane }
    let hosts = planes.compactMap { $0.host.flatMap { site.hosts.first($0.uid) } }
    let fence = Fence(site: site.site.uid.text, epoch: site.lease.epoch)
    var problem: any Error = EaselError(
      .failed, .hostUnreachable, "cluster \(clusterName) has no control-plane host to read its logs through")
    // One that responded last is asked first.
    for host in hosts.filter(\.takesChanges) + hosts.filter({ !$0.takesChanges }) {
      do {
        let plan = try AddOnLog.plan(
          of: name, since: cursor, lines: min(max(1, lines), 5000), inventory: host.status.inventory)
        let report = try call.site.reading.ask(host) { try await $0.query(plan, fence: fence) }
        if let failure = report.failure { throw EaselError(.failed, reported: failure.code, failure.message) }
        let new = AddOnLog.lines(report.outputs, since: cursor)
        return HostLogPage(
          lines: call.masked(new), cursor: new.last.map { String($0.prefix { $0 != " " }) } ?? cursor ?? "")
      } catch {
        problem = error
      }
    }
    throw problem
  }

  /// A simulated cluster has no pods: the line says what its add-on is, once for each change.
  private static func simulatedLog(of addOn: AddOn, at now: Timestamp, after cursor: String?) -> HostLogPage {
    let version = addOn.status.version.isEmpty ? "" : " \(addOn.status.version)"
    let state =
      "\(addOn.name)\(version) is \(addOn.status.phase.words)"
      + (addOn.status.message.isEmpty ? "" : ": \(addOn.status.message)")
    return HostLogPage(
      lines: state == cursor ? [] : ["\(now) \(addOn.name) \(addOn.name)[simulated]: \(state)"], cursor: state)
  }
}
