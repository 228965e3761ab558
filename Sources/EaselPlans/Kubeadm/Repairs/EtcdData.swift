internal import EaselHostPlan
internal import EaselModel

/// Builds the data directory of a new, single-member etcd from a database, and puts it in the place of the old one.
extension KubeadmPlan {
  /// Added to the revision, so that no client has seen a higher one and every watch starts over (etcd's guide to disaster recovery).
  static let revisionBump = 1_000_000_000
  static let etcdMember = "/var/lib/etcd/member"

  /// The temporary files of one repair. Backups are listed without names that start with a dot.
  func workDirectory(_ input: EtcdInput) -> String { "\(Paths.backups)/.restore-\(input.stamp)" }
  /// Below the data directory, which can be a file system of its own.
  func savedDirectory(_ input: EtcdInput) -> String { "/var/lib/etcd/saved-\(input.stamp)" }
  private func isMoved(_ input: EtcdInput) -> StepCheck { .exists(savedDirectory(input) + "/.moved") }
  var peerURL: String { etcdPeerURL(at: member.address) }

  /// Unpacks a backup beside the running etcd, which changes nothing of the cluster.
  func stageSnapshot(_ input: SnapshotInput) -> [PlanStep] {
    let work = workDirectory(input.etcd)
    return findTool(input.etcd)
      + input.files.map { file in
        PlanStep(
          "place-\(file.name.prefix { $0 != "." })", "Copy \(file.name) of backup \(input.backup)",
          .place(
            ContentReference(sha256: file.sha256, size: file.size, name: file.name), path: "\(work)/\(file.name)",
            mode: 0o400),
          timeLimitSeconds: 600)
      } + [
        PlanStep(
          "check-authority", "Check that the backup has this cluster's certificate authority",
          .require(
            Script(#"test ! -e "$2" || tar -xOf "$1" pki/ca.crt | cmp -s - "$2""#).reading([
              "\(work)/pki.tar", "/etc/kubernetes/pki/ca.crt",
            ]),
            code: "BackupOfAnotherCluster",
            message: "backup \(input.backup) has another certificate authority than this cluster"))
      ] + checkEncryptionKeys(of: "\(work)/pki.tar", backup: input.backup)
      + [build(input.etcd, from: "\(work)/etcd.db", options: [])]
  }

  /// Prints the revision of the member's database; nothing if etcd's tool cannot read it.
  func readRevision(_ input: EtcdInput) -> [PlanStep] {
    [
      PlanStep(
        "read-revision", "Read the revision of the member's database",
        .capture(
          Script(Self.revisionOf + #"test ! -e "$2" || revision_of "$1" "$2""#).reading([
            tool(input), Self.etcdMember + "/snap/db",
          ]),
          output: "revision", secret: false), timeLimitSeconds: 600)
    ]
  }

  /// A member's own database has no checksum at its end.
  func buildFromOwnData(_ input: EtcdInput) -> PlanStep {
    var step = build(input, from: Self.etcdMember + "/snap/db", options: ["--skip-hash-check"])
    step.check = isMoved(input)
    return step
  }

  /// The old data is moved only when the new is complete on the same file system.
  func replaceData(_ input: EtcdInput) -> [PlanStep] {
    let incoming = "/var/lib/etcd/incoming"
    return [
      PlanStep(
        "copy-data", "Copy the new data to etcd's file system",
        .run(
          Script(#"rm -rf "$2" && mkdir -p "${2%/*}" && cp -a "$1" "$2" && sync -f "$2""#).command([
            workDirectory(input) + "/data/member", incoming,
          ])),
        check: isMoved(input), timeLimitSeconds: 600),
      saveData(input),
      PlanStep(
        "install-data", "Put the new data in place", .run(Command(["mv", "-T", incoming, Self.etcdMember])),
        check: .exists(Self.etcdMember)),
    ]
  }

  func saveData(_ input: EtcdInput) -> PlanStep {
    PlanStep(
      "save-data", "Keep the old data in \(savedDirectory(input))",
      .run(
        Script(
          #"mkdir -p -m 700 "$2" && { test ! -e "$1" || mv -T "$1" "$2/member"; } && touch "$2/.moved" && sync -f "$2""#
        )
        .command([Self.etcdMember, savedDirectory(input)])), check: isMoved(input))
  }

  /// Also those of repairs that were given up.
  var removeWorkDirectories: PlanStep {
    PlanStep(
      "remove-work", "Remove the temporary files",
      .run(Script(#"rm -rf "$1"/.restore-* "$2""#).command([Paths.backups, repairTools])),
      check: .idempotent(because: "it only removes temporary files"), timeLimitSeconds: 120)
  }

  /// With the other programs, as /var can be mounted `noexec`.
  var repairTools: String { "\(layout.writable.library)/repair" }
  private func tool(_ input: EtcdInput) -> String { "\(repairTools)/etcdutl-\(input.stamp)" }

  func findTool(_ input: EtcdInput) -> [PlanStep] {
    [PlanStep("make-work", "Create a temporary directory", .directory(path: workDirectory(input), mode: 0o700))]
      + findTool(at: tool(input), isRequired: true)
  }

  /// etcdutl of the content; content of earlier releases has none.
  func findTool(at path: String, isRequired: Bool) -> [PlanStep] {
    let directory = PlanStep(
      "make-tools", "Create a directory for etcd's tool", .directory(path: repairTools, mode: 0o700))
    if let item = content.items(role: "binary", name: "etcdutl", for: context.version, arch: architecture).first {
      return [directory, place(item, at: path, step: "place-etcdutl")]
    }
    var link = Self.linkTool.command([path, layout.program("etcdctl"), "\(context.version)"])
    if !isRequired { link.successStatuses = [0, 1] }
    return [
      directory,
      PlanStep(
        "find-etcdutl", "Find a program that restores snapshots", .run(link), check: .exists(path),
        timeLimitSeconds: 120),
    ]
  }

  /// A new token gives the new etcd another cluster ID, so that it rejects the old members.
  private func build(_ input: EtcdInput, from database: String, options: [String]) -> PlanStep {
    let arguments = [
      "--name", member.nodeName, "--initial-cluster", "\(member.nodeName)=\(peerURL)", "--initial-advertise-peer-urls",
      peerURL,
      "--initial-cluster-token", "easel-\(input.stamp)",
    ]
    return PlanStep(
      "build-data", "Build a new data directory, with a higher revision",
      .run(
        Self.restoreSnapshot.command(
          [tool(input), database, workDirectory(input) + "/data", "\(input.revision)"] + arguments + options)),
      check: .idempotent(because: "it starts from an empty temporary directory"), timeLimitSeconds: 1800)
  }

  private static let revisionOf = #"""
    revision_of() { "$1" snapshot status "$2" -w json 2>/dev/null | sed -n 's/.*"revision":\([0-9]*\).*/\1/p'; }

    """#

  /// `$4` is the highest revision that the cluster has had. Tools before 3.4.27 and 3.5.10 cannot raise it.
  private static let restoreSnapshot = Script(
    revisionOf + #"""
      tool=$1; database=$2; data=$3; highest=$4; shift 4
      revision=$(revision_of "$tool" "$database")
      test -n "$revision" || { echo "$database is not an intact database of etcd" >&2; exit 1; }
      if "$tool" snapshot restore --help 2>&1 | grep -q -e --bump-revision; then
        set -- "$@" --mark-compacted --bump-revision $((\#(revisionBump) + (highest > revision ? highest - revision : 0)))
      else
        echo "this etcd cannot raise its revision: restart the pods that watch the API"
      fi
      rm -rf "$data" && "$tool" snapshot restore "$database" --data-dir "$data" "$@"
      """#)

  /// etcdctl restores snapshots up to 3.5. Some images of etcd contain etcdutl.
  private static let linkTool = Script(
    #"""
    if "$2" snapshot restore --help 2>&1 | grep -q -e --data-dir; then exec ln -sf "$2" "$1"; fi
    for image in $(ctr -n k8s.io images ls -q | grep '/etcd:' | sort -rV | head -n 1); do
      mkdir -p "$1.image" && ctr -n k8s.io images mount "$image" "$1.image" >/dev/null || continue
      cp "$1.image/usr/local/bin/etcdutl" "$1.new" && mv "$1.new" "$1"
      ctr -n k8s.io images unmount --rm "$1.image" >/dev/null
    done
    test -e "$1" || { echo "the host has no etcdutl; get it, then retry: easel content pull $3" >&2; exit 1; }
    """#)
}
