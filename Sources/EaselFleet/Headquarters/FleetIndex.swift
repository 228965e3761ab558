import EaselContent
import EaselFiles
import EaselModel
import FoundationEssentials
import Glibc

/// Keeps a `FleetView` up to date with the branch and with new reports. The last good report of each site stays in a file of its own,
/// whatever becomes of its ref.
struct FleetIndex {
  let fleet: Fleet
  var view: FleetView
  private var sites: [String: FleetSite]
  /// Whether there was no cache, so that all reports are new.
  let isNew: Bool

  init(_ fleet: Fleet) throws {
    let cached = fleet.cachedView()
    (self.fleet, isNew) = (fleet, cached == nil)
    view = try cached ?? FleetView(id: fleet.git.fleetID(at: fleet.head()), settings: FleetSettings(name: ""))
    sites = view.sitesByName
  }

  /// Reads the members whose folders have changed.
  mutating func followBranch() throws {
    let (git, head) = (fleet.git, try fleet.head())
    guard head != view.commit || view.isUnpublished else { return }
    (view.settings, view.rollout) = try (FleetSettings(at: head, in: git), Rollout.read(at: head, in: git))
    view.isRolloutReverted = try view.rollout?.isReverted(at: head, in: git) ?? false
    let folders = try fleet.folders(at: head)
    sites = sites.filter { $1.tree == nil || folders["sites/\($0)"] != nil }
    let changed = folders.filter { $0.key.hasPrefix("sites/") }.map { (name: String($0.dropFirst(6)), tree: $1) }
      .filter { sites[$0.name]?.tree != $0.tree && Syntax.labelProblem($0.name) == nil }
    for ((name, tree), bytes) in zip(changed, try git.read(changed.map { "\($0.tree):member.yaml" })) {
      var site = sites[name] ?? FleetSite(name: name)
      (site.tree, site.defect) = (tree, nil)
      do {
        let member = try bytes.map { try Member(bytes: $0, of: name) }
        if member?.key != site.key {
          (site.key, site.claimant, site.rejection) = (member?.key, nil, nil)
          site.report = fleet.report(of: site).map { FleetSite.Summary($0, receivedAt: .wallClock()) }
        }
        (site.labels, site.ssh) = (member?.labels ?? [:], member?.ssh)
        site.isInvited = member?.invited
      } catch { site.defect = "\(error)" }
      sites[name] = site
    }
    let atHost = [Fleet.published, Fleet.remoteBranch].compactMap(git.resolve)
    view.isUnpublished = !atHost.contains(head)
    let published = try view.isUnpublished ? atHost.map(fleet.folders) : [folders]
    let carried = try view.isUnpublished ? git.resolve(Fleet.carried).map(fleet.folders) : nil
    sites = sites.mapValues { known in
      var site = known
      let names = Member.folders(of: site.name, labels: site.labels)
      let trees = names.compactMap { folders[$0] }
      let sent = published + (site.report?.byStick == true ? [carried].compactMap(\.self) : [])
      site.digest = site.key.map { _ in shortDigest(trees) }
      site.isUnpublished = sent.contains { old in names.compactMap { old[$0] } == trees } ? nil : true
      site.noteUnansweredOrder()
      return site
    }
    view.commit = head
  }

  /// Takes what has arrived under a site's name; nil stands for something too large.
  ///
  /// - Parameter notBefore: a time at which the git host did not have it yet.
  /// - Returns: whether it is believed, and newer than the known one.
  mutating func receive(_ commit: [UInt8]?, as name: String, notBefore: Timestamp? = nil) throws -> Bool {
    var site = sites[name] ?? FleetSite(name: name)
    defer { sites[name] = site }
    func reject(_ reason: String) -> Bool {
      site.rejection = reason
      return false
    }
    guard let commit else { return reject("it is larger than \(SignedReport.maxBytes >> 10) KiB") }
    let report: SiteReport
    do { report = try SignedReport(commit: commit).report } catch { return reject("\(error)") }
    guard report.site == name, report.fleet == view.id else { return reject("it is of another site or fleet") }
    let known = report.key == site.key ?? site.claimant ? site.report : nil
    if known?.isReplaced(by: report, now: .wallClock()) == false { return false }
    let path = fleet.reportPath(name, key: report.key)
    try makeFolder(fleet.cache + "/reports")
    if report.byStick {
      try writeDurably(commit, to: path)
    } else {
      // Not flushed: after a power cut, the next heartbeat replaces it.
      try Data(commit).write(to: URL(filePath: path + ".new"))
      guard rename(path + ".new", path) == 0 else { throw diskError("replacing", path) }
    }
    if report.key != site.key {
      if let old = site.claimant, old != report.key { unlink(fleet.reportPath(name, key: old)) }
      site.claimant = report.key
      if site.key != nil {
        return reject("another key has signed it; if the site was installed again, accept it again")
      }
    }
    site.rejection = nil
    site.report = FleetSite.Summary(
      report, receivedAt: .wallClock(), notBefore: notBefore, after: known, heartbeat: view.settings.heartbeatSeconds)
    site.hasUnansweredOrder = nil
    site.noteUnansweredOrder()
    return true
  }

  func report(of name: String) -> SiteReport? { sites[name].flatMap { fleet.report(of: $0) } }

  mutating func forget(_ name: String) { sites[name] = nil }

  mutating func current() throws -> FleetView {
    try followBranch()
    view.sites = view.sites.compactMap { sites[$0.name] }
    if view.sites.count < sites.count {
      view.sites = sites.keys.sorted(by: NaturalOrder.precedes).compactMap { sites[$0] }
    }
    return view
  }

  /// The caller holds the lock.
  @discardableResult
  mutating func save() throws -> FleetView {
    try writeDurably(JSONWriter.encode(current()), to: fleet.viewPath)
    return view
  }
}

extension Fleet {
  fileprivate var viewPath: String { cache + "/view-2.json" }

  fileprivate func reportPath(_ site: String, key: String) -> String {
    "\(cache)/reports/\(site).\(shortDigest([key]))"
  }

  /// As the last command has left it.
  fileprivate func cachedView() -> FleetView? {
    (try? InputFile.read(viewPath, limit: 1 << 30)).flatMap { try? FleetView(json: $0) }
  }

  /// With the current branch, and the reports that were fetched so far.
  package func view() throws -> FleetView {
    if let cached = cachedView(), try cached.commit == head(), !cached.isUnpublished { return cached }
    let lock = try? FolderLock(in: cache, timeoutSeconds: 0)
    defer { withExtendedLifetime(lock) {} }
    var index = try FleetIndex(self)
    // A console reads the view again whenever it is saved.
    return try lock == nil || index.isNew || index.view.commit == head() ? index.current() : index.save()
  }

  /// It changes whenever `view` may.
  package var stamp: [Int] {
    [viewPath, git.folder + "/.git/refs/heads/main"].flatMap { path in
      var status = stat()
      return stat(path, &status) == 0 ? [status.st_mtim.tv_sec, status.st_mtim.tv_nsec] : []
    }
  }

  /// - Parameter key: nil for the accepted one, or else the one that asks to be.
  package func report(of site: FleetSite, key: String? = nil) -> SiteReport? {
    (key ?? site.key ?? site.claimant).flatMap { try? InputFile.read(reportPath(site.name, key: $0)) }.flatMap {
      try? SignedReport(commit: $0).report
    }
  }
}
