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
    #expect(SystemSurvey(root: root).traits.map(\.rawValue) == [trait].compactMap(\.self))
  }
}
