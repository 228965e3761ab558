/// Something about a host's system that can break a cluster.
package enum HostTrait: String, Sendable, CaseIterable {
  /// Its sshd may then refuse Ed25519 keys.
  case fips
  /// NetworkManager's service for cloud images.
  case cloudSetup = "nm-cloud-setup"
  case multipath = "multipathd"
  /// Raspberry Pi OS starts its kernel without it. No kubelet runs there.
  case noMemoryCgroup = "no-memory-cgroup"
  /// Memory pages above 4 KiB, as on a Raspberry Pi 5.
  case largePages = "large-pages"
  /// Swap that is off, and that the next start turns on.
  case swapReturns = "swap-returns"
  /// No clock that runs while the power is off.
  case noClock = "no-clock"
}
