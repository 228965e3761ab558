import CSys
import EaselHostPlan
import EaselModel
import EaselProcess
import Glibc

/// Takes a backup of a watched cluster, with the same files as any other. The site verifies them.
struct WatchedBackup {
  let layout: ControlPlaneLayout
  /// Any other key must exist.
  let externalKeys: [String]

  /// Earlier backups in the directory are deleted: the site has them.
  ///
  /// - Returns: the name of the backup.
  func save(in directory: String, cluster: String, requiresQuorum: Bool) async throws -> String {
    let keys = MemberDeclaration.keyPairs.flatMap { [$0.publicKey, $0.privateKey] }
    let missing = keys.filter { Files.status(layout.path(ofKey: $0), followLinks: true) == nil }
    if let lost = missing.first(where: { !externalKeys.contains($0) }) {
      throw APIError("\(layout.path(ofKey: lost)) is missing, so no restore could use a backup of this host")
    }
    let etcd = try await EtcdGateway(layout)
    if requiresQuorum { try etcd.requireQuorum() }
    _ = try RemoveTrees(protected: []).remove([directory]) { _ in }
    let name = Timestamp.wallClock().description.prefix(19).filter { !"-:".contains($0) } + "Z-\(cluster)"
    let folder = "\(directory)/\(name)"
    try Files.makeDirectories(folder, mode: 0o700)
    do {
      try requireSpace(for: etcd.databaseBytes, in: folder)
      try await saveKeys(in: folder, lacking: missing)
      let file = open("\(folder)/etcd.db", O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
      guard file >= 0 else { throw SystemError("create \(folder)/etcd.db") }
      defer { _ = close(file) }
      try etcd.snapshot { try Files.write(file, $0, "\(folder)/etcd.db") }
    } catch {
      _ = try? RemoveTrees(protected: []).remove([directory]) { _ in }
      throw error
    }
    return name
  }

  /// The copy must not make the kubelet evict pods, which it does below a share of 15 %.
  private func requireSpace(for bytes: Int64, in folder: String) throws {
    var (total, free) = (Int64(0), Int64(0))
    guard csys_space(folder, &total, &free) == 0 else { return }
    let threshold = total / 100 * 15
    guard free - bytes < 100 << 20 || free >= threshold && free - bytes < threshold else { return }
    throw APIError("the disk of \(folder) has too little space for a snapshot of \(bytes >> 20) MiB")
  }

  /// The folder of keys is `pki`, whatever its name on the host. Other files of the API server have their full paths.
  private func saveKeys(in folder: String, lacking missing: [String]) async throws {
    let stage = "\(folder)/stage"
    try Files.makeDirectories(stage, mode: 0o700)
    guard symlink(layout.keyDirectory, "\(stage)/pki") == 0 else { throw SystemError("create \(stage)/pki") }
    try Files.replace(
      "\(stage)/\(MemberDeclaration.externalKeyList)", mode: 0o600, bytes: missing.flatMap { $0.utf8 + [10] })
    let named = layout.server.requiredPaths + [layout.server.hostPath(of: "etcd-cafile")].compactMap(\.self)
    let others = Set(named).filter { path in
      !MemberDeclaration.isPath(path, in: [layout.keyDirectory, "/var/log"])
        && Files.status(path, followLinks: true)?.is_file == true
    }
    let tar = #"umask 077; tar -ch --hard-dereference -f "$@" || test $? = 1"#
    try await Subprocess.require(
      ["/bin/sh", "-c", tar, "easel", "\(folder)/pki.tar", "-C", stage, "pki", MemberDeclaration.externalKeyList]
        + (others.isEmpty ? [] : ["-C", "/", "--"] + others.sorted().map { String($0.dropFirst()) }), seconds: 60)
    for name in ["pki", MemberDeclaration.externalKeyList] { _ = unlink("\(stage)/\(name)") }
    _ = rmdir(stage)
  }
}
