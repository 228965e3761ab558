internal import EaselHostPlan
internal import EaselModel

/// kube-proxy's configuration, which is one for the whole cluster.
extension KubeadmPlan {
  func proxyDocument() -> [String] {
    var own: JSON = ["mode": "iptables", "clusterCIDR": .string(context.clusterPodCIDR)]
    if leavesConntrackAlone {
      own["conntrack"] = ["maxPerCore": 0, "min": 0, "tcpCloseWaitTimeout": "0s", "tcpEstablishedTimeout": "0s"]
    }
    let fields = own.merging(.object(settings.values.kubeProxy.config)).object ?? [:]
    return ["apiVersion: kubeproxy.config.k8s.io/v1alpha1", "kind: KubeProxyConfiguration"]
      + fields.sorted { $0.key < $1.key }.map { "\(JSON.string($0.key).text): \($0.value.text)" }
  }

  /// The first control plane does it for all.
  func configureKubeProxy(_ input: SettingsInput) -> [PlanStep] {
    let (kubeadm, config) = (layout.program("kubeadm"), Self.composedConfig)
    let wait = PlanStep(
      "wait-for-kube-proxy", "Wait until kube-proxy runs on every node",
      .wait(
        .reading(kubectl(["-n", "kube-system", "rollout", "status", "daemonset/kube-proxy", "--timeout=20s"])),
        everySeconds: 2),
      timeLimitSeconds: 600)
    guard input.isFirst else { return [wait] }
    // kubeadm itself only warns of a misspelt field.
    let check = PlanStep(
      "check-config", "Check that kube-proxy knows the fields of its settings",
      .require(
        Script(#"! "$@" 2>&1 | grep -oE -m 1 'unknown field.*|cannot unmarshal.*' >&2"#).reading([
          kubeadm, "config", "images", "list", "--config", config,
        ]),
        code: "SettingsRejected",
        message: "spec.settings.kubeProxy.config is wrong. Abort the operation, then correct it"))
    return composeConfiguration([], adding: ["---"] + proxyDocument()) + [
      check,
      PlanStep(
        "write-kube-proxy", "Write kube-proxy's ConfigMap",
        .run(Command(Self.attributed([kubeadm, "init", "phase", "addon", "kube-proxy", "--config", config]))),
        check: .idempotent(because: "the same configuration gives the same objects"), timeLimitSeconds: 300),
      PlanStep(
        "restart-kube-proxy", "Replace its pods, one after another",
        .run(Command(kubectl(["-n", "kube-system", "rollout", "restart", "daemonset/kube-proxy"]))),
        check: .idempotent(because: "Services keep working while a pod is replaced")),
      wait, PlanStep("remove-config", "Remove the configuration", .remove([config])),
    ]
  }
}
