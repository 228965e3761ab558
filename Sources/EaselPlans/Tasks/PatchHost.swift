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

  fileprivate var steps: [PlanStep] {
    [
      PlanStep(
        "update", "Run the patch command",
        .run(
          Command(["sh", "-ec", "--", command], environment: ["DEBIAN_FRONTEND": "noninteractive"]).declaring(
            .protects, Self.protected)),
        check: .idempotent(because: "an update that is installed is not installed again"), timeLimitSeconds: 7200),
      PlanStep(
        "check-reboot", "Find out whether the host needs a reboot",
        .capture(Self.needsReboot.command(RebootMarker.paths), output: "reboot", secret: false),
        check: .idempotent(because: "it only marks the host until its next boot"), timeLimitSeconds: 300),
    ]
  }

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

  package init(rebootRequired: Bool) { self.rebootRequired = rebootRequired }
}

extension TaskDefinition<PatchInput, PatchResult> {
  package static let patchHost = TaskDefinition(
    .patchHost, words: "run the patch command on", impact: .servicesRestart, timeLimitSeconds: 7600,
    simulation: Simulation((60, 30)),
    plan: Plan(title: { context, _ in "patch \(context.here)" }, steps: { $1.steps }),
    read: { PatchResult(rebootRequired: $0.outputs["reboot"]?.contains("required") == true) },
    risk: { task, _ in
      "as root: \((task.input as? PatchInput)?.command.split(whereSeparator: \.isNewline).joined(separator: "; ") ?? "")"
    })
}
