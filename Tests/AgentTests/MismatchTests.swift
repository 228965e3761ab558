import EaselHostPlan
import EaselModel
import EaselYAML
import Glibc
import Synchronization
import Testing

@testable import EaselAgent

/// What data depends on, in the files of a real control plane.
@Suite struct MismatchTests {
  private static let etcd = PodManifest.path(of: "etcd")
  private static let server = PodManifest.path(of: "kube-apiserver")
  private static let keyFile = NodeSettings.encryptionFile

  private static func keys(_ letters: String) -> String {
    "kind: EncryptionConfiguration\nresources:\n- resources: [secrets]\n  providers:\n  - secretbox:\n      keys:\n"
      + letters.map { "      - name: key\($0)\n        secret: \(String(repeating: $0, count: 43))=\n" }.joined()
      + "  - identity: {}"
  }

  /// As editors and tools save it.
  private static func variants(of text: String, isYAML: Bool) -> [String] {
    [
      text, text.replacing("\n", with: "\r\n"), "\u{feff}" + text,
      "# mine\n" + text.replacing("\n", with: "  \n") + "\n\n",
    ]
      + (isYAML ? ["---\n" + text, JSON(yaml: Array(text.utf8))?.text ?? ""] : [])
  }

  @Test(
    arguments: [
      (etcd, " path: /var/lib/etcd\n", " path: /srv/etcd\n", .otherData),
      (etcd, "-dir=/var/lib/etcd", "-dir=/var/lib/etcd/new", .otherData),
      (etcd, "Path: /var/lib/etcd\n", "Path: /data\n", .otherData),
      (etcd, " path: /var/lib/etcd\n", " path: \"/var/lib/etcd/\"\n", nil),
      (etcd, "count=10000", "count=5000", nil),
      (etcd, "etcd:3.5.21-0", "etcd:3.6.5-0", .higherVersion),
      (etcd, "etcd:3.5.21-0", "etcd@sha256:0a", .unknown),
      (server, ":v1.33.4", ":v1.33.10", .higherVersion),
      (server, ":v1.33.4", ":v1.32.9", .lowerVersion),
      (server, "registry.k8s.io", "mirror.example:5000", nil),
      (server, "127.0.0.1:2379", "192.0.2.9:2379", .otherData),
      (server, "pki/encryption.yaml", "pki/mine.yaml", .newEncryptionKey),
      (server, "--encryption-provider-config", "--audit-policy-file", .removedEncryptionKey),
      ("/etc/containerd/config.toml", "version = 2", "version = 2\nroot = '/srv/images'", .otherData),
      ("/etc/containerd/config.toml", "version = 2", "version = 2\nroot = '/var/lib/containerd'", nil),
      ("/etc/containerd/config.toml", "version = 2", "version = 2\nroot = '/var/lib/containerd/'", nil),
      ("/var/lib/kubelet/kubeadm-flags.env", "--node-ip", "--root-dir=/srv --node-ip", .otherData),
      (keyFile, keys("AE"), keys("QAE"), .newEncryptionKey),
      (keyFile, keys("AE"), keys("EA"), nil),
      (keyFile, keys("AE"), keys("A"), .removedEncryptionKey),
      (keyFile, "[secrets]", "[secrets, configmaps]", .newEncryptionKey),
      (keyFile, "secret: AAA", "secret: BBB", .replacedEncryptionKey),
      (keyFile, "secretbox", "aescbc", .newEncryptionKey),
    ] as [(String, String, String, Mismatch.Kind?)])
  func `an edit is judged the same however it is saved`(path: String, old: String, new: String, kind: Mismatch.Kind?)
    async throws
  {
    let recorded = try await Self.fixture.value[path] ?? Self.keys("AE")
    try #require(recorded.contains(old))
    for text in Self.variants(of: recorded.replacing(old, with: new), isYAML: path.hasSuffix(".yaml")) {
      let comparison = ContentComparison(path, recorded: Array(recorded.utf8), current: Array(text.utf8))
      #expect(comparison.mismatch?.kind == kind && !comparison.isMalformed, "\(text.prefix(40).debugDescription)")
    }
  }

  private static let fixture = Task {
    let member = try await MemberHost()
    try await member.loadFixture()
    return Dictionary(MemberDeclaration.owned.map { ($0, member.text($0) ?? "") }) { first, _ in first }
  }

  @Test func `a truncated file never bars its own repair`() async throws {
    var random = Seeded(state: 62)
    let files = try await Self.fixture.value
    for recorded in [Self.etcd, Self.server].compactMap({ files[$0] }) + [Self.keys("A")] {
      for _ in 0..<60 {
        let cut = Array(recorded.utf8.prefix(.random(in: 0..<recorded.utf8.count, using: &random)))
        let mismatch = ContentComparison("/a.yaml", recorded: Array(recorded.utf8), current: cut).mismatch
        #expect(mismatch?.isReversible != false, "\(String(decoding: cut.suffix(30), as: UTF8.self))")
      }
    }
  }

  @Test func `an encryption configuration that ends in garbage is damaged, wherever that begins`() {
    let recorded = Array(Self.keys("A").utf8)
    for count in recorded.indices {
      let damaged = Array(recorded[..<count]) + Array("damage!\n".utf8)
      let comparison = ContentComparison(Self.keyFile, recorded: recorded, current: damaged)
      #expect(comparison.isMalformed && comparison.mismatch == nil, "\(count)")
    }
  }

  @Test(arguments: [nil, "", "kind: EncryptionConfiguration\nresour"])
  func `a file with a rotated key returns with that key`(damage: String?) async throws {
    let member = try await MemberHost()
    try await member.install(Self.keyFile, Self.keys("A"))
    try member.write(Self.keyFile, Self.keys("EA"))
    #expect(try await member.defect(Self.keyFile).difference?.first == "its content is not shown, as it may be secret")
    await #expect(throws: APIError.self) { try await member.baseline().restore(ItemSelection()) }
    if let damage { try member.write(Self.keyFile, damage) } else { try member.remove(Self.keyFile) }
    #expect(try await member.defect(Self.keyFile).mismatch?.kind == .newEncryptionKey)
    try await member.restoreAll()
    #expect(member.text(Self.keyFile) == Self.keys("EA"))
  }

  @Test func `containerd's data directory can be in an imported file`() async throws {
    let member = try await MemberHost()
    try member.write(NodeService.containerdConfig, "imports = ['conf.d/*.toml']")
    #expect(try await member.defect(NodeService.containerdConfig).mismatch == nil)
    try member.write("/etc/containerd/conf.d/disk.toml", "root = '/srv/images'")
    #expect(try await member.defect(NodeService.containerdConfig).mismatch?.kind == .otherData)
  }

  @Test func `a changed program is read once, and returns as it was accepted`() async throws {
    let member = try await MemberHost()
    let path = "/usr/local/bin/kubelet"
    func install(_ version: String) throws {
      try member.write(path, "Kubernetes \(version)\n" + String(repeating: "x", count: HostReader.copyLimit))
      chmod(member.folder.path + path, 0o755)
    }
    try await member.step(.writes, [path]) { try install("v1.33.4") }
    try install("v1.34.10")
    for _ in 0..<3 { #expect(try await member.defect(path).mismatch?.message == "kubelet is v1.34.10, not v1.33.4") }
    #expect(member.commands.withLock { $0.count { $0.contains(path) } } == 2)
    try await member.accept(path)
    try install("damaged")
    #expect(try await member.defect(path).isDamaged == true)
    #expect(try await member.restoreAll().first?.hasPrefix("saved \(path) as") == true)
    #expect(try await member.defects() == [])
  }
}
