import EaselEngine
import EaselFiles
import EaselHostPlan
import EaselModel
import EaselPlans
import EaselYAML
import FoundationEssentials

/// Checks what is in the files of a backup: when it is taken, and again before it is restored.
extension BackupFolder {
  /// What the files say of themselves.
  package struct Contents {
    var kubernetesVersion: KubernetesVersion?
    /// Whether it has the certificate authority of the kubeconfig; nil without either.
    var hasAuthority: Bool?
    package var decryption: SnapshotDecryption
  }

  /// Reads the whole backup.
  ///
  /// - Parameter needsKeys: false for a restore on control planes that have their keys.
  /// - Throws: `BackupDamaged` if the files have changed since they were written, `BackupIncomplete` if they never had what a
  ///   restore needs (refused).
  package func check(_ name: String, kubeconfig: Secret?, needsKeys: Bool = true) throws -> Contents {
    var snapshot = SnapshotScanner()
    try read("etcd.db", of: name) { snapshot.add($0) }
    guard snapshot.hasValidChecksum else { throw Self.damaged(name, "its snapshot does not match etcd's checksum") }
    var archive: [UInt8] = []
    try read("pki.tar", of: name) { archive += $0 }
    var keys: [String: [UInt8]] = [:]
    var encryptionKeys: [EncryptionConfiguration.Key] = []
    do {
      try TarReader.read(archive, named: "pki.tar") { entry in
        let bytes = try entry.bytes()
        if (ClusterKeys.files + [MemberDeclaration.externalKeyList]).contains(entry.path) { keys[entry.path] = bytes }
        let configuration = EncryptionConfiguration(bytes)
        if configuration.hasKnownKind { encryptionKeys += configuration.keys }
      }
    } catch { throw Self.damaged(name, "its archive of keys cannot be read") }
    let certificate = keys["pki/ca.crt"]
    var problems = needsKeys || certificate == nil ? ClusterKeys.problems(in: keys) : []
    if !snapshot.hasClusterData { problems.append("its snapshot is of an empty etcd") }
    let decryption =
      needsKeys && snapshot.hasEncryptedData ? try decryptObjects(of: name, with: encryptionKeys) : SnapshotDecryption()
    problems += decryption.problems
    guard problems.isEmpty else { throw Self.incomplete(name, problems.joined(separator: ", ")) }
    return Contents(
      kubernetesVersion: snapshot.kubernetesVersion,
      hasAuthority: kubeconfig.flatMap(Self.authority).map { certificate?.firstRange(of: $0) != nil },
      decryption: decryption)
  }

  private func decryptObjects(of name: String, with keys: [EncryptionConfiguration.Key]) throws -> SnapshotDecryption {
    do {
      return try SnapshotDecryption(SnapshotReader { try read("etcd.db", of: name, $0) }, keys: keys)
    } catch is SnapshotReader.Malformed {
      throw Self.damaged(name, "its snapshot is not an intact database")
    }
  }

  /// Checks a backup that has just arrived, and deletes it if no restore could use it.
  func accept(_ name: String, kubeconfig: Secret?) throws {
    do {
      guard try check(name, kubeconfig: kubeconfig).hasAuthority == false else { return }
      throw Self.incomplete(name, "pki/ca.crt is not the cluster's certificate authority")
    } catch {
      remove(name)
      throw error
    }
  }

  /// Checks a backup, and compares what is in it with the cluster.
  ///
  /// - Throws: those of `check`, `BackupOfAnotherCluster` or `BackupVersionDiffers` (refused).
  package func verify(
    _ backup: Backup, for cluster: Cluster, kubeconfig: Secret?, needsKeys: Bool = true, in site: SiteSnapshot
  )
    throws
  {
    let contents = try check(backup.name, kubeconfig: kubeconfig, needsKeys: needsKeys)
    var found = backup
    if let isOwn = contents.hasAuthority { found.spec.clusterUID = isOwn ? cluster.uid : "another" }
    found.spec.kubernetesVersion = backup.spec.kubernetesVersion ?? contents.kubernetesVersion
    try found.requireSuitable(for: cluster, in: site)
  }

  private static func authority(in kubeconfig: Secret) -> [UInt8]? {
    let words = kubeconfig.text.split(whereSeparator: \.isWhitespace)
    return words.drop { $0 != "certificate-authority-data:" }.dropFirst().first.flatMap {
      Data(base64Encoded: String($0))
    }.map(Array.init)
  }

  private static func incomplete(_ name: String, _ why: String) -> EaselError {
    EaselError(
      .refused, .backupIncomplete, "backup \(name) is incomplete: \(why)",
      advice: "name another one with --from; one that lacks only keys can be named while a control plane has them")
  }
}
