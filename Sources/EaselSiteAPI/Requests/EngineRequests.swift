package import EaselAgentProtocol
package import EaselModel

package struct GetEngine: SiteRequest {
  package static let kind = RequestKind<EngineState>.read(.viewer)
  /// Whether an engine that was just started gets a second to take the lease.
  package var waits: Bool
  package init(waits: Bool = false) { self.waits = waits }
}

package struct EngineState: Codable, Sendable {
  package var lease: Lease
  package var isLeading: Bool
  package var leader: EngineLeader?
  /// Why none leads, or why the leader does nothing.
  package var end: EngineEnd?
  package init(lease: Lease, isLeading: Bool, leader: EngineLeader?, end: EngineEnd?) {
    (self.lease, self.isLeading, self.leader, self.end) = (lease, isLeading, leader, end)
  }
}

/// The process that holds the lease.
package struct EngineLeader: Codable, Sendable, Hashable {
  package var process: Int
  package var startedAt: Timestamp?
  /// Nil for an engine that does not report it.
  package var build: Build?
  /// Of the program that handles requests.
  package var siteBuild: Build
  package init(process: Int, startedAt: Timestamp?, build: Build?, siteBuild: Build) {
    (self.process, self.startedAt, self.build, self.siteBuild) = (process, startedAt, build, siteBuild)
  }

  /// What to do if the engine is of another build. Both work on the same store, so nobody is locked out.
  package var buildAdvice: Advice? {
    guard build != siteBuild else { return nil }
    let leads = build.map { "Easel \($0)" } ?? "an older Easel"
    return
      "the engine runs \(leads), this is \(siteBuild): it exits when nothing is left to do and no console is open; to replace it now: kill \(process), then \(easel: "engine --until-idle")"
  }
}

/// Starts an engine unless one leads. The reply is when it was started; nil if it was not.
package struct StartEngine: SiteRequest {
  package static let kind = RequestKind<Timestamp?>.read(.viewer)
  /// Whether it fails if the engine ends again at once, or if the one that leads does nothing.
  package var verifies: Bool
  package init(verifies: Bool = false) { self.verifies = verifies }
}

/// Has the engine poll a cluster and run its check now, and waits for the result. It continues no interrupted operation.
package struct PollCluster: SiteRequest {
  package static let kind = RequestKind<Done>.read(.viewer)
  package var cluster: String
  /// Whether an engine is started for a simulated site too.
  package var alsoSimulated: Bool
  package init(cluster: String, alsoSimulated: Bool = false) {
    (self.cluster, self.alsoSimulated) = (cluster, alsoSimulated)
  }
}

extension Advice {
  /// For operations that wait for an engine.
  package static func standstill(of operations: [Operation]) -> Advice {
    let what = operations.count == 1 ? "\(operations[0].name) is" : "\(operations.count) operations are"
    return "no engine is running, so \(what) waiting; start one with: \(easel: "engine --until-idle")"
  }
}
