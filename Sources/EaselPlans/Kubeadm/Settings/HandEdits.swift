package import EaselHostPlan
internal import EaselModel

/// Finds and saves changes that somebody made on a host to files that Easel or kubeadm writes.
///
/// A file counts as edited if it differs from the checksum recorded after the last write. Clusters of earlier builds have no
/// checksums: there, a file of kubeadm or containerd counts if it is newer than both the join and the last upgrade.
package enum HandEdits {
  /// It signs the tokens of service accounts.
  package static let signingKey = "/etc/kubernetes/pki/sa.key"

  /// Whether the static pods read a file only when they start, so that restoring it restarts them.
  package static func isReadAtStart(_ path: String) -> Bool {
    path.hasPrefix("/etc/kubernetes/") && !path.hasPrefix(Paths.manifests)
      && !["admin.conf", "kubelet.conf"].contains(where: path.hasSuffix)
  }

  /// Where the copies are on the host.
  package static let directory = Paths.savedEdits
  static let output = "saved-edits"

  /// A read-only plan that finds which of the files were edited.
  package static func query(_ files: [String], layout: InstallLayout) throws -> HostPlan {
    let command = list.reading(places(layout) + files)
    return try HostPlan(
      title: "find hand edits", readOnly: true,
      steps: [
        PlanStep("find-edits", "Find files that were edited by hand", .capture(command, output: output, secret: false))
      ])
  }

  /// The files, of those asked for, that the output of `query` names.
  package static func edited(_ files: [String], outputs: [String: String]) -> [String] {
    let lines = (outputs[output] ?? "").split(separator: "\n")
    return files.filter { lines.contains($0[...]) }
  }

  /// The files that a plan saves before it overwrites them.
  static func files(overwrittenBy plan: HostPlan) -> [String] {
    plan.steps.flatMap { step -> [String] in
      guard case .capture(let command, output, _) = step.action else { return [] }
      return Array(command.arguments.dropFirst(save.command(places(.standard)).arguments.count))
    }
  }

  /// The first arguments of the scripts.
  static func places(_ layout: InstallLayout) -> [String] {
    [Paths.checksums, Paths.savedEdits, Paths.containerdLogins, Paths.complete, layout.program("kubelet")]
  }

  /// An empty checksum means that a plan has begun to write the file: what differs then may be its own work.
  private static let prelude = #"""
    sums=$1; saved=$2; logins=$3; joined=$4; upgraded=$5; shift 5
    is_edited() {
      test -f "$1" || return 1
      if [ -e "$sums$1" ]; then test -s "$sums$1" && test "$(sha256sum <"$1")" != "$(cat "$sums$1")"; return; fi
      case $1 in
        */hosts.toml | */kube-vip.yaml) ;;
        *) test -e "$joined" && test "$1" -nt "$joined" && test "$1" -nt "$upgraded" ;;
      esac
    }

    """#

  static let list = Script(prelude + #"for file in "$@"; do if is_edited "$file"; then echo "$file"; fi; done"#)

  /// Prints the path of each copy. The copies outlive the cluster, so Easel's logins are left out.
  static let save = Script(
    prelude + #"""
      umask 077
      for file in "$@"; do
        if is_edited "$file" || { [ -f "$file" ] && [ -e "$sums$file" ] && [ ! -s "$sums$file" ]; }; then
          copy=$saved$file.$(date -u -r "$file" +%Y%m%dT%H%M%SZ)
          mkdir -p "${copy%/*}" && cat "$file" >"$copy" || exit 1
          if secrets=$(grep -s '^auth = ' "$logins"); then echo "$secrets" | grep -vxF -f - "$file" >"$copy"; fi
          sync "$copy"
          if is_edited "$file"; then echo "$copy"; echo "$file was edited by hand: saved as $copy" >&2; fi
        fi
        mkdir -p "$sums${file%/*}" && : >"$sums$file" || exit 1
      done
      """#)

  /// Defines `edit FILE SED-ARGUMENT...`, for a change of Easel's own: it neither counts as a hand edit nor hides one.
  static let editFunction = #"""
    edit() {
      edited=$1; sum=\#(Paths.checksums)$1; shift
      before=$(sha256sum <"$edited") && sed -i "$@" "$edited" || return 1
      test "$before" != "$(cat "$sum" 2>/dev/null)" || sha256sum <"$edited" >"$sum"
    }

    """#

  static let record = Script(
    #"""
    sums=$1; shift
    umask 077
    for file in "$@"; do
      if [ ! -f "$file" ]; then rm -f "$sums$file"; continue; fi
      mkdir -p "$sums${file%/*}" && sha256sum <"$file" >"$sums$file" || exit 1
    done
    """#)
}

extension KubeadmPlan {
  /// What `kubeadm init`, `join` and `upgrade` write.
  var kubeadmFiles: [String] {
    let pods = isControlPlane ? ContentIndex.controlPlaneImages : []
    return [Paths.kubeletConfiguration] + pods.map { "\(Paths.manifests)/\($0).yaml" }
  }

  /// Before files are overwritten; `recordChecksums` follows after that.
  func saveHandEdits(_ files: [String]) -> PlanStep {
    PlanStep(
      "save-edits", "Save files that were edited by hand in \(Paths.savedEdits)",
      .capture(
        HandEdits.save.command(HandEdits.places(layout) + files).writing([Paths.checksums]), output: HandEdits.output,
        secret: false),
      check: .idempotent(because: "a copy is named after the time of the edit"))
  }

  func recordChecksums(_ files: [String]) -> PlanStep {
    PlanStep(
      "record-checksums", "Record the checksums of the written files",
      .run(HandEdits.record.command([Paths.checksums] + files).writing([Paths.checksums])),
      check: .idempotent(because: "the same files have the same checksums"))
  }
}

extension TaskOutput {
  /// The copies that `saveHandEdits` made, separated by commas; nil for none.
  var savedEdits: String? {
    let copies = (outputs[HandEdits.output] ?? "").split(separator: "\n").filter { $0.hasPrefix(Paths.savedEdits) }
    return copies.isEmpty ? nil : copies.prefix(20).map { $0.prefix(400) }.joined(separator: ", ")
  }
}

extension StatusWriter {
  func noteSavedEdits(_ copies: String?) {
    guard let copies else { return }
    event(
      "HandEditSaved",
      "files edited by hand on \(machine?.host?.name ?? "the host") were overwritten; copies: \(copies)")
  }
}
