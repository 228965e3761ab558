internal import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Run the operator's update command, and find out whether the host needs a reboot.
  package static let patchHost = TaskVerb("patch-host")
}

package struct PatchInput: TaskInput {
  package var command: String

  package init(command: String) { self.command = command }

  package func validate() throws {}

  fileprivate func steps(_ plan: KubeadmPlan) -> [PlanStep] {
    [
      PlanStep(
        "update", "Run the patch command",
        .run(
          plan.packageCommand(["sh", "-ec", "--", command]).declaring(
            .protects, Self.protected)),
        check: .idempotent(because: "an update that is installed is not installed again"), timeLimitSeconds: 7200),
      PlanStep(
        "check-reboot", "Find out whether the host needs a reboot",
        .capture(Self.needsReboot.command(RebootMarker.paths), output: "reboot", secret: false),
        check: .idempotent(because: "it only marks the host until its next boot"), timeLimitSeconds: 300),
      PlanStep(
        "list-kept-back", "List the updates that apt has kept back",
        .capture(Self.keptBack.reading(), output: "kept-back", secret: false), timeLimitSeconds: 90),
    ]
  }

  static let keptBack = Script(
    #"""
    LC_ALL=C timeout 60 apt-get -s upgrade 2>/dev/null | awk '!/^ / {listed = /kept back/; next} listed' | xargs
    """#)

  /// A package can bring its own configuration for containerd or the kubelet.
  private static let protected = ["/etc", "/var/lib/kubelet", MemberDeclaration.hostsBlock]

  /// Not every system writes a marker, so the modules of a kernel that was installed since the boot count too.
  private static let needsReboot = Script(
    #"""
    booted=$(awk '$1 == "btime" {print $2}' /proc/stat)
    if find /lib/modules/*/modules.builtin -newerct "@$booted" 2>/dev/null | grep -q . ||
      { needs-restarting -r >/dev/null 2>&1; test $? = 1; }; then touch "$1"; fi
    for marker; do test ! -e "$marker" || echo required; done
    """#)
}

package struct PatchResult: TaskData {
  package var rebootRequired: Bool
  /// The packages whose updates apt has not installed; nil for none.
  package var keptBack: String?

  package init(rebootRequired: Bool) { self.rebootRequired = rebootRequired }
}

extension TaskDefinition<PatchInput, PatchResult> {
  package static let patchHost = TaskDefinition(
    .patchHost, words: "run the patch command on", impact: .servicesRestart, timeLimitSeconds: 7600,
    simulation: Simulation((60, 30)),
    plan: Plan(title: { context, _ in "patch \(context.here)" }, steps: { $1.steps($0) }),
    read: { output in
      var result = PatchResult(rebootRequired: output.outputs["reboot"]?.contains("required") == true)
      result.keptBack = output.outputs["kept-back"]?.split(separator: "\n").first.map(ProbeOutput.plain)
      return result
    },
    risk: { task, _ in
      "as root: \((task.input as? PatchInput)?.command.split(whereSeparator: \.isNewline).joined(separator: "; ") ?? "")"
    },
    succeeded: { task, site in
      guard let packages = task.result?.keptBack else { return }
      site.hostEvent("UpdatesKeptBack") {
        "apt has kept back updates on \($0): \(packages); a new kernel needs --with-new-pkgs"
      }
    })
}
