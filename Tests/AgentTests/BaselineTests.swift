import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Synchronization
import Testing

@testable import EaselAgent

/// A member's host below a folder. Certificates are OpenSSL's.
private final class Member: Sendable {
  let folder = TestFolder()
  let rules = Mutex("-A FORWARD -m comment --comment easel-forward -j ACCEPT\n")
  static let scheduler = "/etc/kubernetes/manifests/kube-scheduler.yaml"
  static let pki = "/etc/kubernetes/pki"

  /// With all files of the declaration, as plan 1 has left them.
  init() async throws {
    try await baseline().begin()
    for path in MemberDeclaration.owned where path != "/etc/easel" {
      try write(path, "  name: \(path.split(separator: "/").last!.dropLast(5))\n")
    }
    try write(Baseline.memberFile, "{}")
    try write("/etc/easel/member-complete", "uid")
    try write("/var/lib/etcd/member/snap/db", "data")
    try await baseline().end(plan: 1)
  }

  func baseline() throws -> Baseline {
    try Baseline(HostReader(root: folder.path) { [self] in $0.contains("FORWARD") ? rules.withLock { $0 } : "" })
  }

  func write(_ path: String, _ text: String) throws {
    try Files.makeDirectories(Files.parent(of: folder.path + path))
    try Files.replace(folder.path + path, mode: 0o600, bytes: Array(text.utf8))
  }

  func remove(_ path: String) throws { try FileManager.default.removeItem(atPath: folder.path + path) }
  func text(_ path: String) -> String? { Files.text(folder.path + path) }
  func defects() async throws -> [String] { try await baseline().defects().map { "\($0.kind.rawValue) \($0.subject)" } }

  func plan(_ number: Int64, _ work: () async throws -> Void) async throws {
    try await baseline().begin()
    try await work()
    try await baseline().end(plan: number)
  }

  /// - Parameter signer: nil for an authority.
  func issue(_ name: String, by signer: String?) async throws {
    let (file, ca) = (folder.path + "\(Self.pki)/\(name)", signer.map { folder.path + "\(Self.pki)/\($0)" })
    let signing = ca.map { ["-CA", "\($0).crt", "-CAkey", "\($0).key", "-addext", "basicConstraints=CA:FALSE"] } ?? []
    let request = [
      "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
      "/CN=\(name)",
    ]
    let outcome = await Subprocess.run(
      request + ["-keyout", "\(file).key", "-out", "\(file).crt"] + signing, seconds: 600)
    try #require(outcome?.status == .exited(0), "\(outcome?.lastErrors ?? [])")
  }
}

@Suite struct BaselineTests {
  @Test func `each declared file is reported and restored when it is deleted or damaged`() async throws {
    let member = try await Member()
    #expect(try await member.defects() == [])
    var random = Seeded(state: 37)
    let paths = MemberDeclaration.owned.filter { $0 != "/etc/easel" } + [Baseline.memberFile]
    let before = paths.map(member.text)
    for isInverted in [false, true] {
      random.state = 37
      var expected: [String] = []
      for path in paths {
        let isDeleted = Bool.random(using: &random) != isInverted
        if isDeleted { try member.remove(path) } else { try member.write(path, "damage") }
        expected.append("\(isDeleted ? "Missing" : "Changed") \(path)")
      }
      #expect(try await member.defects().sorted() == expected.sorted())
      _ = try await member.baseline().restore()
      #expect(try await member.defects() == [])
      #expect(paths.map(member.text) == before)
    }
    #expect(member.folder.exists("var/lib/easel-saved/etc/kubernetes/manifests"))
  }

