import EaselHostPlan
import EaselModel
import FoundationEssentials
import Testing

@testable import EaselAgent

/// The manifests are those of a real control plane. `make automation-test` asks a real kubelet and containerd.
@Suite struct RestartInspectionTests {
  private let member: MemberHost

  init() async throws {
    member = try await MemberHost()
    try await member.loadFixture()
    let manifest = try #require(PodManifest(Array(member.text(PodManifest.path(of: "kube-apiserver"))!.utf8)))
    let address = try #require(manifest.value(of: "advertise-address"))
    let names = "DNS:kubernetes.default.svc,DNS:api.easel.internal,IP:127.0.0.1,IP:\(address)"
    for path in MemberDeclaration.controlPlaneFiles where path.hasSuffix(".crt") {
      let name = String(path.dropFirst(MemberHost.pki.count + 1).dropLast(4))
      let signer = name.contains("etcd") ? "etcd/ca" : name.contains("proxy") ? "front-proxy-ca" : "ca"
      try await member.issue(name, by: name == signer ? nil : signer, names: names)
    }
    try await member.issue("sa", by: nil)
    for end in ["crt", "key"] {
      try member.write("/var/lib/kubelet/pki/kubelet.\(end)", member.text("\(MemberHost.pki)/sa.\(end)")!)
    }
    let key = member.folder.path + MemberHost.pki + "/sa"
    _ = await Subprocess.run(["openssl", "pkey", "-in", "\(key).key", "-pubout", "-out", "\(key).pub"], seconds: 600)
    try member.write("/etc/kubernetes/admin.conf", "    server: https://api.easel.internal:6443")
    try member.write(
      NodeSettings.encryptionFile,
      "apiVersion: v1\nkind: EncryptionConfig\n"
        + "resources: [providers: [secretbox: {keys: [{name: key1, secret: \(Data(count: 32).base64EncodedString())}]}]]"
    )
  }

  private func problems(resolves: Bool = true) async -> [String] {
    let host = HostReader(root: member.folder.path) { $0[2].hasPrefix("getent") && !resolves ? "2\n" : nil }
    return await RestartInspection(host, differences: []).defects().map { "\($0.shortSubject): \($0.detail ?? "")" }
  }

  @Test func `each key and certificate is judged, also when another valid one takes its place`() async throws {
    try await member.issue("other", by: nil)
    for path in MemberDeclaration.owned where path.contains("/pki/") && !path.hasSuffix(".pem") {
      #expect(await problems() == [])
      let before = try #require(member.text(path)) + "\n"
      try member.write(path, member.text(MemberHost.pki + (path.hasSuffix(".key") ? "/other.key" : "/other.crt"))!)
      #expect(await problems().first?.contains("does not belong to") == true, "\(path)")
      try member.write(path, before)
    }
  }

  @Test func `a server's certificate needs its names and its own authority`() async throws {
    try await member.issue("apiserver", by: "ca", names: "DNS:kubernetes.default.svc")
    try await member.issue("apiserver-etcd-client", by: "ca")
    let found = await problems()
    #expect(found.count == 2 && found[0].hasSuffix(".easel.internal") && found[1].hasSuffix("has not signed it"))
  }

  @Test func `a file that a flag names must exist and be usable`() async throws {
    let keys = NodeSettings.encryptionFile
    try member.write(keys, member.text(keys)!.replacing("secret: ", with: "secret: AAAA"))
    #expect(await problems() == ["encryption.yaml: the key secretbox/key1 is not 32 bytes in base64"])
    try member.write(keys, "kind: Encryption")
    #expect(await problems() == ["encryption.yaml: its apiVersion or kind is wrong"])
    try member.write(keys, "a: [")
    #expect(await problems() == ["encryption.yaml: kube-apiserver reads it, and it is empty or malformed"])
    try member.remove(keys)
    #expect(await problems() == ["encryption.yaml: kube-apiserver needs it, and it is missing"])
  }

  @Test func `the endpoint must resolve, and swap must be allowed`() async throws {
    #expect(await problems(resolves: false).first?.hasPrefix("admin.conf: the host cannot resolve") == true)
    try member.write("/proc/swaps", "Filename Type\n/swap file\n")
    #expect(await problems().map { $0.prefix(5) } == ["swap:"])
    try member.write("/etc/default/kubelet", "KUBELET_EXTRA_ARGS=--fail-swap-on=false")
    #expect(await problems() == [])
  }

