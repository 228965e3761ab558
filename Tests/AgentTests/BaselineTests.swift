import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Synchronization
import Testing

@testable import EaselAgent

@Suite struct BaselineTests {
  @Test func `each declared file is reported and restored when it is deleted or damaged`() async throws {
    let member = try await MemberHost()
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
      try await member.restoreAll()
      #expect(try await member.defects() == [])
      #expect(paths.map(member.text) == before)
    }
    #expect(member.folder.exists("var/lib/easel-saved/etc/kubernetes/manifests"))
  }

  @Test func `a step's own changes are recorded, and nothing from before or meanwhile`() async throws {
    let member = try await MemberHost()
    let virtualIP = "/etc/kubernetes/manifests/kube-vip.yaml"
    try member.remove(MemberHost.scheduler)
    try await member.step(.writes, ["/etc/easel/routes", virtualIP]) {
      try member.write("/etc/easel/routes", "new")
      try member.remove(virtualIP)
      #expect(try await member.defects() == ["Missing \(MemberHost.scheduler)"])
      try member.write("/etc/containerd/config.toml", "by hand")
      try member.write("/etc/easel/notes", "by hand")
    }
    for path in ["/etc/easel/routes", "/etc/easel/notes"] { try member.remove(path) }
    // As when the agent starts.
    try await member.baseline().endPlan()
    #expect(
      try await member.defects() == [
        "Changed /etc/containerd/config.toml", "Missing /etc/easel/routes", "Missing \(MemberHost.scheduler)",
      ])
  }

  @Test func `the digest of a placed program holds only until the file changes`() async throws {
    let member = try await MemberHost()
    let (path, reader) = ("/usr/local/bin/kubeadm", try member.baseline().host)
    let large = String(repeating: "x", count: HostReader.copyLimit + 1)
    try member.write(path, large)
    reader.remember(digest: "known", of: path)
    #expect(await reader.read().items[path]?.digest == "known")
    try member.write(path, large + "y")
    #expect(await reader.read().items[path]?.digest == SHA256.hex((large + "y").utf8))
  }

  @Test func `an edit in place reaches the recorded file, without the person's lines`() async throws {
    let member = try await MemberHost()
    try await member.install(MemberHost.scheduler, "a\nold address\nb\n")
    try member.write(MemberHost.scheduler, "a\nold address\nmine\nb\n")
    try await member.step(.edits, ["/etc/kubernetes"]) {
      try member.write(MemberHost.scheduler, "a\nnew address\nmine\nb\n")
    }
    #expect(try await member.defect(MemberHost.scheduler).difference == ["+ mine"])
    try await member.restoreAll()
    #expect(member.text(MemberHost.scheduler) == "a\nnew address\nb")
  }

  @Test func `a plan that rolls back to an edited file has not written that edit`() async throws {
    let member = try await MemberHost()
    try member.write(MemberHost.scheduler, "metadata:\n  name: mine")
    for text in ["metadata:\n  name: rejected", "metadata:\n  name: mine"] {
      try await member.baseline().beginStep(WriteScope(.writes, [MemberHost.scheduler]))
      try member.write(MemberHost.scheduler, text)
      _ = try await member.baseline().endStep()
    }
    try await member.baseline().endPlan()
    #expect(try await member.defect(MemberHost.scheduler).difference == ["- name: kube-scheduler", "+ name: mine"])
  }

  @Test func `what a patch command overwrites returns as it was before the patch`() async throws {
    let member = try await MemberHost()
    let config = "/etc/containerd/config.toml"
    try member.write(config, "mine")
    try await member.step(.protects, ["/etc"]) {
      try member.write(config, "the package's")
      try member.remove("/etc/sysctl.d/90-easel.conf")
      try member.write(MemberHost.scheduler, "name: meanwhile")
    }
    #expect(
      member.text(config) == "mine" && member.copies(of: config, in: MemberDeclaration.saved) == ["the package's"])
    #expect(try await member.defects() == ["Changed \(config)", "Changed \(MemberHost.scheduler)"])
  }

  @Test func `only the chosen items are taken, and only as they were observed`() async throws {
    let member = try await MemberHost()
    let paths = ["/etc/containerd/config.toml", "/etc/sysctl.d/90-easel.conf", "/var/lib/kubelet/config.yaml"]
    for path in paths { try member.write(path, "mine") }
    try await member.accept(paths[0])
    let (second, third) = (try await member.selection(paths[1]), try await member.selection(paths[2]))
    try member.write(paths[2], "mine again")
    _ = try await member.baseline().restore(second)
    await #expect(throws: APIError.self) { try await member.baseline().restore(third) }
    await #expect(throws: APIError.self) { try await member.baseline().accept(third) }
    #expect(try await member.defects() == ["Changed \(paths[2])"])
    #expect(paths.map(member.text) == ["mine", "name: 90-easel", "mine again"])
    for (path, isEdited) in zip(paths, [true, false, true]) {
      #expect(try await member.baseline().hasEdit(among: [path]) == isEdited)
    }
  }

  @Test(arguments: [
    "/var/lib/kubelet/config.yaml", "/etc/default/kubelet", "/etc/systemd/system/kubelet.service.d/mine.conf",
  ])
  func `a service restarts for a restored file, unless it would also read an edit`(edited: String) async throws {
    let member = try await MemberHost()
    for path in ["/etc/containerd/config.toml", "/etc/kubernetes/kubelet.conf"] { try member.remove(path) }
    let missing = try await member.selection()
    try member.write(edited, "unfinished")
    _ = try await member.baseline().restore(missing)
    #expect(
      member.commands.withLock { $0.filter { $0.contains("restart") } } == ["systemctl try-restart containerd.service"])
  }

  @Test(arguments: [
    ("/etc/cni/net.d/00-easel.conflist", "/etc/cni/net.d/05-other.conf"),
    (MemberHost.scheduler, "/etc/kubernetes/manifests/renamed"),
  ])
  func `a missing file names the one that has taken its place`(path: String, other: String) async throws {
    let member = try await MemberHost()
    rename(member.folder.path + path, member.folder.path + other)
    #expect(try await member.defect(path).successor == other)
  }

  @Test func `the mask of a package's containerd is reported and removed`() async throws {
    let member = try await MemberHost()
    let unit = "/etc/systemd/system/containerd.service"
    symlink("/dev/null", member.folder.path + unit)
    #expect(try await member.defect(unit).isDamaged == true)
    try await member.restoreAll()
    #expect(try await member.defects() == [])
  }

  @Test func `earlier versions are kept, up to a limit`() async throws {
    let member = try await MemberHost()
    for number in 0...SavedCopies.historyLimit + 1 {
      try member.write(MemberHost.scheduler, "name: \(number)")
      try await member.accept(MemberHost.scheduler)
    }
    let history = member.copies(of: MemberHost.scheduler, in: MemberDeclaration.history)
    #expect(Set(history) == Set((1...SavedCopies.historyLimit).map { "name: \($0)" }))
  }

  @Test(arguments: [
    ("/etc/containerd/config.toml", "version = 2\nauth = \"LOGIN\"\n"),
    ("/etc/easel/settings/containerd-logins.toml", "[a]\nauth = \"LOGIN\"\n"),
    ("/etc/easel/containerd-running", "version = 2\nHTTP_PROXY=http://LOGIN@proxy\n"),
    ("/etc/easel/settings/proxy.env", "HTTP_PROXY=http://LOGIN@proxy\n"), ("/etc/easel/settings/proxy-login", "LOGIN"),
  ])
  func `no earlier version keeps a login`(path: String, text: String) async throws {
    let member = try await MemberHost()
    let copies = SavedCopies(root: member.folder.path)
    try copies.archive(Array(text.utf8), of: path)
    _ = try copies.save(Array(text.utf8), of: path)
    for folder in [MemberDeclaration.history, MemberDeclaration.saved] {
      #expect(member.copies(of: path, in: folder).map { $0.contains("LOGIN") } == [false])
    }
  }

  @Test func `a baseline of 383e6d72 still compares and restores`() async throws {
    let member = try await MemberHost()
    try await member.loadFixture()
    let names = ["21 lab1"] + [21, 22, 23].map { "\($0) api.edge.easel.internal" }
    let hosts = (["# BEGIN easel"] + names.map { "10.79.0.\($0)" } + ["# END easel"]).joined(separator: "\n")
    try member.write("/etc/hosts", hosts)
    let before = (try await member.defects(), member.text(MemberHost.scheduler))
    #expect(!before.0.contains { $0.contains(MemberHost.scheduler) || $0.contains("/etc/hosts") })
    for path in [MemberHost.scheduler, "/etc/hosts"] { try member.remove(path) }
    let selection = try await member.selection(MemberHost.scheduler, MemberDeclaration.hostsBlock)
    _ = try await member.baseline().restore(selection)
    #expect(
      try await (member.defects(), member.text(MemberHost.scheduler)) == before && member.text("/etc/hosts") == hosts)
  }

  @Test func `a rule that is missing after a reboot stays recorded`() async throws {
    let member = try await MemberHost()
    try await member.step(.writes, ["/etc"]) { member.rules.withLock { $0 = "" } }
    #expect(try await member.defects().map { $0.prefix(14) } == ["NetworkSetting"])
  }

  @Test func `the user's own files are left alone, and a second manifest is moved away`() async throws {
    let member = try await MemberHost()
    try member.write("\(MemberHost.pki)/oidc.crt", "mine")
    try member.write("/etc/kubernetes/manifests/mine.yaml", "  name: mine\n")
    try member.write(MemberHost.scheduler + ".bak", "metadata:\r\n  name: kube-scheduler\r\n")
    try await member.step(.writes, ["/etc"]) {}
    try member.remove("\(MemberHost.pki)/oidc.crt")
    #expect(
      try await member.defects() == [
        "DuplicateManifest \(MemberHost.scheduler).bak", "ForeignManifest /etc/kubernetes/manifests/mine.yaml",
      ])
    try await member.restoreAll()
    try member.remove("\(MemberHost.pki)/ca.key")
    try await member.baseline().accept(ItemSelection())
    #expect(try await member.defects() == ["Missing \(MemberHost.pki)/ca.key"])
    #expect(
      member.text("/etc/kubernetes/manifests/mine.yaml") != nil && member.text(MemberHost.scheduler + ".bak") == nil)
  }

  @Test func `etcd is not started without its data`() async throws {
    let member = try await MemberHost()
    for path in ["/var/lib/etcd/member", "/etc/kubernetes/manifests/etcd.yaml"] { try member.remove(path) }
    #expect(try await member.restoreAll() == [])
    #expect(try await member.defects() == ["Lost /etc/kubernetes/manifests/etcd.yaml"])
  }

  @Test func `a member of an older build gets a baseline, and what it lacks already is reported`() async throws {
    let member = try await MemberHost()
    for path in [MemberDeclaration.baseline, "\(MemberHost.pki)/ca.key"] { try member.remove(path) }
    try await member.baseline().endPlan()
    try member.remove(MemberHost.scheduler)
    #expect(try await member.defects() == ["Missing \(MemberHost.scheduler)", "Lost \(MemberHost.pki)/ca.key"])
  }

  @Test func `the copies of the keys leave with the cluster`() async throws {
    let member = try await MemberHost()
    try await member.step(.writes, ["/etc"]) { try member.remove(Baseline.memberFile) }
    #expect(
      member.text(MemberDeclaration.baseline + "/state.json") == nil && !member.folder.exists("var/lib/easel-baseline"))
  }

  @Test func `a renewed certificate is recorded, and a foreign one or a new authority is not`() async throws {
    let member = try await MemberHost()
    try await member.step(.writes, ["/etc"]) {
      for (name, signer) in [("ca", nil), ("apiserver", "ca"), ("other", nil)] {
        try await member.issue(name, by: signer)
      }
    }
    try await member.issue("apiserver", by: "ca", names: "DNS:b,DNS:a")
    let renewed = member.text("\(MemberHost.pki)/apiserver.key")
    #expect(try await member.defects() == [])
    #expect(try member.baseline().stored.renewed == Set(["crt", "key"].map { "\(MemberHost.pki)/apiserver.\($0)" }))
    try await member.issue("apiserver", by: "ca", names: "DNS:a")
    #expect(try await member.defects().count == 2)
    try await member.issue("apiserver", by: "other")
    try await member.issue("ca", by: nil)
    #expect(try await member.defects().count == 4)
    #expect(try await member.baseline().defects().compactMap(\.mismatch?.kind) == [.otherCluster, .otherSigningKey])
    try await member.restoreAll()
    #expect(member.text("\(MemberHost.pki)/apiserver.key") == renewed)
    try await member.step(.writes, ["/etc"]) { try await member.issue("apiserver", by: "ca") }
    #expect(try member.baseline().stored.renewed == [])
  }
}
