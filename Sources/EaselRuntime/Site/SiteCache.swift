import CSys
import EaselModel

/// A site in memory, brought up to date by the store's change feed: a reader that polls pays for what changed only.
package struct SiteCache {
  private var version: Int64 = -1
  private var objects = SiteIndex()

  package init() {}

  /// Brings the cache up to a transaction's state and returns it whole.
  package mutating func snapshot(from reader: any StoreReader) throws -> SiteSnapshot {
    let latest = try reader.latestVersion()
    if latest != version {
      let changes = version < 0 ? nil : try reader.changes(since: version)
      if let changes, changes.complete {
        objects.apply(changes)
        objects.pruneTasks()
      } else {
        try load(from: reader)
        // Sorting and indexing a large site leave holes in the heap.
        if objects[Host.self].count > 1000 { csys_trim_memory() }
      }
    }
    version = latest
    guard let site = objects[Site.self].first else {
      throw EaselError(
        .failed, .siteMissing, "the database contains no site: its creation was interrupted",
        advice: "remove the state directory and run: \(easel: "site init")")
    }
    return SiteSnapshot(
      version: version, site: site, now: .zero, objects: objects, lease: try reader.lease(), engineRuns: true
    ).at(.wallClock())
  }

  private mutating func load(from reader: any StoreReader) throws {
    objects = try SiteIndex(reading: reader, kinds: Kind.all.filter { $0 != .task })
    // Of the tasks, which are by far the most, only those that somebody may look at: the latest of each item.
    for operation in objects.recentOperations {
      for name in operation.status.steps.flatMap(\.items).compactMap(\.task) {
        if let task = try reader.record(.task, name: name) { objects.put(task) }
      }
    }
  }

}

extension UID {
  /// An identity that was never given before: 128 random bits.
  package static func fresh() -> UID {
    var generator = SystemRandomNumberGenerator()
    return UID(generator.next(), generator.next())
  }
}