  @Test func `an accepted file is untried until its reader has started with it`() async throws {
    var baseline = try member.baseline().stored
    let files = MemberDeclaration.owned.filter { MemberDeclaration.isPath($0, in: NodeService.all.flatMap(\.files)) }
    for path in files + [NodeSettings.encryptionFile, "/etc/kubernetes/scheduler.conf", "/usr/local/bin/kubelet"] {
      baseline.accepted = [path]
      for seconds in [0, 86_400] as [Int64] {
        let unit = UnitStatus(state: "active", restarts: 0, activeSeconds: seconds, isQueued: false, isOneshot: false)
        let inspection = RestartInspection(HostReader(root: member.folder.path) { _ in "\(seconds)" }, differences: [])
        let found = await inspection.untriedFile(units: ["kubelet": unit, "containerd": unit], baseline: baseline)
        #expect(found == (seconds == 0 ? nil : path))
      }
    }
  }

  @Test(arguments: [
    ("00:00Z Corefile changed but reload failed", true),
    ("00:00Z Corefile changed but reload failed\nReloading complete", false),
    ("09:30.1Z Corefile parse failed", true), ("00:00.1Z Corefile parse failed", false),
  ])
  func `the last reload of CoreDNS counts`(log: String, hasFailed: Bool) {
    #expect(
      CorefileInspection.hasFailed(log: "2026-01-01T00:" + log, now: Timestamp("2026-01-01T00:10:00Z")!) == hasFailed)
  }

  @Test(arguments: ["--a=1 --b", "\"--a=1  --b\"", "'--a=1 \\\n --b'", "--a=\"1\" --b "], ["\n", "\r\n"])
  func `the kubelet's flags are read as people write them`(value: String, end: String) {
    let file = "KUBELET_EXTRA_ARGS=--old\nKUBELET_EXTRA_ARGS=\(value)\n#KUBELET_EXTRA_ARGS=--c\n"
    #expect(RestartInspection.arguments(in: file.replacing("\n", with: end)) == ["--a=1", "--b"])
  }

  @Test func `a program that does not answer leaves its subject unjudged, also at the next poll`() async throws {
    try member.write(NodeService.containerdConfig, "version = 2")
    try member.write("/opt/easel/bin/containerd", "")
    var baseline = try member.baseline().stored
    baseline.accepted = [NodeSettings.encryptionFile]
    for _ in 1...2 {
      let inspection = RestartInspection(HostReader(root: member.folder.path) { _ in nil }, differences: [])
      #expect(await inspection.defects() == [])
      #expect(await inspection.untriedFile(units: [:], baseline: baseline) == nil)
      let subjects = [
        "api.easel.internal", NodeService.containerdConfig, "the units of systemd", NodeSettings.encryptionFile,
      ]
      #expect(Set(inspection.unjudged).isSuperset(of: subjects))
    }
  }

  @Test(arguments: [("echo k8s:enc:secretbox:v1:a:x", "secretbox/a\n"), ("echo plain", ""), ("return 1", nil)])
  func `a failed etcdctl is no empty list of keys`(etcdctl: String, keys: String?) async {
    let script = "etcdctl() { \(etcdctl); }\n" + RestartInspection.listUsedKeys
    let outcome = await Subprocess.run(["/bin/sh", "-c", script], seconds: 600)
    let list = outcome.flatMap { $0.succeeded(.reading([])) ? String(decoding: $0.output, as: UTF8.self) : nil }
    #expect(list == keys)
  }

  @Test func `a program needs its mode, and a checkpoint must be JSON`() async throws {
    try member.write("/usr/local/bin/kubelet", "")
    try FileManager.default.setAttributes(
      [.posixPermissions: 0o644], ofItemAtPath: member.folder.path + "/usr/local/bin/kubelet")
    try member.write("/var/lib/kubelet/cpu_manager_state", "{")
    let host = HostReader(root: member.folder.path) { _ in nil }
    let found = await RestartInspection(host, differences: [Defect(.changed, "/usr/local/bin/kubelet")]).defects()
    #expect(found.map(\.shortSubject) == ["kubelet", "cpu_manager_state"])
  }

  @Test func `containerd needs runc and its shim, unless its configuration names another runtime`() throws {
    func missing(_ config: String) throws -> [String] {
      try member.write(NodeService.containerdConfig, config)
      let unit = UnitStatus(
        state: "active", restarts: 0, activeSeconds: 9, isQueued: false, isOneshot: false, processID: 7)
      return RestartInspection(HostReader(root: member.folder.path), differences: []).runtimePrograms(of: unit).map(
        \.subject)
    }
    try member.write("/proc/7/environ", "LANG=C\0PATH=/first:/second\0")
    #expect(try missing("default_runtime_name = \"runc\"") == ["runc", "containerd-shim-runc-v2"])
    #expect(try missing("BinaryName = \"/usr/bin/crun\"") == [])
    #expect(try missing("BinaryName = 'crun'") == [])
    #expect(try missing("BinaryName = ''\nIoGid = 0") == ["runc", "containerd-shim-runc-v2"])
    try member.write("/second/runc", "")
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: member.folder.path + "/second/runc")
    #expect(try missing("version = 2") == ["containerd-shim-runc-v2"])
  }
}