  @Test func `a plan's own changes are recorded, and earlier damage is not`() async throws {
    let member = try await Member()
    try member.remove(Member.scheduler)
    try await member.plan(2) {
      try member.write("/etc/easel/routes", "new")
      try member.write("/etc/kubernetes/made-by-a-later-kubeadm", "new")
      try member.remove("/etc/kubernetes/manifests/kube-vip.yaml")
      #expect(try await member.defects() == ["Missing \(Member.scheduler)"])
    }
    #expect(try await member.defects() == ["Missing \(Member.scheduler)"])
    try member.remove("/etc/kubernetes/made-by-a-later-kubeadm")
    #expect(try await member.defects().count == 2)
  }

  @Test func `the work of a plan that another agent ran is not taken for damage`() async throws {
    let member = try await Member()
    try member.write(Member.scheduler, "upgraded")
    try await member.baseline().end(plan: 1)
    #expect(try await member.defects() == ["Changed \(Member.scheduler)"])
    try await member.baseline().end(plan: 2)
    #expect(try await member.defects() == [])
  }

  @Test func `a rule that is missing after a reboot stays recorded`() async throws {
    let member = try await Member()
    try await member.plan(2) { member.rules.withLock { $0 = "" } }
    #expect(try await member.defects().map { $0.prefix(14) } == ["NetworkSetting"])
  }

  @Test func `the user's own files are left alone, and a second manifest is moved away`() async throws {
    let member = try await Member()
    try member.write("\(Member.pki)/oidc.crt", "mine")
    try member.write("/etc/kubernetes/manifests/mine.yaml", "  name: mine\n")
    try member.write(Member.scheduler + ".bak", "metadata:\r\n  name: kube-scheduler\r\n")
    try await member.plan(2) {}
    try member.remove("\(Member.pki)/oidc.crt")
    #expect(
      try await member.defects() == [
        "DuplicateManifest \(Member.scheduler).bak", "ForeignManifest /etc/kubernetes/manifests/mine.yaml",
      ])
    _ = try await member.baseline().restore()
    try member.remove("\(Member.pki)/ca.key")
    try await member.baseline().accept()
    #expect(try await member.defects() == [])
    #expect(member.text("/etc/kubernetes/manifests/mine.yaml") != nil && member.text(Member.scheduler + ".bak") == nil)
  }

  @Test func `etcd is not started without its data`() async throws {
    let member = try await Member()
    for path in ["/var/lib/etcd/member", "/etc/kubernetes/manifests/etcd.yaml"] { try member.remove(path) }
    #expect(try await member.baseline().restore() == [])
    #expect(try await member.defects() == ["Lost /etc/kubernetes/manifests/etcd.yaml"])
  }

  @Test func `a member of an older build gets a baseline, and what it lacks already is reported`() async throws {
    let member = try await Member()
    for path in [MemberDeclaration.baseline, "\(Member.pki)/ca.key"] { try member.remove(path) }
    try await member.baseline().end(plan: 7)
    try member.remove(Member.scheduler)
    #expect(try await member.defects() == ["Missing \(Member.scheduler)", "Lost \(Member.pki)/ca.key"])
  }

  @Test func `the copies of the keys leave with the cluster`() async throws {
    let member = try await Member()
    try await member.plan(2) { try member.remove(Baseline.memberFile) }
    #expect(
      member.text(MemberDeclaration.baseline + "/state.json") == nil && !member.folder.exists("var/lib/easel-baseline"))
  }

  @Test func `a renewed certificate is recorded, and a foreign one or a new authority is not`() async throws {
    let member = try await Member()
    try await member.plan(2) {
      for (name, signer) in [("ca", nil), ("apiserver", "ca"), ("other", nil)] {
        try await member.issue(name, by: signer)
      }
    }
    try await member.issue("apiserver", by: "ca")
    let renewed = member.text("\(Member.pki)/apiserver.key")
    #expect(try await member.defects() == [])
    try await member.issue("apiserver", by: "other")
    try await member.issue("ca", by: nil)
    #expect(try await member.defects().count == 4)
    _ = try await member.baseline().restore()
    #expect(member.text("\(Member.pki)/apiserver.key") == renewed)
  }
}
