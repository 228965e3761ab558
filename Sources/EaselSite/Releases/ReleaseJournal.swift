import EaselAgentProtocol
import EaselContent
import EaselFiles
import EaselModel
import EaselRuntime
import EaselSiteAPI

/// `releases/journal.json` in the state directory: which release runs the site, and how far an upgrade is. Each step replaces the file
/// as a whole, so a power cut leaves the step before or the step after. The installed package of any later release reads it too: add
/// fields, but never change one.
struct ReleaseJournal: Codable, Equatable {
  struct Release: Codable, Equatable {
    var version: ReleaseNumber
    /// Below `releases`.
    var folder: String
    var actor: String
    /// How often a trial of it has begun.
    var attempts = 0
  }

  /// Nil until the site has upgraded itself. It runs unless the installed package is as new.
  var current: Release?
  /// It waits for its trial, or is in it.
  var next: Release?
  /// Whether `next` may have written to the store.
  var isInTrial = false
  var failure: SiteRelease.Failure?
  /// Since when the agents are being upgraded to `current`; nil once all have it.
  var agentsSince: Timestamp?

  static let running = ReleaseNumber(Build.current.version)

  /// Empty if there is none, or if this user cannot read it.
  init(in directory: StateDirectory) {
    guard let bytes = try? InputFile.read(directory.releases + "/journal.json"), let stored = try? Self(json: bytes)
    else {
      return
    }
    self = stored
  }

  func write(in directory: StateDirectory) throws {
    try writeDurably(JSONWriter.encode(self), to: directory.releases + "/journal.json", mode: 0o600)
  }

  /// Whether this process is of an earlier release than the site's.
  var isAhead: Bool { current.map { release in Self.running.map { $0 < release.version } ?? false } ?? false }

  /// - Throws: `SiteUpgrading` while a change would be lost with a rollback, or would be written by an earlier release.
  func requireSettled() throws {
    guard isInTrial || isAhead, let release = isInTrial ? next : current else { return }
    throw EaselError(
      .conflict, .siteUpgrading,
      isInTrial ? "the site is trying Easel \(release.version)" : "the site now runs Easel \(release.version)",
      advice: isInTrial ? "try again in a minute" : "start Easel again")
  }
}

extension StateDirectory {
  var releases: String { path + "/releases" }

  func program(of release: ReleaseJournal.Release) -> String { "\(releases)/\(release.folder)/easel" }
}
