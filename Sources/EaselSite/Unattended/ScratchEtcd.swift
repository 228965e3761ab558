import EaselContent
import EaselFiles
import EaselModel
import EaselPlans
import EaselProcess

/// An etcd that serves one snapshot for a moment. It listens only on sockets in a private folder.
struct ScratchEtcd {
  private static let timeoutSeconds = 1800.0

  private let etcd: TemporaryProgram
  private let etcdutl: TemporaryProgram
  private let etcdctl: TemporaryProgram

  /// Takes the programs of that version from the content, or else those of this machine.
  init(for version: KubernetesVersion?, content: ContentIndex, in folder: String) throws {
    func program(_ name: String, role: String) throws -> TemporaryProgram {
      let items = version.map { content.items(role: role, name: name, for: $0, arch: Pull.ownArchitecture) } ?? []
      if let item = items.max(by: { NaturalOrder.precedes($0.path, $1.path) }) {
        let copy = try TemporaryProgram(name, copyOf: "\(folder)/\(item.path)", sha256: item.sha256)
        if role == "image" { try Self.replace(image: copy.path, byProgram: name) }
        return copy
      }
      guard let installed = findProgram(name) else {
        throw EaselError(
          .failed, .toolMissing, "neither the site's content nor this machine has \(name)",
          advice: "get it with: \(easel: "content pull \(version?.description ?? "VERSION")")")
      }
      return try TemporaryProgram(installed: installed)
    }
    (etcd, etcdutl, etcdctl) = try (
      program("etcd", role: "image"), program("etcdutl", role: "binary"), program("etcdctl", role: "binary")
    )
  }

  private static func replace(image: String, byProgram name: String) throws {
    var program: [UInt8] = []
    try TarReader.read(file: image, named: name, limit: 4 << 30) { blob in
      // The blobs that are no archives are manifests.
      try? TarReader.read(blob.bytes(), named: blob.path) { entry in
        guard entry.path.hasSuffix("/" + name), case let bytes = try entry.bytes(), bytes.starts(with: "\u{7f}ELF".utf8)
        else { return }
        program = bytes
      }
    }
    guard !program.isEmpty else {
      throw EaselError(.failed, .toolMissing, "the image of \(name) does not contain that program")
    }
    try writeDurably(program, to: image, mode: 0o700)
  }

  /// - Returns: how many keys each resource has.
  func countObjects(in snapshot: String) throws -> [String: Int] {
    // etcd takes the part of a URL after `unix://` as a file name, and requires a port in it. A socket's path must be short.
    let (sockets, data) = (try TemporaryFolder(), snapshot + ".data")
    let member = [
      "--name", "scratch", "--data-dir", data, "--initial-cluster", "scratch=unix://peer:0",
      "--initial-advertise-peer-urls", "unix://peer:0",
    ]
    try Program.run([etcdutl.path, "snapshot", "restore", snapshot] + member, timeoutSeconds: Self.timeoutSeconds)
    // It also ends if this process is killed.
    var launch = ChildProcess.Launch(
      ["timeout", "\(Self.timeoutSeconds)", etcd.path] + member + [
        "--listen-peer-urls", "unix://peer:0", "--listen-client-urls", "unix://client:0", "--advertise-client-urls",
        "unix://client:0",
        "--quota-backend-bytes", "\(32 << 30)", "--log-level", "error",
      ])
    (launch.directory, launch.environment, launch.errors) = (sockets.path, [:], .pipe)
    let server = try ChildProcess(launch)
    let keys = Result {
      try Program.run(
        [
          etcdctl.path, "--endpoints", "unix://\(sockets.path)/client:0", "--command-timeout", "120s", "get",
          "/registry/", "--prefix", "--keys-only",
        ],
        timeoutSeconds: 180)
    }
    let log = try withExtendedLifetime((self, sockets)) {
      try blocking {
        await server.terminate(graceSeconds: 5)
        return try await server.errors?.text() ?? ""
      }
    }
    do {
      return Dictionary(
        try keys.get().split(separator: "\n").map { (String($0.split(separator: "/").dropFirst().first ?? ""), 1) },
        uniquingKeysWith: +)
    } catch {
      throw EaselError(
        .failed, .programFailed,
        "etcd does not serve the snapshot: \(log.isEmpty ? EaselError(wrapping: error).message : String(log.prefix(500)))"
      )
    }
  }
}
