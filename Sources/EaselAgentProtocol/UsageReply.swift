import EaselModel

/// What the host uses now.
package struct UsageReply: Codable, Sendable, Hashable {
  /// The busy share of all CPUs during the request, from 0 to 1; nil if /proc/stat is unreadable.
  package var cpu: Double?
  package var memoryBytes: Int64
  /// `MemAvailable`: free memory and the caches that the kernel can reclaim.
  package var availableMemoryBytes: Int64
  package var disks: [Inventory.Disk]
  /// The averages of the last minutes, oldest first; nil from agents that keep none.
  package var history: [LoadSample]?

  package init(cpu: Double?, memoryBytes: Int64, availableMemoryBytes: Int64, disks: [Inventory.Disk]) {
    (self.cpu, self.memoryBytes, self.availableMemoryBytes, self.disks) = (
      cpu, memoryBytes, availableMemoryBytes, disks
    )
  }
}

/// The use of CPUs and memory during one minute, in percent.
package struct LoadSample: Codable, Sendable, Hashable {
  /// How many are kept: an hour.
  package static let limit = 60
  package var cpu: Int
  package var memory: Int

  /// - Parameters: shares from 0 to 1.
  package init(cpu: Double, memory: Double) {
    func percent(_ share: Double) -> Int { share.isFinite ? Int((min(1, max(0, share)) * 100).rounded()) : 0 }
    (self.cpu, self.memory) = (percent(cpu), percent(memory))
  }
}
