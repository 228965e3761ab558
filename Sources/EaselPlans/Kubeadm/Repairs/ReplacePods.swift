internal import EaselHostPlan
internal import EaselModel

/// A Deployment or DaemonSet whose pods a repair can replace.
struct SystemWorkload {
  static let coreDNS = SystemWorkload(kind: "deployment", namespace: "kube-system", name: "coredns")
  static let kubeProxy = SystemWorkload(kind: "daemonset", namespace: "kube-system", name: "kube-proxy")
  static let agent = SystemWorkload(kind: "deployment", namespace: ClusterResource.namespace, name: "easel-agent")

  let kind: String
  let namespace: String
  let name: String
}

extension KubeadmPlan {
  /// kubeadm's own strategies stop a pod before its successor starts, so the rollout has another one while it lasts.
  func replacePods(of workload: SystemWorkload) -> PlanStep {
    let object = "\(workload.kind)/\(workload.name)"
    let kubectl = kubectl(["-n", workload.namespace], timeoutSeconds: 150)
    return PlanStep(
      "restart-\(workload.name)", "Replace each pod of \(workload.name) when its successor is ready",
      .run(Self.surge.command([object, workload.kind == "daemonset" ? "updateStrategy" : "strategy"] + kubectl)),
      check: Script.printsNothing.check(kubectl + ["get", object, "--ignore-not-found", "-o", "name"]),
      timeLimitSeconds: 240)
  }

  /// kube-proxy has no readiness probe, so a successor must also stay up for some seconds. The annotation keeps the former settings
  /// until a rollout has ended. A DaemonSet cannot surge before Kubernetes 1.22, and is then rolled one pod at a time.
  ///
  /// The controller of DaemonSets keeps only its earliest timer for `minReadySeconds`, so it can miss that the successors have stayed up.
  /// Any change of the object wakes it; a blank at the annotation's end is one.
  static let surge = Script(
    #"""
    object=$1; field=$2; shift 2
    former=$("$@" get "$object" -o 'jsonpath={.metadata.annotations.easel\.internal/rollout}') || exit 1
    if [ -z "$former" ]; then
      strategy=$("$@" get "$object" -o "jsonpath={.spec.$field}") &&
        seconds=$("$@" get "$object" -o 'jsonpath={.spec.minReadySeconds}') || exit 1
      former='[{"op": "add", "path": "/spec/'$field'", "value": '$strategy'},
        {"op": "add", "path": "/spec/minReadySeconds", "value": '${seconds:-0}'},
        {"op": "remove", "path": "/metadata/annotations/easel.internal~1rollout"}]'
      "$@" annotate "$object" --field-manager=easel-repair "easel.internal/rollout=$former" || exit 1
    fi
    "$@" patch "$object" --field-manager=easel-repair --type=merge -p '{"spec": {"minReadySeconds": 5,
      "'$field'": {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 0, "maxSurge": "100%"}}}}' ||
      "$@" get --raw /version | grep -qE '"minor": "2[01]"' || exit 1
    "$@" rollout restart "$object" || exit 1
    for _ in 1 2 3 4 5 6; do
      if "$@" rollout status "$object" --timeout=15s; then exec "$@" patch "$object" --field-manager=easel-repair --type=json -p "$former"; fi
      former="$former "
      "$@" annotate "$object" --field-manager=easel-repair --overwrite "easel.internal/rollout=$former"
    done
    echo "not all successors are ready yet; the old pods of $object stay until they are"
    """#)
}
