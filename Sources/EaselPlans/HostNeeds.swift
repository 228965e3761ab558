internal import EaselHostPlan
package import EaselModel

/// What a host lacks for a Kubernetes version, and how to get it.
package struct HostNeeds: Sendable {
  private let missing: [HostRequirement]
  private let inventory: Inventory?

  /// - Parameter version: nil for the default one.
  package init(_ inventory: Inventory?, for version: KubernetesVersion? = nil) {
    self.inventory = inventory
    let names = inventory?.missing ?? []
    let version = version ?? KubernetesVersion(major: 1, minor: VersionTable.current.defaultMinor, patch: 0)
    missing = names.isEmpty ? [] : Self.requirements(of: version).filter { names.contains($0.name) }
  }

  static func requirements(of version: KubernetesVersion) -> [HostRequirement] {
    HostRequirement.all.filter {
      $0.kind != .programOfSomeVersions || version.knownMinor.hostPrograms.contains($0.name)
    }
  }

  package var names: [String] { missing.map { $0.kind == .module ? "the module \($0.name)" : $0.name } }

  /// Whether the host cannot be a node as it is.
  package var blocksJoining: Bool { missing.contains { $0.kind != .optionalProgram } }

  /// Nil if nothing is missing, or the host has no package manager that Easel knows.
  package var installation: PackagesInput? {
    guard let inventory, inventory.appliance == nil, let manager = inventory.packageManager, !missing.isEmpty else {
      return nil
    }
    let input = PackagesInput(
      manager: manager, packages: Set(missing.map { $0.package(for: manager, kernel: inventory.kernel) }).sorted())
    return (try? input.validate()).map { input }
  }

  /// Nil if nothing is missing.
  package func report(host: String) -> String? {
    guard !missing.isEmpty else { return nil }
    return "\(host) lacks \(names.joined(separator: ", "))"
      + (installation.map { "; as root there: \($0.commandLine)" } ?? "")
  }

  /// What may go wrong on the host although a cluster can be created.
  package func warnings(host: String) -> [String] {
    appArmorWarnings(host: host) + (inventory?.traits ?? []).compactMap { HostTrait(rawValue: $0)?.warning(host: host) }
  }

  private func appArmorWarnings(host: String) -> [String] {
    guard inventory?.securityModule == "AppArmor stacking" else { return [] }
    let setting = "kernel.apparmor_restrict_unprivileged_unconfined=0"
    return [
      "AppArmor on \(host) may deny signals inside containers, which crashes nslookup and others. To lift that restriction for the "
        + "whole host, as root there: echo \(setting) >/etc/sysctl.d/99-containers.conf && sysctl \(setting)"
    ]
  }
}

extension Inventory {
  func has(_ trait: HostTrait) -> Bool { traits?.contains(trait.rawValue) == true }
}

extension HostTrait {
  static let memoryCgroupAdvice =
    "Add cgroup_enable=memory to the kernel's command line, and reboot. On a Raspberry Pi, that is the only line of "
    + "/boot/firmware/cmdline.txt"

  fileprivate func warning(host: String) -> String {
    switch self {
    case .fips:
      "\(host) is in FIPS mode, and may refuse the site's own key, which is of the type Ed25519. To let operations continue "
        + "without you, give the user that runs the engine an ECDSA or RSA key for it"
    case .cloudSetup:
      "nm-cloud-setup on \(host) adds a routing table that can bypass the routes to pods. As root there: "
        + "systemctl disable --now nm-cloud-setup.service nm-cloud-setup.timer && reboot"
    case .multipath:
      "multipathd on \(host) takes the devices of storage such as Longhorn, whose volumes then do not mount. If you add such "
        + "storage and have no multipath disks, as root there: systemctl disable --now multipathd.socket multipathd.service"
    case .noMemoryCgroup: "\(host) has no memory cgroup, without which no kubelet starts. \(Self.memoryCgroupAdvice)"
    case .largePages:
      "\(host) has memory pages above 4 KiB, with which many images end with \"Unsupported system page size\". On a "
        + "Raspberry Pi 5, add the line kernel=kernel8.img to /boot/firmware/config.txt, and reboot"
    case .swapReturns:
      "swap is off on \(host), but its next start turns it on again. Its kubelet will tolerate that, and pods will not use it"
    case .noClock:
      "\(host) has no clock that runs without power, so it starts with an old time, at which new certificates are not yet "
        + "valid. Give it a time server that it reaches without the Internet (NTP= in /etc/systemd/timesyncd.conf)"
    }
  }
}
