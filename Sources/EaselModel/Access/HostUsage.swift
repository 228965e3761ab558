/// One sample of what a host uses now. It is read on request and never stored.
package struct HostUsage: Codable, Sendable, Hashable {
  /// A used part of a capacity, in bytes.
  package struct Amount: Codable, Sendable, Hashable {
    package var usedBytes: Int64
    package var totalBytes: Int64

    package init(usedBytes: Int64, totalBytes: Int64) { (self.usedBytes, self.totalBytes) = (usedBytes, totalBytes) }

    /// From 0 to 1.
    package var fraction: Double { totalBytes > 0 ? min(1, max(0, Double(usedBytes) / Double(totalBytes))) : 0 }
  }

  /// The busy share of all CPUs, from 0 to 1; nil if the agent does not report it.
  package var cpu: Double?
  /// Without caches that the kernel can reclaim; nil if the agent does not report it.
  package var memory: Amount?
  package var disks: [Inventory.Disk]

  package init(cpu: Double?, memory: Amount?, disks: [Inventory.Disk]) {
    (self.cpu, self.memory, self.disks) = (cpu, memory, disks)
  }

  /// The disk that will be full first.
  package var fullestDisk: Inventory.Disk? { disks.max { $0.usage.fraction < $1.usage.fraction } }
}

extension Inventory.Disk {
  package var usage: HostUsage.Amount { HostUsage.Amount(usedBytes: totalBytes - freeBytes, totalBytes: totalBytes) }
}
