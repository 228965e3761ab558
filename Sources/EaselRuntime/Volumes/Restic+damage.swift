import EaselModel
import EaselProcess

/// A new snapshot refers to the data that the repository's index lists, without reading it. So whatever a target has lost or damaged
/// must leave that index, or no later backup could be restored either.
extension Restic {
  /// How much of a repository is read after each backup. restic chooses the files at random.
  private static let sampleSize = "256M"

  /// Creates the repository, or takes missing and truncated files out of its index.
  ///
  /// - Returns: how many there were.
  func prepare(_ target: VolumeTarget) async throws -> Int {
    do { return try await run(["repair", "index"], at: target).lostFiles } catch let failure as Failure {
      if failure.status == .exited(Failure.noRepository) {
        try await run(["init"], at: target)
      } else if failure.status != .exited(Failure.locked) || failure.error.message.contains("locked exclusively") {
        // Someone else's shared lock does not keep a backup from running.
        throw failure
      }
      return 0
    }
  }

  /// Reads a sample of the repository, and takes the damaged data out of it.
  ///
  /// - Returns: the number of damaged files.
  func scrub(_ target: VolumeTarget) async throws -> Int {
    do {
      try await run(["check", "--with-cache", "--read-data-subset", Self.sampleSize], at: target, writes: false)
      return 0
    } catch let failure as Failure where failure.output.result.num_errors.int ?? 0 > 0 {
      // Its other errors are those of snapshots that have lost data earlier.
      let ids = (failure.output.result.broken_packs.array ?? []).compactMap(\.string).filter {
        $0.allSatisfy(\.isHexDigit)
      }
      if !ids.isEmpty { try await run(["repair", "packs"] + ids, at: target) }
      return ids.count
    }
  }
}

extension Restic.Failure {
  /// Whether a backup has failed because the snapshot before it lacks data. One that reads all files again does not need that.
  var isOfDamagedParent: Bool {
    ["not found in the repository index", "the repository could be damaged"].contains { error.message.contains($0) }
  }
}
