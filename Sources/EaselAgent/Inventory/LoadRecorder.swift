import EaselAgentProtocol
import Synchronization

/// Keeps the load of the last hour in memory, so that a site sees it although no engine ran, and no disk is written for it.
package enum LoadRecorder {
  private static let samples = Mutex<[LoadSample]>([])

  /// Oldest first.
  static var history: [LoadSample] { samples.withLock { $0 } }

  /// Records a sample each minute, until it is cancelled.
  package static func run() async throws {
    var before = CPUTimes(Files.text("/proc/stat") ?? "")
    while true {
      try await Task.sleep(for: .seconds(60))
      let (after, memory) = (CPUTimes(Files.text("/proc/stat") ?? ""), HostInventory().memory())
      let available = Double(memory["MemAvailable"] ?? memory["MemFree"] ?? 0) / Double(memory["MemTotal"] ?? 0)
      let sample = LoadSample(cpu: before.flatMap { after?.busyFraction(since: $0) } ?? 0, memory: 1 - available)
      samples.withLock { $0 = ($0 + [sample]).suffix(LoadSample.limit) }
      before = after
    }
  }
}
