internal import EaselHostPlan
internal import EaselModel

/// From 1.38 on, a kubelet asks the runtime for its cgroup driver, and refuses to start if it is also told one.
extension KubeadmPlan {
  private static let flagsFile = "/var/lib/kubelet/kubeadm-flags.env"

  /// Before `kubeadm upgrade`, which writes each kubelet's configuration from the cluster's. Until a host is upgraded, its own patch
  /// names its driver.
  func dropCgroupDriver(fromCluster: Bool) -> [PlanStep] {
    guard !rules.takesCgroupDriver else { return [] }
    let flag = PlanStep(
      "drop-cgroup-flag", "Remove the cgroup driver from the kubelet's flags",
      .run(Self.dropCgroupFlag.command([Self.flagsFile]).writing([Self.flagsFile])),
      check: Script(#"! grep -qse --cgroup-driver= "$1""#).check([Self.flagsFile]))
    let field = PlanStep(
      "drop-cgroup-field", "Remove the cgroup driver from the cluster's kubelet configuration",
      .run(Self.dropCgroupField.command(kubectl(["-n", "kube-system"]))),
      check: .idempotent(because: "it changes only a ConfigMap that has the field"), timeLimitSeconds: 120)
    return fromCluster ? [flag, field] : [flag]
  }

  /// A host has it if it joined before kubeadm could patch a kubelet's configuration.
  static let dropCgroupFlag = Script(#"sed -i -E 's/--cgroup-driver=[a-z]* ?//' "$1""#)

  /// The field is a line of a text within the JSON, which kubectl prints alike however that text is indented.
  static let dropCgroupField = Script(
    #"""
    old=$("$@" get configmap kubelet-config -o json) || exit 1
    new=$(printf '%s\n' "$old" | sed -E '/^ *"kubelet": /s/(\\n|")cgroupDriver:[^\\]*(\\"[^\\]*)*(\\r)?\\n/\1/')
    test "$new" = "$old" || printf '%s\n' "$new" | "$@" replace --field-manager=\#(MemberDeclaration.fieldManager) -f -
    """#)
}
