internal import EaselHostPlan
internal import EaselModel

/// Reboots or powers off a host. Each step checks the boot ID: after another boot, everything is already done, so
/// neither a restarted agent nor a repeated plan reboots a host twice.
extension KubeadmPlan {
  /// The reboot stops the agent while it waits; it then continues after the new boot.
  func reboot(_ input: PowerInput) throws(EaselError) -> [PlanStep] {
    let boot = try bootID(input)
    return quorumCheck(unless: Self.newBoot.check([boot])) + [
      PlanStep(
        "reboot", "Reboot the host", .run(Command(["systemctl", "reboot"])), check: Self.newBoot.check([boot]),
        timeLimitSeconds: 60),
      PlanStep(
        "wait-for-boot", "Wait for the new boot", .wait(Self.newBoot.reading([boot]), everySeconds: 2),
        timeLimitSeconds: 600),
    ]
  }

  func powerOff(_ input: PowerInput) throws(EaselError) -> [PlanStep] {
    let boot = try bootID(input)
    return quorumCheck(unless: Self.newBoot.check([boot])) + [
      PlanStep(
        "power-off", "Power off the host", .run(Command(["systemctl", "poweroff"])),
        check: Self.newBoot.check([boot]), timeLimitSeconds: 60)
    ]
  }

  private func bootID(_ input: PowerInput) throws(EaselError) -> String {
    if let boot = input.bootID { return boot }
    throw EaselError(
      .refused, .planInputInvalid, "making a plan: the boot ID of \(member.nodeName) is not known yet",
      advice: "wait until the host has been seen", field: "bootID")
  }

  /// A last check before a control plane goes down, because the engine's observation is some seconds old.
  func quorumCheck(unless isDone: StepCheck) -> [PlanStep] {
    guard isControlPlane else { return [] }
    return [
      PlanStep(
        "check-quorum", "Check that etcd keeps its quorum without this host",
        .require(
          Self.othersKeepQuorum.reading(layout.etcdctl([], commandTimeoutSeconds: 5)), code: "QuorumAtRisk",
          message: "without this host, etcd would lose its quorum"),
        check: isDone, timeLimitSeconds: 120)
    ]
  }

  static let newBoot = Script(#"! grep -qxF -e "$1" /proc/sys/kernel/random/boot_id"#)

  /// With one or two members quorum cannot be kept, as announced in the plan. If it is already lost, or if this host's
  /// own member does not respond, this host makes no difference. A member that has just started may miss one poll.
  static let othersKeepQuorum = Script(
    #"""
    members=$("$@" member list 2>/dev/null) || exit 0
    voting=$(echo "$members" | awk -F', ' '$2 == "started" && $6 == "false"' | wc -l)
    test "$voting" -gt 2 || exit 0
    "$@" endpoint health >/dev/null 2>&1 || exit 0
    needed=$((voting / 2 + 1))
    for delay in 0 1 1 1; do
      sleep $delay
      healthy=$("$@" endpoint health --cluster -w json 2>/dev/null | grep -o '"health":true' | wc -l)
      test "$healthy" -le "$needed" || exit 0
      test "$healthy" = "$needed" || test $delay != 0 || exit 0
    done
    echo "$healthy of $voting are healthy, $needed are needed" >&2
    exit 1
    """#)
}
