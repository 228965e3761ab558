internal import CSys
internal import EaselModel
internal import EaselSiteAPI

/// The newest state of a site for the screens, and where the next read continues.
package struct SiteFeed: Sendable {
  let view: SiteView
  private let position: FeedPosition
  /// Incremented with every new view.
  let serial: Int

  static let keptEvents = SiteUpdate.feedLimit

  /// Reads the site with one request. Blocks. Reuses unchanged parts of `last`.
  static func read(_ site: any SiteClient, after last: SiteFeed?) throws -> SiteFeed {
    let known = last?.position ?? FeedPosition()
    let update = try site.send(GetSnapshot(feed: known))
    let details = SiteView.Details(
      user: update.user, leader: update.leader, content: update.content, writeError: update.writeError,
      monitoring: update.monitoring ?? last?.view.details.monitoring ?? Monitoring())
    if let last, update.events.isEmpty, update.audit.isEmpty, last.view.snapshot.isSame(as: update.snapshot),
      last.view.details == details
    {
      return last.at(update.snapshot)
    }
    var view = SiteView(
      update.snapshot, events: Array((update.events.reversed() + (last?.view.events ?? [])).prefix(keptEvents)),
      audit: Array((update.audit.reversed() + (last?.view.audit ?? [])).prefix(keptEvents)), after: last?.view)
    view.details = details
    // The first diagnosis of a large site leaves holes in the heap.
    if last == nil, update.snapshot.hosts.count > 1000 { csys_trim_memory() }
    var position = FeedPosition(
      event: update.events.last?.sequence ?? known.event, audit: update.audit.last?.sequence ?? known.audit)
    position.monitoring = update.monitoringVersion
    return SiteFeed(view: view, position: position, serial: (last?.serial ?? 0) + 1)
  }

  /// What can be said of a large site before it is read whole; nil for others.
  static func summary(of site: any SiteClient) throws -> SiteFeed? {
    let glance: SiteSnapshot?
    // A site of an earlier release refuses the limit.
    do { glance = try site.send(GetSummary(limit: 100)) } catch { glance = try site.send(GetSummary()) }
    return glance.map { SiteFeed(view: SiteView($0), position: FeedPosition(), serial: 0) }
  }

  /// Whether the same is to be seen.
  func isSame(as other: SiteFeed) -> Bool {
    serial == other.serial && view.now == other.view.now && view.snapshot.engineRuns == other.view.snapshot.engineRuns
      && view.snapshot.lacksEngine == other.view.snapshot.lacksEngine
  }

  /// The same state at a later time, from `snapshot`. Displayed times have a resolution of a second.
  private func at(_ snapshot: SiteSnapshot) -> SiteFeed {
    if view.now.milliseconds / 1000 == snapshot.now.milliseconds / 1000 { return self }
    return SiteFeed(view: view.at(snapshot), position: position, serial: serial)
  }
}

extension SiteFeed {
  /// The same state at another real time; nil if more than the clock has changed and the site must be read.
  func at(_ real: Timestamp) -> SiteFeed? {
    let later = view.snapshot.at(real)
    return view.snapshot.isSame(as: later) ? at(later) : nil
  }

  /// When the screen may change without a write to the site: at the next second of a real clock; on a simulated site
  /// when the engine's lease expires, or earlier while an engine is starting or was killed.
  func nextChange(after real: Timestamp) -> Timestamp? {
    if !view.isSimulated { return Timestamp(milliseconds: (real.milliseconds / 1000 + 1) * 1000) }
    guard view.snapshot.engineRuns else { return view.snapshot.engineExpectedUntil }
    let end = view.snapshot.lease.expiresAt
    return view.snapshot.isMoving ? min(end, real.adding(seconds: 1)) : end
  }
}

extension SiteSnapshot {
  /// Whether only the time differs: same store version, engine state and minute, as findings also begin with time alone.
  fileprivate func isSame(as other: SiteSnapshot) -> Bool {
    version == other.version && engineRuns == other.engineRuns && engineEnd == other.engineEnd
      && lacksEngine == other.lacksEngine
      && lease.epoch == other.lease.epoch
      && now.milliseconds / 60_000 == other.now.milliseconds / 60_000
  }
}
