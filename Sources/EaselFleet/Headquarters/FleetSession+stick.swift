import EaselContent
import EaselModel
import EaselPlans

extension FleetSession {
  /// Also passes them on to the git host, for the other clones.
  func takeReports(from stick: FleetStick) throws {
    let relay = try git.cache(at: fleet.cache + "/mirrors/stick")
    var newest: [SignedReport] = []
    for name in try stick.reportNames() {
      do {
        let commit = try relay.repairing { try stick.report(of: name, through: relay) }
        try receive(commit, as: name)
        // Also one that is known: the git host may have been out of reach the last time.
        if let signed = try? commit.map(SignedReport.init), signed.report == index.report(of: name) {
          newest.append(signed)
        }
      } catch let error as EaselError where error.is(.stickDamaged) { problems.append(error) }
    }
    try save()
    if !newest.isEmpty { atRemote { try relay.send(newest, to: $0, view.settings) } }
  }

  /// Writes the orders, and the files that the sites lack by their last reports. Other files leave the stick.
  func load(_ stick: FleetStick, round: LabelSelector?) throws {
    try git.run("update-ref", Fleet.carried, fleet.head())
    try stick.writeOrders(of: git)
    if view.isUnpublished { try save() }
    let sites = view.sites.filter { $0.key != nil && (round?.matches($0.labels) ?? ($0.report?.byStick == true)) }
    let content = try orderContent(at: view.commit)
    var (lacking, unlisted) = (Set<ContentIndex.Item>(), Set<String>())
    for order in try Order.read(of: sites.map(\.name), at: view.commit, in: git) {
      var invited = SiteReport(fleet: view.id, site: order.site, key: order.member.key, at: .zero)
      invited.architectures = [Pull.ownArchitecture]
      let report = fleet.report(of: try view.site(order.site)) ?? invited
      if let release = order.member.easel, ReleaseNumber(ofBuild: report.build).map({ $0 < release }) ?? true {
        let files = content.directory.index.files(
          ofEasel: release, arch: report.siteArchitecture ?? Pull.ownArchitecture)
        lacking.formUnion(files.filter { !report.content.contains($0.reportedDigest) })
        if files.isEmpty, view.settings.simulated != true { unlisted.insert("Easel \(release)") }
      }
      if report.simulated == true { continue }
      do {
        let (needs, present) = (
          try content.needs(of: order, running: report.clusters, architectures: report.architectures),
          Set(report.content)
        )
        lacking.formUnion(needs.items.filter { !present.contains($0.reportedDigest) })
        unlisted.formUnion(needs.unlisted)
      } catch let error as EaselError { problems.append(error.wrapped("reading the order of \(order.site)")) }
    }
    let available = lacking.intersection(content.directory.present)
    try content.directory.export(Array(available), to: stick.content)
    notes.append(
      "the stick has the orders, and \(available.count) files of \(megabytes(available.reduce(0) { $0 + $1.size })) for \(siteCount(sites.count))"
    )
    if case let missing = unlisted.union(lacking.subtracting(available).map(\.title)), !missing.isEmpty {
      problems.append(
        EaselError(
          .notFound, .contentMissing, "the fleet's content lacks \(abridged(missing.sorted()))",
          advice: "pull or add it to \(fleet.contentFolder), commit its content.json, and sync again"))
    }
  }

  func orderContent(at commit: String) throws -> sending OrderContent {
    try OrderContent(at: commit, in: git) { [folder = fleet.contentFolder] in
      let sources = ProfileSources()
      sources.contentFolders = [folder]
      return sources
    }
  }
}
