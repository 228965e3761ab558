internal import EaselHostPlan
internal import EaselModel

/// The files that a definition brings to hosts. What a host had at such a path returns when the file leaves the definition.
extension KubeadmPlan {
  func writeFiles() -> [PlanStep] {
    let files = settings.files(for: member.role)
    return [keepFiles(files.map(\.path))]
      + files.enumerated().map { index, file in
        PlanStep(
          "write-file-\(index + 1)", "Write \(file.path)",
          .write(FileSpec(path: file.path, mode: file.permissions ?? 0o644, text: file.content)))
      }
  }

  func keepFiles(_ paths: [String]) -> PlanStep {
    PlanStep(
      "track-files", "Save what the definition's files replace, and put back what former ones had replaced",
      .run(
        Self.trackFiles.command([Paths.replacedFiles] + paths).writing([
          Paths.replacedFiles, "/etc/kubernetes", Paths.registries,
        ])),
      check: paths.isEmpty
        ? .absent(Paths.replacedFiles) : .idempotent(because: "a path that is listed is not saved again"))
  }

  /// `$1/list` has the paths that Easel has written, and `$1/saved` what was there before.
  static let trackFiles = Script(
    #"""
    top=$1; shift
    for file in "$@"; do test ! -d "$file" || { echo "$file is a directory" >&2; exit 1; }; done
    mkdir -p "${top%/*}" && mkdir -p -m 700 "$top" && touch "$top/list" && printf '%s\n' "$@" >"$top/wanted" || exit 1
    grep -vxF -f "$top/wanted" "$top/list" | while IFS= read -r file; do
      if [ -e "$top/saved$file" ] || [ -L "$top/saved$file" ]; then rm -f "$file" && cp -a "$top/saved$file" "$file"; else rm -f "$file"; fi || exit 1
    done || exit 1
    for file in "$@"; do
      if grep -qxF -e "$file" "$top/list"; then continue; fi
      rm -f "$top/saved$file"
      if [ -e "$file" ] || [ -L "$file" ]; then mkdir -p "$top/saved${file%/*}" && cp -a "$file" "$top/saved$file" || exit 1; fi
    done
    if [ $# = 0 ]; then rm -rf "$top"; else mv -f "$top/wanted" "$top/list"; fi
    """#)
}
