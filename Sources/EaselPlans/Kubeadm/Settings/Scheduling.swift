internal import EaselHostPlan
internal import EaselModel

/// Whether workloads run on a control plane: kubeadm's taint keeps them away, and its label their load balancers.
extension KubeadmPlan {
  /// Pods that already run there stay.
  func configureScheduling() -> [PlanStep] {
    let taints = rules.controlPlaneTaints
    let command =
      settings.schedulable
      ? Self.removeTaints.command([member.nodeName, taints.joined(separator: " ")] + kubectl([]))
      : Command(kubectl(["taint", "node", member.nodeName, "--overwrite"] + taints.map { "\($0):NoSchedule" }))
    return [
      PlanStep(
        "set-taint", settings.schedulable ? "Remove the control plane's taint" : "Set the control plane's taint",
        .run(command),
        check: .idempotent(because: "a taint is there once or not at all"), timeLimitSeconds: 120),
      labelForLoadBalancers,
    ]
  }

  /// After init or join: kubeadm sets the label also where it sets no taint.
  func admitLoadBalancers() -> [PlanStep] { isControlPlane && settings.schedulable ? [labelForLoadBalancers] : [] }

  private var labelForLoadBalancers: PlanStep {
    let label = Cluster.ControlPlane.balancerLabel + (settings.schedulable ? "-" : "=")
    return PlanStep(
      "label-for-load-balancers",
      settings.schedulable ? "Let load balancers use the node" : "Keep load balancers from the node",
      .run(Command(kubectl(["label", "node", member.nodeName, "--overwrite", label]))),
      check: .idempotent(because: "a label is there once or not at all"), timeLimitSeconds: 120)
  }

  static let removeTaints = Script(
    #"""
    node=$1; keys=$2; shift 2
    present=$("$@" get node "$node" -o 'jsonpath={.spec.taints[*].key}') || exit 1
    for key in $keys; do
      case " $present " in *" $key "*) "$@" taint node "$node" "$key-" || exit 1 ;; esac
    done
    """#)
}
