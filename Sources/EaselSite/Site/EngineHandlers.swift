import EaselAgentProtocol
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension GetEngine: HandledRequest {
  func handle(_ call: Call) throws -> EngineState {
    var lease = try call.store.read { try $0.lease() }
    let epoch = lease.epoch
    for _ in 0..<(waits ? 10 : 0) where !lease.isLed(in: call.directory) && lease.epoch == epoch {
      Wakeup().wait(milliseconds: 100)
      lease = try call.store.read { try $0.lease() }
    }
    let isLed = lease.isLed(in: call.directory)
    // One that was waited for may have come and gone.
    return EngineState(
      lease: lease, isLeading: isLed || lease.epoch != epoch, leader: isLed ? lease.leader : nil,
      end: isLed ? lease.hindrance(in: call.directory) : LocalSite.engineEnd(lease, in: call.directory))
  }
}

extension StartEngine: HandledRequest {
  func handle(_ call: Call) throws -> Timestamp? {
    let before = Timestamp.wallClock()
    if call.user.role < .operator, try call.snapshot.isMoving {
      if verifies { try call.require(.operator, to: "continue operations") }
      return nil
    }
    guard verifies else { return try call.site.ensureEngine() ? before : nil }
    try call.site.startEngine()
    return before
  }
}

extension PollCluster: HandledRequest {
  func handle(_ call: Call) throws -> Done {
    try call.poll(cluster: cluster, resumes: false, alsoSimulated: alsoSimulated)
    return Done()
  }
}

extension Call {
  func poll(cluster: String, resumes: Bool, alsoSimulated: Bool = false) throws {
    try site.poll(cluster: cluster, resumes: resumes, alsoSimulated: alsoSimulated) {
      say("waiting for the hosts of \(cluster) to respond, or for its test pods ...")
    }
  }
}

extension Lease {
  var leader: EngineLeader? {
    LeaseHolder(holder).map {
      EngineLeader(process: Int($0.pid), startedAt: $0.startedAt, build: $0.build, siteBuild: .current)
    }
  }
}
