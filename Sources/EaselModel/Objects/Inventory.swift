/// The inventory of a host, as reported by its agent.
package struct Inventory: Codable, Sendable, Hashable {
  package struct Disk: Codable, Sendable, Hashable {
    package var mountPoint: String
    package var totalBytes: Int64
    package var freeBytes: Int64

    package init(mountPoint: String, totalBytes: Int64, freeBytes: Int64) {
      (self.mountPoint, self.totalBytes, self.freeBytes) = (mountPoint, totalBytes, freeBytes)
    }
  }

  package struct Interface: Codable, Sendable, Hashable {
    package var name: String
    package var hardwareAddress: String
    /// Addresses with prefix length, for example `10.0.0.5/24`.
    package var addresses: [String]
    package var up: Bool

    package init(name: String, hardwareAddress: String, addresses: [String], up: Bool) {
      (self.name, self.hardwareAddress, self.addresses, self.up) = (name, hardwareAddress, addresses, up)
    }
  }

  package var hostname: String
  package var architecture: String
  package var operatingSystem: String
  package var kernel: String
  package var cpuCount: Int
  package var memoryBytes: Int64
  /// `v1`, `hybrid` or `v2`.
  package var cgroupMode: String
  /// Whether the host may raise priorities against the out-of-memory killer (CAP_SYS_RESOURCE).
  package var canSetOOMScore: Bool
  package var swapBytes: Int64
  package var hasKernelModules: Bool
  package var machineID: String
  package var productUUID: String
  package var disks: [Disk]
  package var interfaces: [Interface]
  /// The offset of the host's clock from ours, in seconds; nil if not measured.
  package var clockSkewSeconds: Double?
  /// The directory below which programs are installed; nil if the agent reports none.
  package var installPrefix: String?
  /// Nil unless the host is a box.
  package var appliance: ApplianceStatus? {
    get { boxedAppliance?.value }
    set { boxedAppliance = newValue.map { Boxed($0) } }
  }
  private var boxedAppliance: Boxed<ApplianceStatus>?
  /// The programs and kernel modules that a node may need and the host lacks; nil for none, on a member, and from an older agent.
  package var missing: [String]?
  /// `apt-get`, `dnf`, `yum` or `zypper`; nil for none of them.
  package var packageManager: String?
  /// `SELinux enforcing`, `SELinux permissive`, `AppArmor`, or `AppArmor stacking` where it adds a second label to containers.
  package var securityModule: String?
  /// `fips`, `nm-cloud-setup` or `multipathd`; nil for none, and from an older agent.
  package var traits: [String]?
  /// True if an update takes effect only after a reboot; otherwise nil.
  package var rebootRequired: Bool?
  /// The IPv4 addresses with a limited lifetime, as DHCP clients set them; nil for none.
  package var leasedAddresses: [String]?

  private enum CodingKeys: String, CodingKey {
    case hostname, architecture, operatingSystem, kernel, cpuCount, memoryBytes, cgroupMode, canSetOOMScore, swapBytes
    case hasKernelModules, machineID, productUUID, disks, interfaces, clockSkewSeconds, installPrefix
    case boxedAppliance = "appliance"
    case missing, packageManager, securityModule, traits, rebootRequired, leasedAddresses
  }

  /// Without prefix lengths, and without those of the loopback interface and the pod network.
  package var addresses: [String] {
    interfaces.filter { !["lo", "cni0", "easel-vxlan"].contains($0.name) }.flatMap(\.addresses).map {
      String($0.prefix { $0 != "/" })
    }
  }

  package init(
    hostname: String, architecture: String, operatingSystem: String, kernel: String, cpuCount: Int, memoryBytes: Int64,
    cgroupMode: String, canSetOOMScore: Bool, swapBytes: Int64, hasKernelModules: Bool, machineID: String,
    productUUID: String, disks: [Disk], interfaces: [Interface], clockSkewSeconds: Double?
  ) {
    self.hostname = hostname
    self.architecture = architecture
    self.operatingSystem = operatingSystem
    self.kernel = kernel
    self.cpuCount = cpuCount
    self.memoryBytes = memoryBytes
    self.cgroupMode = cgroupMode
    self.canSetOOMScore = canSetOOMScore
    self.swapBytes = swapBytes
    self.hasKernelModules = hasKernelModules
    self.machineID = machineID
    self.productUUID = productUUID
    self.disks = disks
    self.interfaces = interfaces
    self.clockSkewSeconds = clockSkewSeconds
  }
}

extension Inventory {
  /// Of all disks together.
  package var diskBytes: (total: Int64, free: Int64) {
    disks.reduce((0, 0)) { ($0.total + $1.totalBytes, $0.free + $1.freeBytes) }
  }

  /// The used share, 0...1, of the fullest disk; nil if there is none.
  package var fullestDisk: Double? {
    disks.filter { $0.totalBytes > 0 }.map { Double($0.totalBytes - $0.freeBytes) / Double($0.totalBytes) }.max()
  }
}
