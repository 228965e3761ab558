import EaselContent
import EaselFleet
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI

/// The release of Easel that an order names. It comes before the definitions, which may have fields that only it can read.
extension SiteSync {
  /// Nil if the site has that release, or a later one.
  func followRelease(of order: Order, _ supply: OrderSupply, as signer: String) throws -> Outcome? {
    let journal = ReleaseJournal(in: site.directory)
    if journal.isInTrial, let next = journal.next { return (.applying, "Easel \(next.version) is in its trial") }
    guard let wanted = order.member.easel, let running = ReleaseJournal.running, running < wanted else { return nil }
    if journal.next?.version == wanted {
      try site.ensureEngine()
      return (.applying, "Easel \(wanted) is tried as soon as no operation runs")
    }
    let items = supply.content.directory.index.files(ofEasel: wanted, arch: Pull.ownArchitecture)
    guard !items.isEmpty else {
      throw EaselError(
        .refused, .versionNotFound, "the fleet's content has no Easel \(wanted) for \(Pull.ownArchitecture)")
    }
    // Another build of that release may work.
    if let failure = journal.failure, failure.build == SiteUpgrade.folder(of: wanted, items) {
      return (.failed, "Easel \(wanted) was rolled back: \(failure.reason)")
    }
    let missing = try supply.bring(items)
    if let held = try hold(of: order, signer: signer, changes: "upgrade to Easel \(wanted)") { return held }
    guard missing.isEmpty else {
      throw EaselError(
        .refused, .contentMissing, "it waits for Easel \(wanted), from a stick or from the fleet's contentURL")
    }
    try SiteUpgrade.request(wanted, items, at: site, as: Actor(name: signer.oneLine(150) + OrderPlan.actorSuffix))
    return (.applying, "Easel \(wanted) is tried as soon as no operation runs")
  }

  /// Nil unless the order names a release that some agents lack.
  func agentProgress(of order: Order) throws -> Outcome? {
    guard order.member.easel != nil, ReleaseJournal(in: site.directory).agentsSince != nil,
      case let hosts = try site.snapshot().hostsWithOlderAgents, !hosts.isEmpty
    else { return nil }
    return (
      hosts.contains(where: \.takesChanges) ? .applying : .waiting,
      "the agents of \(abridged(hosts.map(\.name))) follow"
    )
  }

  /// Lets a release be tried again that was rolled back.
  ///
  /// - Returns: whether there was one.
  func forgetFailedRelease() throws -> Bool {
    guard ReleaseJournal(in: site.directory).failure != nil else { return false }
    let lock = try site.directory.releaseLock(waiting: 0)
    defer { withExtendedLifetime(lock) {} }
    var journal = ReleaseJournal(in: site.directory)
    journal.failure = nil
    try journal.write(in: site.directory)
    return true
  }
}
