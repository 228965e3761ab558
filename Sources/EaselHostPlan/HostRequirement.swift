/// A program or kernel module that a node needs from its own system, and the package that has it.
package struct HostRequirement: Sendable, Hashable {
  package enum Kind: Sendable {
    case program
    /// Only Kubernetes versions whose row in the version table names it need it.
    case programOfSomeVersions
    /// A cluster works without it, but less well.
    case optionalProgram
    /// Not checked where the kernel has no folder of modules, as in a container.
    case module
  }

  /// In the order in which they are looked for.
  package static let packageManagers = ["apt-get", "dnf", "yum", "zypper"]

  package let name: String
  package let kind: Kind
  private let debian: String
  private let fedora: String
  private let suse: String

  private init(_ name: String, _ kind: Kind = .program, _ debian: String, _ fedora: String? = nil, suse: String? = nil)
  {
    (self.name, self.kind, self.debian, self.fedora) = (name, kind, debian, fedora ?? debian)
    self.suse = suse ?? fedora ?? debian
  }

  package static let all: [HostRequirement] =
    [
      .init("awk", .program, "mawk", "gawk"), .init("cmp", .program, "diffutils"), .init("find", .program, "findutils"),
      .init("ip", .program, "iproute2", "iproute", suse: "iproute2"),
      .init("iptables", .program, "iptables", "iptables-nft", suse: "iptables"),
      .init("losetup", .program, "mount", "util-linux"), .init("mount", .program, "mount", "util-linux"),
      .init("nsenter", .program, "util-linux"), .init("pgrep", .program, "procps", "procps-ng", suse: "procps"),
      .init("sysctl", .program, "procps", "procps-ng", suse: "procps"), .init("tar", .program, "tar"),
      .init("conntrack", .programOfSomeVersions, "conntrack", "conntrack-tools"),
      .init("ebtables", .programOfSomeVersions, "ebtables"),
      .init("ping", .optionalProgram, "iputils-ping", "iputils"),
    ]
    + ["overlay", "br_netfilter", "xt_comment", "xt_conntrack"].map {
      .init($0, .module, "linux-modules-extra-KERNEL", "kernel-modules-extra-KERNEL", suse: "kernel-default")
    }

  /// - Parameter kernel: as `uname -r` prints it.
  package func package(for manager: String, kernel: String) -> String {
    (manager == "apt-get" ? debian : manager == "zypper" ? suse : fedora).replacing("KERNEL", with: kernel)
  }
}
