internal import EaselHostPlan
internal import EaselModel

/// Takes a backup on a control plane that has all that a restore needs. The site checks the contents of the keys.
extension KubeadmPlan {
  /// The copies contain the cluster's keys, so only root can read the directory.
  func backup(_ input: BackupInput) -> [PlanStep] {
    guard !isWatched else { return watchedBackup(input) }
    let etcdctl = layout.etcdctl([])
    let configured = ClusterKeys.files(of: settings.component(.apiServer)).flatMap { [$0.flag, $0.path] }
    let tool = "\(repairTools)/etcdutl-backup"
    var steps = [
      PlanStep("make-backups", "Create the backup directory", .directory(path: Paths.backups, mode: 0o700)),
      PlanStep(
        "check-keys", "Check that the host has the cluster's keys",
        .require(
          Self.hasKeys.reading(configured), code: "BackupIncomplete", message: "a restore could not use its backup")),
      PlanStep(
        "check-data", "Check that etcd has this cluster's data",
        .require(
          Self.hasOwnData.reading(identityArguments(timeoutSeconds: 10)), code: "BackupOfWrongData",
          message: "its etcd cannot be backed up")),
      checkKeysOfSecrets(code: "BackupIncomplete", "a restore could not read its Secrets", needsEtcd: true),
    ]
    if input.requiresQuorum != false {
      steps.append(
        PlanStep(
          "check-members", "Check that etcd has a quorum, and the cluster's members",
          .require(
            Self.hasMembers.reading([(input.members ?? [member.nodeName]).joined(separator: " ")] + etcdctl),
            code: "BackupOfWrongMember", message: "its etcd may lack the newest data")))
    }
    steps.append(
      PlanStep(
        "check-disk", "Check the free space for a snapshot",
        .require(
          Script(
            #"""
            directory=$1; shift
            bytes=$("$@" endpoint status -w json | sed -n 's/.*"dbSize":\([0-9]*\).*/\1/p')
            test "$(df -Pk -- "$directory" | awk 'NR == 2 {print $4}')" -ge $((${bytes:-0} / 1024 + 100000))
            """#
          ).reading([Paths.backups] + etcdctl), code: "DiskFull",
          message: "\(Paths.backups) has not enough space for an etcd snapshot: free space, then retry"),
        timeLimitSeconds: 60))
    return steps + findTool(at: tool, isRequired: false) + [
      PlanStep(
        "save-keys", "Save the keys", .run(Self.saveKeys.command([Paths.backups] + configured)),
        check: .idempotent(because: "it starts from an empty temporary directory")),
      PlanStep(
        "save", "Save a snapshot of etcd, and check that etcd's tool reads it",
        .run(
          Self.saveSnapshot.command(
            [Paths.backups, context.clusterName, tool] + layout.etcdctl([], commandTimeoutSeconds: 240))),
        check: .absent("\(Paths.backups)/.new"), timeLimitSeconds: 600),
      PlanStep("remove-tool", "Remove etcd's tool", .remove([tool])),
      PlanStep(
        "read-backup", "Record the path of the backup",
        .capture(.reading(["cat", "\(Paths.backups)/.latest"]), output: "backup", secret: false)),
    ] + (isAdopted ? [packMemberFiles(for: .controlPlane, isRequired: false)] : [])
  }

  private func watchedBackup(_ input: BackupInput) -> [PlanStep] {
    let arguments = [Paths.backups, context.clusterName, "\(input.requiresQuorum != false)"]
    let command = Command(WatchVerb.backup.command(arguments + (context.origin?.externalKeys ?? [])))
    return [
      PlanStep(
        "save", "Save the keys and a snapshot of etcd", .capture(command, output: "backup", secret: false),
        check: .idempotent(because: "it starts from an empty directory"), timeLimitSeconds: 800)
    ]
  }

  func checkKeysOfSecrets(code: String, _ message: String, needsEtcd: Bool) -> PlanStep {
    let etcd = identityArguments(timeoutSeconds: needsEtcd ? 120 : 20).dropFirst()
    var command = Self.hasKeysOfSecrets.reading([Paths.apiServerManifest] + etcd)
    if !needsEtcd { command.successStatuses = [0, 3] }
    return PlanStep(
      "check-secrets", "Check that the host has each key that the stored Secrets name",
      .require(command, code: code, message: message), timeLimitSeconds: 180)
  }

  /// The arguments are pairs of a flag and its file. A flag that the API server does not have yet needs no file.
  private static let hasKeys = Script(
    #"""
    lacking=
    for file in \#(ClusterKeys.files.joined(separator: " ")); do
      test -s "/etc/kubernetes/$file" || lacking="$lacking /etc/kubernetes/$file"
    done
    while [ $# -gt 0 ]; do
      if grep -qsF -e "--$1=" \#(Paths.apiServerManifest); then
        case $1 in encryption-provider-config) grep -qs EncryptionConfig "$2" ;; *) test -e "$2" ;; esac || lacking="$lacking $2"
      fi
      shift 2
    done
    test -z "$lacking" || { echo "missing or damaged:$lacking" >&2; exit 1; }
    """#)

  /// An encrypted value begins with `k8s:enc:PROVIDER:VERSION:KEY:`. A file that only the API server's container has at that path is
  /// not compared. The status is 3 if etcd does not respond.
  static let hasKeysOfSecrets = Script(
    #"""
    file=$(sed -n "s/^[^#]*--encryption-provider-config=*\([^\"',[:space:]]*\).*/\/\1/p" "$1") || exit 0
    prefix=$2; shift 2
    test -z "$file" || test -f "$file" || exit 0
    { "$@" get --consistency=s --prefix --print-value-only "$prefix/secrets/" || printf '\nk8s:enc:unread:v1::\n'; } |
      LC_ALL=C grep -aoE '^k8s:enc:[a-z]+:v[0-9]:[^:]*:' | sort -u | while IFS=: read -r _ _ provider _ key _; do
        test "$provider" != unread || { echo "etcd does not list them" >&2; exit 3; }
        for word in "$provider" "$key"; do
          sed 's/#.*//' "${file:-/dev/null}" | grep -qwF -e "$word" && continue
          echo "the API server's configuration lacks the key $key of $provider; earlier versions are in \#(MemberDeclaration.history) and \#(Paths.savedEdits)" >&2
          exit 1
        done
      done
    """#)

  private static let hasOwnData = Script(
    dataOfFunction + #"""
      case $(data_of "$@") in
        Own) exit 0 ;;
        Empty) echo "it is empty: the cluster's data is gone there" >&2 ;;
        Foreign) echo "it has the data of another cluster" >&2 ;;
        *) echo "it does not respond" >&2 ;;
      esac
      exit 1
      """#)

  /// A linearizable read waits until the member has all data. Members can be added and removed by hand, so it is enough that half
  /// of the expected ones, `$1`, vote, and that they have half of the votes.
  private static let hasMembers = Script(
    #"""
    expected=$1; shift
    "$@" get --keys-only / >/dev/null && list=$("$@" member list) || { echo "it is not in contact with a quorum" >&2; exit 1; }
    echo "$list" | awk -F', ' -v expected="$expected" '
      $6 != "true" {voters++; names = names " " $3; if (index(" " expected " ", " " $3 " ")) known++}
      END {if (known * 2 < voters || known * 2 < split(expected, all, " ")) {print "its members are" names ", not " expected; exit 1}}' >&2
    """#)

  /// Links are followed. Files outside of `pki` have their full paths, also an encryption configuration that was added by hand. tar
  /// exits with 1 for a link that leads nowhere.
  private static let saveKeys = Script(
    #"""
    umask 077
    new=$1/.new; shift
    rm -rf "$new" && mkdir "$new" || exit 1
    set -- "$@" encryption "$(sed -n 's/^ *- "*--encryption-provider-config=\([^"]*\).*/\1/p' \#(Paths.apiServerManifest))"
    while [ $# -gt 0 ]; do
      case $2 in /etc/kubernetes/pki/*) ;; /*) test ! -f "$2" || printf '%s\0' "${2#/}" ;; esac
      shift 2
    done | sort -zu >"$new/files"
    tar -ch --hard-dereference -f "$new/pki.tar" -C /etc/kubernetes pki -C / --null -T "$new/files" || test $? = 1 || exit 1
    rm "$new/files"
    """#)

  /// Three earlier copies stay, as the site has not accepted this one yet.
  private static let saveSnapshot = Script(
    #"""
    umask 077
    directory=$1; cluster=$2; tool=$3; shift 3
    new=$directory/.new
    "$@" snapshot save "$new/etcd.db" && chmod 600 "$new/etcd.db" && sync "$new/etcd.db" "$new/pki.tar" || exit 1
    if [ ! -e "$tool" ]; then
      echo "without etcdutl, only the checksum of the snapshot is verified"
    elif ! "$tool" snapshot status "$new/etcd.db"; then
      echo "etcd's tool cannot read the snapshot" >&2
      exit 1
    fi
    ls -1 "$directory" | grep -- "-$cluster\$" | sort -r | tail -n +4 | while read -r old; do rm -rf "${directory:?}/$old"; done
    name=$(date -u +%Y%m%dT%H%M%SZ)-$cluster
    echo "$name" >"$directory/.latest" && rm -rf "${directory:?}/$name" && mv "$new" "$directory/$name"
    """#)
}
