internal import EaselHostPlan
internal import EaselModel

extension KubeadmPlan {
  /// Fails on a former member that has served as a cluster of its own. A linearizable read needs a quorum; it is repeated in case of
  /// an election.
  func checkNotServing(_ input: FenceInput) -> PlanStep {
    let script = Script(
      #"""
      seconds=$1; shift
      pid=$(pgrep -ox etcd) && test "$(ps -o etimes= -p "$pid")" -ge "$seconds" || exit 0
      for try in 1 2 3; do if "$@" get --keys-only / >/dev/null 2>&1; then exit 1; fi; done
      """#)
    return PlanStep(
      "check-quorum", "Check that the former member has no quorum of its own",
      .require(
        script.reading(["\(input.servingSeconds ?? 0)"] + layout.etcdctl([], commandTimeoutSeconds: 2)),
        code: FenceInput.refusal,
        message: "it has kept running as a second cluster, and is not stopped; see: easel diagnose \(member.nodeName)"))
  }
}
