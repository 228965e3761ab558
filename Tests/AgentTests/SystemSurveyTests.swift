import EaselHostPlan
import FoundationEssentials
import TestFiles
import Testing

@testable import EaselAgent

@Suite struct SystemSurveyTests {
  @Test func `a system like Rocky 10's cloud image is reported with its missing modules and SELinux`() throws {
    let root = FileManager.default.temporaryDirectory.path + "/easel-survey-\(UUID())"
    defer { try? FileManager.default.removeItem(atPath: root) }
    let files = [
      "usr/bin/dnf": "", "usr/sbin/ip": "", "sys/fs/selinux/enforce": "1",
      "lib/modules/6.12/modules.dep": "kernel/fs/overlayfs/overlay.ko.xz:\n",
      "lib/modules/6.12/modules.builtin": "kernel/net/netfilter/xt_comment.ko\n",
    ]
    for (path, text) in files {
      try FileManager.default.createDirectory(
        atPath: Files.parent(of: "\(root)/\(path)"), withIntermediateDirectories: true)
      writeTestFile("\(root)/\(path)", text, mode: 0o755)
    }
    let survey = SystemSurvey(root: root)
    #expect(survey.packageManager == "dnf" && survey.securityModule == "SELinux enforcing")
    let missing = Set(survey.missing(kernel: "6.12"))
    #expect(
      missing.isSuperset(of: ["br_netfilter", "iptables"]) && missing.isDisjoint(with: ["ip", "overlay", "xt_comment"]))
    #expect(!survey.missing(kernel: "other").contains("br_netfilter"))
  }

  @Test(arguments: [
    ("proc/sys/crypto/fips_enabled", "fips"),
    ("etc/systemd/system/timers.target.wants/nm-cloud-setup.timer", "nm-cloud-setup"),
    ("etc/systemd/system/sysinit.target.wants/multipathd.service", "multipathd"),
    ("etc/systemd/system/multipathd.service", nil),
  ])
  func `what can break a cluster later is reported`(path: String, trait: String?) throws {
    let root = FileManager.default.temporaryDirectory.path + "/easel-survey-\(UUID())"
    defer { try? FileManager.default.removeItem(atPath: root) }
    try FileManager.default.createDirectory(
      atPath: Files.parent(of: "\(root)/\(path)"), withIntermediateDirectories: true)
    writeTestFile("\(root)/\(path)", "1\n", mode: 0o644)
    #expect(SystemSurvey(root: root, pageSize: 4096).traits.map(\.rawValue) == [trait].compactMap(\.self))
  }

  private static let noSwap = ["proc/swaps": "Filename Type Size Used Priority\n"]
  private static let pi = ["proc/device-tree/model": "Raspberry Pi 5 Model B Rev 1.0\0"]
  private static let systems: [([String: String], String?)] = [
    (["sys/fs/cgroup/cgroup.controllers": "cpuset cpu io pids\n"], "no-memory-cgroup"),
    (["sys/fs/cgroup/cgroup.controllers": "cpu memory pids\n", "proc/cgroups": "cpu\t0\t39\t1\n"], nil),
    (["proc/cgroups": "cpu\t0\t39\t1\nmemory\t0\t39\t0\n"], "no-memory-cgroup"),
    (noSwap + ["etc/fstab": "/swap none  swap sw 0 0\n"], "swap-returns"),
    (noSwap + ["etc/fstab": "#/swap none swap sw 0 0\n/b none swap sw,noauto 0 0\n"], nil),
    (noSwap + ["etc/systemd/system/multi-user.target.wants/dphys-swapfile.service": ""], "swap-returns"),
    (noSwap + ["etc/rpi/swap.conf": "#Mechanism=auto\n"], "swap-returns"),
    (noSwap + ["etc/rpi/swap.conf": "", "etc/rpi/swap.conf.d/90-off.conf": "[Main]\nMechanism=none\n"], nil),
    (pi, "no-clock"), (pi + ["sys/class/rtc/rtc0/battery_voltage": "4273\n"], "no-clock"),
    (pi + ["sys/class/rtc/rtc0/battery_voltage": "3070082\n"], nil), (pi + ["sys/class/rtc/rtc0/name": "ds3231"], nil),
  ]

  @Test(arguments: systems)
  func `the traps of a Raspberry Pi are reported`(files: [String: String], trait: String?) throws {
    let root = FileManager.default.temporaryDirectory.path + "/easel-survey-\(UUID())"
    defer { try? FileManager.default.removeItem(atPath: root) }
    for (path, text) in files {
      try FileManager.default.createDirectory(
        atPath: Files.parent(of: "\(root)/\(path)"), withIntermediateDirectories: true)
      writeTestFile("\(root)/\(path)", text, mode: 0o644)
    }
    #expect(SystemSurvey(root: root, pageSize: 4096).traits.map(\.rawValue) == [trait].compactMap(\.self))
    #expect(SystemSurvey(root: root, pageSize: 16_384).traits.contains(.largePages))
  }
}

private func + (first: [String: String], second: [String: String]) -> [String: String] { first.merging(second) { $1 } }
