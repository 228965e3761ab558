package import EaselModel

extension SimulatedHost {
  /// A load that follows from the host's role and its running tasks, and varies a little with the time.
  ///
  /// - Throws: `HostUnreachable` while the host is down or cut off.
  package func usage(at now: Timestamp) throws -> HostUsage {
    try requireAnswer()
    let inventory = observation.inventory
    let base: (cpu: Double, memory: Double) =
      runsControlPlane ? (0.14, 0.27) : owner != nil ? (0.06, 0.14) : (0.01, 0.04)
    let phase = name.utf8.reduce(Int64(0)) { $0 + Int64($1) } + now.milliseconds / 2000
    let jitter = Double(abs(phase * 7 % 11)) / 200
    let total = inventory?.memoryBytes ?? 0
    return HostUsage(
      cpu: min(1, base.cpu + jitter + 0.3 * Double(running.count)),
      memory: HostUsage.Amount(usedBytes: Int64(Double(total) * (base.memory + jitter / 5)), totalBytes: total),
      disks: inventory?.disks ?? [])
  }
}
