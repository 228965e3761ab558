import EaselModel

/// Creates the site, and starts and inspects its engine. The queries are cheap enough for the UI thread.
package protocol SiteService: Sendable {
  /// Creates a site and opens it.
  func create(_ choice: SiteChoice, as actor: Actor) async throws -> any SiteAccess
  /// Starts an engine unless one is running. Blocks.
  func ensureEngine() throws
  /// The process of a lease holder; nil if unknown.
  func leader(holder: String) -> (process: Int, startedAt: Timestamp)?
  /// Whether the process that holds the lease has ended or cannot continue.
  func isLeaderGone(of lease: Lease) -> Bool
  /// The build of a lease holder, if it differs from this program's.
  func otherBuild(holder: String) -> OtherBuild?
  /// Tells the engine which cluster is on the screen, so that it polls that one more often.
  func show(cluster: UID?)
}

extension SiteService {
  package func show(cluster: UID?) {}
}

/// The kinds of site on the start page.
package enum SiteChoice: Sendable, Hashable {
  /// Simulated hosts, to try Easel.
  case simulated(hosts: Int)
  /// This machine as the first host.
  case thisMachine
  /// An empty site; hosts are added over SSH.
  case overSSH
}

/// A leading engine of another build than this console.
package struct OtherBuild: Sendable, Hashable {
  /// The builds of the engine and the console; nil for an engine that does not report it.
  package var engine: String?
  package var own: String
  package var process: Int

  package init(engine: String?, own: String, process: Int) {
    (self.engine, self.own, self.process) = (engine, own, process)
  }
}
