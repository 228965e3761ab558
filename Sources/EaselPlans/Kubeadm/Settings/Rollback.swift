internal import EaselHostPlan

/// Restarts a component with changed files, and returns to the former files if it does not start with them.
struct Rollback {
  /// For people, and for the names of files: `containerd`.
  let component: String
  let files: [String]
  /// What the restart itself writes.
  var stamps: [String] = []

  private var directory: String { "\(Paths.run)/previous-\(component)" }

  /// Before the files are changed. A copy from an interrupted attempt is kept: it is the one that worked.
  var snapshot: PlanStep {
    PlanStep(
      "keep-previous", "Keep the current settings of \(component), to return to them",
      .run(Self.copyFiles.command([directory] + files)), check: .exists(directory))
  }

  /// - Parameter script: made by `Rollback.script`.
  func activate(_ script: Script, _ arguments: [String] = [], timeLimitSeconds: Int) -> [PlanStep] {
    [
      PlanStep(
        "activate", "Restart \(component) if its settings have changed",
        .run(script.command([directory] + arguments).writing(files + stamps)),
        check: .idempotent(because: "it ends with \(component) running"), timeLimitSeconds: timeLimitSeconds),
      // A step of its own, so that the failure has its own code and is not retried.
      PlanStep(
        "check-accepted", "Check that \(component) has accepted them",
        .require(
          Script(#"test ! -e "$1" || { cat "$1" >&2; exit 1; }"#).reading(["\(directory).rejected"]),
          code: "SettingsRejected",
          message: "\(component) does not work with the new settings, so its former ones were restored. "
            + "Abort the operation, then correct them"), timeLimitSeconds: 30),
    ]
  }

  static let copyFiles = Script(
    #"""
    previous=$1; shift
    (umask 077 && rm -rf "$previous.new" && mkdir -p "$previous.new") || exit 1
    printf '%s\n' "$@" >"$previous.new/files"
    for file in "$@"; do
      if [ -e "$file" ]; then mkdir -p "$previous.new${file%/*}" && cp -a "$file" "$previous.new$file" || exit 1; fi
    done
    mv "$previous.new" "$previous"
    """#)

  /// - Parameter functions: defines `start`, which succeeds when the component works with the files as they are, and `reason`,
  ///   which prints why it does not. Both can read the script's further arguments from variables that the text sets.
  static func script(_ functions: String) -> Script {
    Script(
      "previous=$1; shift\n" + functions + #"""

        rm -f "$previous.rejected"
        if start; then rm -rf "$previous"; exit 0; fi
        reason | tail -n 1 | cut -c 1-500 >"$previous.rejected"
        cat "$previous.rejected" >&2
        while read -r file; do
          rm -rf "$file"
          if [ -e "$previous$file" ]; then cp -a "$previous$file" "$file" && touch "$file" || exit 1; fi
        done <"$previous/files"
        start || { echo "it does not start with the former settings either" >&2; exit 1; }
        rm -rf "$previous"
        """#)
  }
}
