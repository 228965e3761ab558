internal import EaselHostPlan
internal import EaselModel

/// Takes what `ClusterKeys` declares out of a backup's archive.
extension KubeadmPlan {
  /// On a new host. A file of the API server that the host has, or that the backup lacks, is left alone.
  func restoreKeys(from archive: String, unless isDone: StepCheck) -> [PlanStep] {
    let authorities = PlanStep(
      "restore-keys", "Restore the certificate authorities and the key of service accounts",
      .run(Command(["tar", "-C", "/etc/kubernetes", "-xf", archive] + ClusterKeys.files)), check: isDone)
    let files = ClusterKeys.files(of: settings.component(.apiServer)).map(\.path)
    guard !files.isEmpty else { return [authorities] + checkVolumes() }
    return [
      authorities,
      PlanStep(
        "restore-files", "Restore the files that the API server's flags name",
        .run(Self.restoreFiles.command([archive] + files)), check: isDone),
    ] + checkVolumes()
  }

  /// Without the keys of its time, the API server could not read the restored secrets.
  func checkEncryptionKeys(of archive: String, backup: String) -> [PlanStep] {
    ClusterKeys.files(of: settings.component(.apiServer)).filter { $0.flag == "encryption-provider-config" }.map {
      _, path in
      PlanStep(
        "check-encryption", "Check that the host has the backup's encryption keys",
        .require(
          Self.hasEncryptionKeys.reading([archive, path]), code: "EncryptionKeyMissing",
          message: "\(path) lacks a key that backup \(backup) has: add it on each control plane, then retry; "
            + "it is in the pki.tar of: easel backup export \(backup) --to DIR"))
    }
  }

  /// Defines `locate FILE`, which sets the file's `name` in the archive, and the `root` that the name is relative to.
  private static let locateFunction = #"""
    locate() {
      case $1 in /etc/kubernetes/pki/*) root=/etc/kubernetes/ ;; *) root=/ ;; esac
      name=${1#"$root"}
    }

    """#

  private static let restoreFiles = Script(
    locateFunction + #"""
      archive=$1; shift
      for file in "$@"; do
        locate "$file"
        if [ ! -e "$file" ] && tar -tf "$archive" -- "$name" >/dev/null 2>&1; then tar -C "$root" -xf "$archive" -- "$name" || exit 1; fi
      done
      """#)

  private static let hasEncryptionKeys = Script(
    locateFunction + #"""
      test -e "$2" || exit 0
      locate "$2"
      tar -xOf "$1" -- "$name" 2>/dev/null | sed 's/#.*//' | grep -oE "secret\"?: *[\"']?[A-Za-z0-9+/=]+" | sed "s/.*[ :\"']//" |
        while read -r key; do echo "$key" | grep -qF -f - "$2" || exit 1; done
      """#)
}
