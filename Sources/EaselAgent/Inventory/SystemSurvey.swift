import CSys
import EaselHostPlan

/// What a host's own system lacks for a node, and what confines programs there.
struct SystemSurvey {
  /// Put before every path; empty on a real host.
  var root = ""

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
      }
    }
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
