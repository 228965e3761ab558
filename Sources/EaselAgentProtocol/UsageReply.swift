/// What the host uses now.
package struct UsageReply: Codable, Sendable, Hashable {
  /// The busy share of all CPUs during the request, from 0 to 1; nil if /proc/stat is unreadable.
  package var cpu: Double?
  package var memoryBytes: Int64
  /// `MemAvailable`: free memory and the caches that the kernel can reclaim.
  package var availableMemoryBytes: Int64
  package var disks: [InventoryReply.Disk]

  package init(cpu: Double?, memoryBytes: Int64, availableMemoryBytes: Int64, disks: [InventoryReply.Disk]) {
    (self.cpu, self.memoryBytes, self.availableMemoryBytes, self.disks) = (
      cpu, memoryBytes, availableMemoryBytes, disks
    )
  }
}
