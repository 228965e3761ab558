import EaselAgentProtocol

/// Measures the use of CPUs, memory and disks.
struct UsageSampler {
  /// The kernel counts CPU time in hundredths of a second.
  static let window = Duration.milliseconds(400)

  func read() async throws -> UsageReply {
    let before = CPUTimes(Files.text("/proc/stat") ?? "")
    try await Task.sleep(for: Self.window)
    let after = CPUTimes(Files.text("/proc/stat") ?? "")
    let inventory = HostInventory()
    let memory = inventory.memory()
    var reply = UsageReply(
      cpu: before.flatMap { after?.busyFraction(since: $0) }, memoryBytes: memory["MemTotal"] ?? 0,
      availableMemoryBytes: memory["MemAvailable"] ?? memory["MemFree"] ?? 0, disks: inventory.disks())
    reply.history = LoadRecorder.history
    return reply
  }
}

/// The ticks of all CPUs since boot, from the first line of /proc/stat.
struct CPUTimes: Equatable {
  var busy: Double
  var idle: Double

  /// The columns are user, nice, system, idle, iowait, irq, softirq and steal; guest time is part of user (proc_stat(5)).
  init?(_ stat: String) {
    let words = stat.prefix { $0 != "\n" }.split(separator: " ")
    let ticks = words.dropFirst().prefix(8).compactMap { UInt64($0) }.map { Double($0) }
    guard words.first == "cpu", ticks.count == 8 else { return nil }
    idle = ticks[3] + ticks[4]
    busy = ticks[0] + ticks[1] + ticks[2] + ticks[5] + ticks[6] + ticks[7]
  }

  /// Nil if no tick has passed. The counter of iowait can decrease.
  func busyFraction(since earlier: CPUTimes) -> Double? {
    let (busy, idle) = (max(0, busy - earlier.busy), max(0, idle - earlier.idle))
    return busy + idle > 0 ? busy / (busy + idle) : nil
  }
}
