import EaselHostPlan
import EaselModel
import EaselProcess
import FoundationEssentials
import Glibc
import Synchronization
import Testing

@testable import EaselAgent

/// A member's host below a folder. Certificates are OpenSSL's.
final class MemberHost: Sendable {
  let folder = TestFolder()
  let rules = Mutex("-A FORWARD -m comment --comment easel-forward -j ACCEPT\n")
  let commands = Mutex<[String]>([])
  static let scheduler = "/etc/kubernetes/manifests/kube-scheduler.yaml"
  static let pki = "/etc/kubernetes/pki"

  /// With all files of the declaration, as a join has left them.
  init() async throws {
    try await baseline().beginPlan()
    for path in MemberDeclaration.owned where path != "/etc/easel" {
      let header = path.hasPrefix(MemberDeclaration.manifests) ? "metadata:\n" : ""
      try write(path, "\(header)  name: \(path.split(separator: "/").last!.dropLast(5))\n")
    }
    try write(Baseline.memberFile, "{}")
    try write("/etc/easel/member-complete", "uid")
    try write("/var/lib/etcd/member/snap/db", "data")
    try await baseline().endPlan()
  }

  func baseline() throws -> Baseline {
    try Baseline(
      HostReader(root: folder.path) { [self] words in
        commands.withLock { $0.append(words.joined(separator: " ")) }
        if words.contains("show") { return "Id=kubelet.service\nActiveState=active\nActiveEnterTimestampMonotonic=1" }
        guard words[0] == "/bin/sh" else { return words.contains("FORWARD") ? rules.withLock { $0 } : "" }
        // A program is a large file whose first line is what it prints.
        return (try? Files.read(words[4])).map { String(decoding: $0.prefix { $0 != 10 }, as: UTF8.self) }
      })
  }

  func write(_ path: String, _ text: String) throws {
    try Files.makeDirectories(Files.parent(of: folder.path + path))
    try Files.replace(folder.path + path, mode: 0o600, bytes: Array(text.utf8))
  }

  func remove(_ path: String) throws { try FileManager.default.removeItem(atPath: folder.path + path) }
  func text(_ path: String) -> String? { Files.text(folder.path + path) }
  func defects() async throws -> [String] { try await baseline().defects().map { "\($0.kind.rawValue) \($0.subject)" } }

  func defect(_ subject: String) async throws -> Defect {
    try #require(try await baseline().defects().first { $0.subject == subject })
  }

  /// A plan with one step.
  func step(_ mode: WriteScope.Mode, _ items: [String], _ work: () async throws -> Void) async throws {
    try await baseline().beginPlan()
    try await baseline().beginStep(WriteScope(mode, items))
    try await work()
    _ = try await baseline().endStep()
    try await baseline().endPlan()
  }

  /// As a plan of Easel's.
  func install(_ path: String, _ text: String) async throws {
    try await step(.writes, [path]) { try write(path, text) }
  }

  /// - Parameter subjects: none for all.
  func selection(_ subjects: String...) async throws -> ItemSelection {
    let chosen = try await baseline().defects().filter { subjects.isEmpty || subjects.contains($0.subject) }
    return ItemSelection(digests: Dictionary(uniqueKeysWithValues: chosen.map { ($0.subject, $0.digest ?? "") }))
  }

  @discardableResult
  func restoreAll() async throws -> [String] {
    let selection = try await selection()
    return try await baseline().restore(selection)
  }

  func accept(_ subject: String) async throws {
    let selection = try await selection(subject)
    try await baseline().accept(selection)
  }

  /// The texts of a file's copies below a directory.
  func copies(of path: String, in directory: String) -> [String] {
    let parent = directory + Files.parent(of: path)
    return (Files.names(in: folder.path + parent) ?? []).map { "\(parent)/\($0)" }.filter {
      $0.hasPrefix(directory + path)
    }
    .compactMap(text)
  }

  /// Replaces the baseline by that of a real control plane under 383e6d72, and writes the files that it has copies of.
  func loadFixture() async throws {
    let archive = Files.parent(of: #filePath) + "/../../Fixtures/383e6d72/baseline.tar.gz"
    _ = await Subprocess.run(["tar", "-xzf", archive, "-C", folder.path + MemberDeclaration.baseline], seconds: 600)
    let baseline = try baseline()
    for (path, item) in baseline.items {
      guard let bytes = baseline.copy(of: path) else { continue }
      try write(path, String(decoding: bytes, as: UTF8.self))
      chmod(folder.path + path, item.mode ?? 0)
    }
  }

  /// - Parameter signer: nil for an authority.
  func issue(_ name: String, by signer: String?, names: String = "DNS:a,DNS:b") async throws {
    let (file, ca) = (folder.path + "\(Self.pki)/\(name)", signer.map { folder.path + "\(Self.pki)/\($0)" })
    let signing = ca.map { ["-CA", "\($0).crt", "-CAkey", "\($0).key", "-addext", "basicConstraints=CA:FALSE"] } ?? []
    let request = [
      "openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-subj",
      "/CN=\(name.replacing("/", with: "-"))", "-addext", "subjectAltName=\(names)",
    ]
    let outcome = await Subprocess.run(
      request + ["-keyout", "\(file).key", "-out", "\(file).crt"] + signing, seconds: 600)
    try #require(outcome?.status == .exited(0), "\(outcome?.lastErrors ?? [])")
  }
}
