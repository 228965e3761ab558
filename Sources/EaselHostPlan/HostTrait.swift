/// Something about a host's system that lets a cluster be created, but can break it later.
package enum HostTrait: String, Sendable, CaseIterable {
  /// Its sshd may then refuse Ed25519 keys.
  case fips
  /// NetworkManager's service for cloud images.
  case cloudSetup = "nm-cloud-setup"
  case multipath = "multipathd"
}
