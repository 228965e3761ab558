internal import EaselEngine
package import EaselModel

/// What intents that are planned one after another lead to.
package struct Rehearsal {
  private var start: SiteSnapshot
  private var last: SimulatedSite?
  private var ids = 0

  package init(of site: SiteSnapshot) { start = site }

  /// The site as the last intent left it, as far as it got.
  package func site() throws -> SiteSnapshot {
    guard let last else { return start }
    var site = try last.snapshot()
    (site.site, site.lease, site.engineRuns) = (start.site, start.lease, start.engineRuns)
    return site
  }

  /// Admits an intent whose operation depends on no other object.
  ///
  /// - Returns: also the site without its objects.
  mutating func admitAlone(_ intent: Intent, as actor: Actor) throws -> (Admitted, SiteSnapshot) {
    (start, last) = (try site(), nil)
    var empty = start
    let admitted = try Admission.admit(intent, as: actor, in: empty, now: start.now, newUID: { newUID() })
    empty.objects = SiteIndex()
    // The first operation of a restored site names those that continue.
    if start.site.takeOver != nil { empty.operations = start.operations }
    return (admitted, empty)
  }

  /// Takes over the hosts and operations that such an intent has led to.
  mutating func add(_ result: SiteSnapshot) {
    for host in result.hosts { start.hosts.put(host) }
    for operation in result.operations { start.operations.put(operation) }
  }

  mutating func leads(to copy: SimulatedSite) { last = copy }

  /// Profiles and accounts, which come without an operation: what follows may use them.
  mutating func take(_ admitted: Admitted) throws {
    for profile in admitted.writes.of(Profile.self) { start.profiles.put(profile) }
    for account in admitted.writes.of(Account.self) { start.accounts.put(account) }
    try last?.store.write(epoch: nil) { writer in
      for record in admitted.writes where [.profile, .account].contains(record.kind) {
        try writer.put(record, expecting: nil)
      }
    }
  }

  mutating func newUID() -> UID {
    ids += 1
    return UID("preview-\(ids)")
  }
}
