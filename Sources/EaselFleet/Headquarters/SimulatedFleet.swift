import EaselFiles
import EaselHosts
import EaselModel
import EaselYAML

/// A fleet to play with. Its repositories, signatures and rollouts are real; its sites are made up, and respond to their orders at each sync.
package enum SimulatedFleet {
  private static let cluster = """
    apiVersion: \(Manifest.apiVersion)
    kind: Cluster
    metadata:
      name: shop
    spec:
      profile: {name: kubeadm, version: 1.0.0}
      kubernetesVersion: v1.35.6

    """

  private static func key(of site: String) -> Ed25519Key {
    Ed25519Key(from: Array(site.utf8), purpose: "simulated site")
  }

  package static func create(_ path: String, name: String, count: Int, signer: String) throws -> Fleet {
    var settings = FleetSettings(name: name)
    (settings.simulated, settings.reportShards, settings.heartbeatSeconds) = (true, count / 625, 86_400)
    let fleet = try Fleet(creating: path, settings, signer: signer, key: nil, remote: "./.git/host/fleet.git")
    for case let url? in [fleet.remote] + settings.shardURLs(beside: fleet.remote ?? "") {
      _ = try fleet.git.cache(at: url)
    }
    var files = ["groups/all/shop.yaml": cluster]
    for number in 1...count {
      var member = Member(key: key(of: "shop-\(number)").publicKey)
      member.labels = ["region": ["north", "south", "east", "west"][number % 4]]
      files[Member.path(of: "shop-\(number)")] = try ManifestWriter.yaml(value: member)
    }
    try fleet.commit(files, "Accept \(count) simulated sites")
    try FleetSession(fleet).sync()
    return fleet
  }

  /// Only the clone that has the simulated git host does.
  ///
  /// - Returns: whether a site has sent a report.
  static func respond(in session: FleetSession) throws -> Bool {
    let (view, now) = (session.view, Timestamp.wallClock())
    guard view.settings.simulated == true, let remote = session.remote,
      TextFile.exists(session.git.folder + "/.git/host")
    else { return false }
    func number(_ name: String) -> Int { Int(name.dropFirst(5)) ?? 1 }
    let due = view.sites.filter { site in
      site.report.map { number(site.name) % 47 != 0 && ($0.digest != site.digest || now.seconds(since: $0.at) > 3600) }
        ?? true
    }
    var reports: [SignedReport] = []
    for order in try Order.read(of: due.map(\.name), at: view.commit, in: session.git) {
      let (number, key) = (number(order.site), key(of: order.site))
      guard key.publicKey == order.member.key else { continue }
      var report = SiteReport(
        fleet: view.id, site: order.site, key: key.publicKey, serial: now.milliseconds, at: now, simulated: true)
      report.orderFormat = 2
      report.build = order.member.easel?.description ?? "1.0.0"
      report.order.actions = order.member.actions?.map {
        .init(id: $0.id, hasFailed: false, message: "\($0.title): simulated")
      }
      report.at = now.adding(seconds: number % 47 == 0 ? -5 * 86_400 : -Double(number * 37 % 600))
      (report.order.digest, report.order.state, report.byStick) = (
        order.digest, .applied, number % 20 == 0 && number % 47 != 0
      )
      let hasDeadHost = number % 61 == 0
      report.clusters = try order.clusters().map { defined in
        var cluster = defined
        cluster.status.phase = hasDeadHost ? .failed : .running
        cluster.status.kubernetesVersion = cluster.spec.kubernetesVersion
        cluster.status.backedUpAt = report.at.adding(seconds: -Double(number * 601 % 86_400))
        return SiteReport.ClusterState(cluster)
      }
      // As many as a site with two Kubernetes versions has.
      report.content = (0..<40).map { String(shortDigest(["\($0)"]).prefix(12)) }
      if number % 17 == 0 {
        report.findings.append(
          .init(
            cause: "DiskFull", severity: "warning", summary: "shop: the disk of host1 is full",
            remedies: ["easel repair cluster shop"]))
      }
      if hasDeadHost {
        report.findings.append(
          .init(
            cause: "HostDown", severity: "critical", summary: "shop: host1 does not respond",
            remedies: ["easel diagnose host1", "easel host set host1 --address IP"]))
      }
      if number % 89 == 0, order.member.decision == nil {
        (report.order.state, report.order.message, report.order.differencesDigest) = (
          .diverged, "cluster/shop was changed at the site", "simulated"
        )
        report.order.differences = ["cluster/shop controlPlane.replicas: 3 at the site, 1 in the fleet"]
        // Like a real site, it applies nothing until someone has decided.
        if let last = session.index.report(of: order.site) {
          report.clusters = last.clusters
          report.build = last.build
        }
      }
      reports.append(try SignedReport(report, key: key))
    }
    for (url, own) in Dictionary(grouping: reports, by: { view.settings.reportURL(of: $0.report.site, beside: remote) })
    {
      var host = try session.git.cache(at: url)
      host.config["core.fsync"] = "none"
      try host.store(own)
      // As a git host does from time to time.
      if own.count > 100 { try host.run("gc", "--quiet") }
    }
    return !reports.isEmpty
  }
}
