import CSys
import EaselHostPlan
import Glibc

/// What a host's own system lacks for a node, and what confines programs there.
struct SystemSurvey {
  /// Put before every path; empty on a real host.
  var root = ""
  var pageSize = sysconf(Int32(_SC_PAGESIZE))

  private func has(_ program: String) -> Bool {
    ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"].contains {
      Files.status("\(root)\($0)/\(program)", followLinks: true)?.is_file == true
    }
  }

  var packageManager: String? { HostRequirement.packageManagers.first(where: has) }

  /// The names of the `HostRequirement`s that it lacks.
  func missing(kernel: String) -> [String] {
    let modules = ["modules.builtin", "modules.dep"].compactMap {
      try? Files.read("\(root)/lib/modules/\(kernel)/\($0)", limit: 1 << 24)
    }
    return HostRequirement.all.filter { requirement in
      guard requirement.kind == .module else { return !has(requirement.name) }
      return !modules.isEmpty && !modules.contains { $0.holds(Array("/\(requirement.name).ko".utf8)) }
    }.map(\.name)
  }

  var traits: [HostTrait] {
    HostTrait.allCases.filter { trait in
      switch trait {
      case .fips: Files.text(root + "/proc/sys/crypto/fips_enabled") == "1"
      case .cloudSetup, .multipath: isEnabled(trait.rawValue)
      case .noMemoryCgroup: lacksMemoryCgroup
      case .largePages: pageSize > 4096
      case .swapReturns: lines(of: "/proc/swaps").count == 1 && turnsSwapOn
      case .noClock: lacksClock
      }
    }
  }

  private func lines(of path: String) -> [Substring] {
    String(decoding: (try? Files.read(root + path, limit: 1 << 16)) ?? [], as: UTF8.self).split(separator: "\n")
  }

  /// Since Linux 6.12, /proc/cgroups can omit a controller that cgroups v2 have.
  private var lacksMemoryCgroup: Bool {
    if let controllers = Files.text(root + "/sys/fs/cgroup/cgroup.controllers") {
      return !controllers.split(separator: " ").contains("memory")
    }
    return lines(of: "/proc/cgroups").contains { $0.hasPrefix("memory\t") && $0.hasSuffix("\t0") }
  }

  /// Raspberry Pi OS has dphys-swapfile up to Debian 12, and rpi-swap after it.
  private var turnsSwapOn: Bool {
    let isInTable = lines(of: "/etc/fstab").map { $0.split(whereSeparator: \.isWhitespace) }.contains {
      $0.count > 3 && !$0[0].hasPrefix("#") && $0[2] == "swap" && !$0[3].split(separator: ",").contains("noauto")
    }
    let dropIns = (Files.names(in: root + "/etc/rpi/swap.conf.d") ?? []).sorted().map { "/etc/rpi/swap.conf.d/\($0)" }
    let mechanism = (["/etc/rpi/swap.conf"] + dropIns).flatMap(lines).last { $0.hasPrefix("Mechanism=") }
    return isInTable || isEnabled("dphys-swapfile")
      || Files.status(root + "/etc/rpi/swap.conf") != nil && mechanism != "Mechanism=none"
  }

  /// The Raspberry Pi 5 has one, which keeps the time only with a battery. Without one, the driver reads about 0 µV.
  private var lacksClock: Bool {
    guard lines(of: "/proc/device-tree/model").first?.hasPrefix("Raspberry Pi") == true || isEnabled("fake-hwclock")
    else { return false }
    let clock = root + "/sys/class/rtc/rtc0"
    return Files.status(clock) == nil || Files.text(clock + "/battery_voltage").flatMap(Int.init) ?? .max < 1_000_000
  }

  private func isEnabled(_ unit: String) -> Bool {
    let folder = root + "/etc/systemd/system"
    return (Files.names(in: folder) ?? []).filter { $0.hasSuffix(".wants") }.contains { wants in
      ["service", "timer"].contains { Files.status("\(folder)/\(wants)/\(unit).\($0)") != nil }
    }
  }

  /// One of the values of `Inventory.securityModule`.
  var securityModule: String? {
    if let mode = Files.text(root + "/sys/fs/selinux/enforce") {
      return mode == "1" ? "SELinux enforcing" : "SELinux permissive"
    }
    guard Files.text(root + "/sys/module/apparmor/parameters/enabled") == "Y" else { return nil }
    return Files.text(root + "/proc/sys/kernel/apparmor_restrict_unprivileged_unconfined") == "1"
      ? "AppArmor stacking" : "AppArmor"
  }
}
