import EaselHosts
import EaselModel
import EaselRuntime
import EaselSimulation
import EaselSiteAPI

extension ListUnits: HandledRequest {
  func handle(_ call: Call) throws -> [HostUnit] {
    try call.read(host, simulated: { try $0.hostUnits }) { try await $0.hostUnits() }
  }
}

extension GetUsage: HandledRequest {
  func handle(_ call: Call) throws -> HostUsage {
    func usage(of simulated: SimulatedHost) throws -> HostUsage {
      // This fails for a host that is off.
      let own = try simulated.usage(at: .wallClock())
      return SimulatedMonitoring.usage(ofHost: host, in: try call.snapshot) ?? own
    }
    return try call.read(host, simulated: usage) { try await $0.usage() }
  }
}

extension GetUnitLog: HandledRequest {
  /// The agent reads any unit's journal and any file below /var/log. Others than administrators get those that it lists.
  func authorize(_ call: Call) throws {
    guard call.user.role < .administrator,
      try !ListUnits(host: host).handle(call).contains(where: { [$0.name, $0.shortName].contains(unit) })
    else { return }
    try call.require(.administrator, to: "read the log of \(unit.escapingControls.prefix(200))")
  }

  func handle(_ call: Call) throws -> HostLogPage {
    let lines = min(max(1, lines), 5000)
    let page = try call.read(host, simulated: { try $0.logPage(of: unit, after: cursor, lines: lines) }) {
      try await $0.log(of: unit, after: cursor, lines: lines)
    }
    return HostLogPage(lines: call.masked(page.lines), cursor: page.cursor)
  }
}

extension ProbeHost: HandledRequest {
  func handle(_ call: Call) throws -> Host {
    var host = try call.snapshot.require(Host.self, host)
    guard host.spec.transport != .simulated else { return host }
    let now = Timestamp.wallClock()
    do {
      let observed = try call.site.reading.ask(host) { try await HostAccess.observe($0) }
      (host.status.phase, host.status.lastSeen) = (.ready, now)
      (host.status.inventory, host.status.leftover) = (observed.inventory, observed.ownerCluster)
      if host.status.absence?.bootID != observed.bootID { host.status.absence = nil }
    } catch {
      let failure = HostErrorMeaning(error).failure
      host.status.phase = .notReady
      host.status.conditions.set("Reachable", .no, reason: failure.code, message: failure.message, at: now)
    }
    return host
  }
}

extension Call {
  /// Asks a host's agent, or the simulated world.
  fileprivate func read<T: Sendable>(
    _ name: String, simulated: (SimulatedHost) throws -> T, real: @escaping @Sendable (AgentClient) async throws -> T
  ) throws -> T {
    guard let host = try store.read({ try $0.object(Host.self, name: name) }) else {
      throw try snapshot.notFound(.host, name)
    }
    return try host.spec.transport == .simulated ? simulated(self.simulated(host)) : site.reading.ask(host, real)
  }

  /// The host as the simulated world has it on disk.
  func simulated(_ host: Host) throws -> SimulatedHost {
    guard let bytes = try store.read({ try $0.worldPart("host/\(host.uid)") }) else {
      return SimulatedHost(uid: host.uid, name: host.name, address: host.spec.address)
    }
    do {
      var simulated = try SimulatedHost(json: bytes)
      let machine = try host.status.machine.flatMap { name in try store.read { try $0.object(Machine.self, name: name) }
      }
      if let machine, machine.isControlPlane, let joined = machine.status.joinedAt {
        simulated.assumeControlPlane(since: joined)
      }
      return simulated
    } catch {
      throw EaselError(.failed, .badWorld, "reading host \(host.name) of the simulated world: \(error)")
    }
  }
}
