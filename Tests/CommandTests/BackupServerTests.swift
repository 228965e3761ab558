import EaselHostPlan
import EaselModel
import EaselPlans
import EaselStore
import FoundationEssentials
import Testing

@testable import EaselRuntime

/// The plans of backups and restores, on a real etcd.
@Suite(.serialized, .enabled(if: LocalControlPlane.isAvailable, "make kube-test runs these"))
struct BackupServerTests {
  private let etcd = EtcdInput(stamp: "test", usesOwnData: false, revision: 0, renewsCertificates: false)

  private func backUp(_ plane: LocalControlPlane, members: [String] = ["one"], requiresQuorum: Bool = true) throws -> (
    directory: String, failure: String?
  ) {
    let (outputs, failure) = try plane.run(
      plane.plan(.backup, BackupInput(members: members, requiresQuorum: requiresQuorum)))
    let name = outputs["backup"]?.filter { !$0.isNewline } ?? ""
    return ("\(plane.root)/var/lib/easel-backup/\(name)", failure)
  }

  private func stage(_ backup: String, on plane: LocalControlPlane) throws -> String? {
    try Shell.sh(#"rm -rf "$2/incoming"; cp -r "$1" "$2/incoming""#, backup, plane.root)
    let files = BackupFolder.files.map { SnapshotInput.File(name: $0, sha256: "00", size: 1) }
    return try plane.run(plane.plan(.stageSnapshot, SnapshotInput(backup: "b", etcd: etcd, files: files))).failure
  }

  private func acceptAtSite(_ backup: String) async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let folder = BackupFolder(directory: StateDirectory(given: site.path))
    try Shell.sh(#"mkdir -p "$2"; cp -r "$1" "$2/new""#, backup, folder.folder)
    for file in BackupFolder.files { try SealedCopy.seal("\(folder.folder)/new/\(file)", in: site.path) }
    try folder.accept("new", kubeconfig: Secret(TestKeys.kubeconfig))
    withExtendedLifetime(site) {}
  }

  @Test func `a backup is accepted by the site, and gives a new host its data, keys and encryption keys`() async throws
  {
    let (old, new) = (try LocalControlPlane("one", address: "1.1.1"), try LocalControlPlane("two", address: "1.1.2"))
    let file = "\(old.root)/my secrets/keys.yaml"
    var settings = NodeSettings()
    settings.values.apiServer.extraArgs = ["encryption-provider-config": "/in/keys.yaml", "audit-log-path": "/in/log"]
    settings.values.apiServer.extraVolumes = [.init(name: "in", hostPath: "\(old.root)/my secrets", mountPath: "/in")]
    settings.values.apiServer.extraVolumes[0].readOnly = true
    (old.settings, new.settings) = (settings, settings)
    try Shell.sh(
      """
      cd "$1"; echo '    - --encryption-provider-config=/in/keys.yaml' >etc/kubernetes/manifests/kube-apiserver.yaml
      mv etc/kubernetes/pki/sa.key linked.key; ln -s "$1/linked.key" etc/kubernetes/pki/sa.key; ln -s gone etc/kubernetes/pki/old
      mkdir 'my secrets'; echo entries >'my secrets/log'
      """, old.root)
    try LocalControlPlane.startCluster(old)
    #expect(try backUp(old).failure?.hasSuffix("missing or damaged: \(file)") == true)
    let configuration = "kind: EncryptionConfiguration\nkeys: [{name: a, secret: c2VjcmV0LTE=}]\n"
    try Data(configuration.utf8).write(to: URL(filePath: file))
    let (backup, failure) = try backUp(old)
    try #require(failure == nil)
    try await acceptAtSite(backup)
    #expect(try stage(backup, on: old) == nil)
    try Shell.sh(#"sed -i s/c2VjcmV0LTE=/c2VjcmV0LTI=/ "$1""#, file)
    #expect(try stage(backup, on: old)?.hasPrefix("EncryptionKeyMissing") == true)

    try Shell.sh(#"rm -r "$1/my secrets" "$2/etc/kubernetes/pki""#, old.root, new.root)
    #expect(try stage(backup, on: new) == nil)
    let names = ["restore-keys", "restore-files", "check-volume-in", "install-data"]
    #expect(try new.run(new.plan(.initializeFromSnapshot, etcd).filter { names.contains($0.name) }).failure == nil)
    #expect(try Shell.sh(#"cat "${1%/*}"/*"#, file) == configuration)
    for (name, bytes) in try TestKeys.files.get() {
      #expect(try Array(Data(contentsOf: URL(filePath: "\(new.root)/etc/kubernetes/\(name)"))) == bytes)
    }
    try new.start([])
    #expect(try new.etcdctl("get", "--prefix", "/registry/configmaps/").contains("\(LocalControlPlane.clusterUID)"))
  }

  @Test func `a host that lacks any key saves nothing, and a saved backup displaces none of the last three`() throws {
    let plane = try LocalControlPlane("one", address: "1.2.1")
    try LocalControlPlane.startCluster(plane)
    let directory = "\(plane.root)/var/lib/easel-backup"
    // Their names are later than this machine's time.
    try Shell.sh(#"for day in 1 2 3 4; do mkdir -p "$1/2999010${day}T000000Z-edge"; done"#, directory)
    for name in ClusterKeys.files {
      let path = "\(plane.root)/etc/kubernetes/\(name)"
      try Shell.sh(#"mv "$1" "$1.moved""#, path)
      let failure = try backUp(plane).failure ?? ""
      #expect(failure.hasPrefix("BackupIncomplete") && failure.hasSuffix(path))
      try Shell.sh(#"mv "$1.moved" "$1""#, path)
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: directory).count == 4)
    #expect(try FileManager.default.fileExists(atPath: backUp(plane).directory + "/etcd.db"))
    #expect(try Shell.sh(#"ls "$1" | grep -c ^2999"#, directory) == "3\n")
  }

  @Test func `an emptied etcd and that of another cluster are not backed up, and the site rejects an empty snapshot`()
    async throws
  {
    let plane = try LocalControlPlane("one", address: "1.3.1")
    try LocalControlPlane.startCluster(plane, uid: "another", authority: "certificate-authority-data: b3RoZXI=")
    #expect(try backUp(plane).failure?.hasSuffix("it has the data of another cluster") == true)
    try plane.etcdctl("del", "--prefix", "/")
    #expect(try backUp(plane).failure?.hasSuffix("the cluster's data is gone there") == true)

    // As an earlier release would, of the etcd that the API servers of these tests have filled.
    let backup = "\(plane.root)/unchecked"
    try Shell.sh(
      #"mkdir "$1"; etcdctl snapshot save "$1/etcd.db"; tar -C "$2/etc/kubernetes" -cf "$1/pki.tar" pki"#, backup,
      plane.root)
    let error = await #expect(throws: EaselError.self) { try await acceptAtSite(backup) }
    #expect(error?.message.hasSuffix("its snapshot is of an empty etcd") == true)
  }

  @Test func `a member needs the expected members, and a quorum unless the cluster is known to have none`() throws {
    let (one, two) = (try LocalControlPlane("one", address: "1.4.1"), try LocalControlPlane("two", address: "1.4.2"))
    try LocalControlPlane.startCluster(one, two)
    #expect(try backUp(one, members: ["one", "two"]).failure == nil)
    #expect(try backUp(one, members: ["one"]).failure == nil, "one was added by hand")
    #expect(try backUp(one, members: ["one", "four", "five"]).failure?.hasSuffix(", not one four five") == true)
    two.stop()
    #expect(try backUp(one, members: ["one", "two"]).failure?.hasSuffix("not in contact with a quorum") == true)
    #expect(try backUp(one, members: ["one", "two"], requiresQuorum: false).failure == nil)
  }

  @Test func `a snapshot that etcd's tool cannot read is not saved`() throws {
    let plane = try LocalControlPlane("one", address: "1.5.1")
    try LocalControlPlane.startCluster(plane)
    let etcdctl = "\(plane.root)/damaging-etcdctl"
    let script = #"etcdctl "$@" && for last; do :; done && dd if=/dev/zero of="$last" bs=4k count=4 conv=notrunc"#
    try Data(script.utf8).write(to: URL(filePath: etcdctl))
    let steps = try plane.plan(.backup, BackupInput(members: ["one"], requiresQuorum: true)).map { step in
      guard step.name == "save", case .run(var command) = step.action else { return step }
      command.arguments = command.arguments.flatMap { $0.hasSuffix("/etcdctl") ? ["sh", etcdctl] : [$0] }
      return PlanStep(step.name, step.title, .run(command))
    }
    #expect(try plane.run(steps).failure?.hasSuffix("etcd's tool cannot read the snapshot") == true)
    #expect(try Shell.sh(#"ls "$1/var/lib/easel-backup""#, plane.root) == "")
  }
}
