import CSys
import EaselEngine
import EaselModel
import EaselProcess

/// An engine process: waits for the lease, leads while it has it, and ends or follows when it has not.
package final class EngineProcess {
  private let directory: StateDirectory
  private let store: any SiteStore
  private let options: EngineOptions
  private let log: EngineLog
  private let leadership: Leadership
  /// The database that was opened; nil of a site in memory.
  private let database: FileIdentity?
  /// Held while this process waits for the lease, unless it would exit when it is idle.
  private var standby: PresenceLock?
  private var spacePause = EngineProcess.firstPause
  private static let firstPause: Int64 = 250
  /// What this process has done while it led.
  package private(set) var statistics = EngineStatistics()

  package init(directory: StateDirectory, store: any SiteStore, options: EngineOptions, log: EngineLog) {
    (self.directory, self.store, self.options, self.log) = (directory, store, options, log)
    leadership = Leadership(store: store, directory: directory)
    database = FileIdentity(directory.database)
  }

  /// Runs until it is told to stop, or (with `untilIdle`) until no operation can go on.
  ///
  /// - Throws: `SiteReplaced` when the state directory was removed, or another one put in its place.
  package func run(until stop: () -> Bool) throws {
    do {
      try work { stop() || isReplaced }
    } catch {
      if !isReplaced { throw error }
    }
    guard isReplaced else { return }
    throw EaselError(
      .failed, .siteReplaced, "the state directory \(directory.path) was removed or replaced while its engine ran",
      advice: "start another engine with: \(easel: "engine")")
  }

  private var isReplaced: Bool { database != nil && FileIdentity(directory.database) != database }

  private func work(until stop: () -> Bool) throws {
    var seen: Lease?
    while !stop() {
      do {
        if try leadership.acquire() {
          if try lead(until: stop) { return }
          seen = nil
          continue
        }
      } catch let error as EaselError where error.is(.storeBusy) {
        // Somebody sits on the write lock, perhaps a leader that was stopped inside a transaction: it cannot be overtaken.
        log.write("waiting: \(error.message)")
        continue
      } catch let error as EaselError where error.is(.diskFull) {
        waitForSpace(error, until: stop)
        continue
      }
      if let other = leadership.other, seen != other {
        let isRenewed = seen?.epoch == other.epoch && seen?.holder == other.holder
        // One that renews its lease stays, and sees what this engine was started for. One that was told to end gives it back
        // instead, whatever is left to do: that is then for this engine.
        if isRenewed, options.untilIdle { return }
        if !isRenewed { log.write("waiting: \(other.holder) leads under epoch \(other.epoch)") }
        seen = other
      }
      if !options.untilIdle, standby == nil { standby = PresenceLock(.standby, in: directory) }
      Wakeup().wait(milliseconds: 100)
    }
  }

  /// - Returns: whether the process is to end.
  private func lead(until stop: () -> Bool) throws -> Bool {
    standby = nil
    let epoch = leadership.epoch ?? 0
    log.write("leads under epoch \(epoch)")
    EngineEnd.forget(in: directory)
    do {
      let loop = try EngineRun(
        directory: directory, store: store, leadership: leadership, options: options, log: log)
      defer {
        statistics = loop.statistics
        if loop.statistics.commits > 0 { spacePause = Self.firstPause }
        loop.end()
      }
      try loop.run(until: stop)
      log.write("exiting: \(stop() ? "requested" : "nothing is left to do")")
      return true
    } catch let error as EaselError where error.is(.leadershipLost) {
      leadership.forget()
      log.write("no longer leads: \(error.message)")
      return options.untilIdle
    }
  }

  /// What hosts do goes on without us, and is asked for when this process leads again.
  private func waitForSpace(_ error: EaselError, until stop: () -> Bool) {
    if spacePause == Self.firstPause { log.write("waiting for disk space: \(error.message)") }
    while !stop() {
      Wakeup().wait(milliseconds: spacePause)
      spacePause = min(spacePause * 2, 5000)
      guard leadership.epoch != nil else { return }
      do {
        try leadership.renew()
        return log.write("continuing: there is disk space again")
      } catch let error as EaselError where error.is(.diskFull, .storeBusy) {
        continue
      } catch {
        // Told by whoever tries next.
        return
      }
    }
  }
}

/// Tells a file from another one that took its name.
package struct FileIdentity: Equatable, Sendable {
  private var device: UInt64
  private var number: UInt64

  package init?(_ path: String) {
    var status = csys_status()
    guard csys_status_of(path, true, &status) == 0 else { return nil }
    (device, number) = (status.device, status.inode)
  }
}
