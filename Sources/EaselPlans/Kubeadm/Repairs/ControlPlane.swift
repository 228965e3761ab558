internal import EaselHostPlan
internal import EaselModel

/// Stops and starts the static pods of a host. Their manifests stay in place, and neither needs the API or the kubelet.
extension KubeadmPlan {
  static let apiComponents = ["kube-apiserver", "kube-controller-manager", "kube-scheduler"]

  var startContainerd: PlanStep {
    PlanStep(
      "start-containerd", "Start containerd",
      .run(Self.startsContainerd.command().writing([MemberDeclaration.bootLink("containerd.service")])),
      check: .idempotent(because: "a containerd that responds is left alone"), timeLimitSeconds: 180)
  }

  /// systemd calls a containerd that hangs active. A restart leaves its containers running.
  private static let startsContainerd = Script(
    """
    unit=containerd.service
    systemctl is-enabled -q $unit || systemctl enable $unit || exit 1
    systemctl is-active -q $unit && ctr --timeout 10s version >/dev/null || systemctl restart $unit
    """)

  /// It is disabled too, so that a reboot does not start an etcd that must stay stopped.
  var stopKubelet: PlanStep {
    PlanStep(
      "stop-kubelet", "Stop the kubelet", .unit(name: "kubelet.service", state: .stoppedAndDisabled),
      timeLimitSeconds: 120)
  }

  /// A new kubelet starts stopped containers at once, without the back-off of earlier crashes.
  var startKubelet: PlanStep {
    PlanStep(
      "start-kubelet", "Start the kubelet", .unit(name: "kubelet.service", state: .enabledAndStarted),
      timeLimitSeconds: 120)
  }

  /// Other pods keep running. etcd has time to write its database.
  func stopControlPlane() -> [PlanStep] {
    [
      startContainerd, stopKubelet, stopAPIServer,
      stopContainers("stop-etcd", "Stop etcd", ["etcd"], graceSeconds: 30),
    ]
  }

  /// An API server would wait a minute for its watches to end.
  var stopAPIServer: PlanStep {
    stopContainers(
      "stop-api", "Stop the API server, the controller manager and the scheduler", Self.apiComponents, graceSeconds: 2)
  }

  /// - Parameter pods: static pods; none for all containers.
  func stopContainers(_ name: String, _ title: String, _ pods: [String], graceSeconds: Int) -> PlanStep {
    let filters = pods.map {
      #"labels."io.kubernetes.pod.name"=="\#($0)-\#(member.nodeName)",labels."io.cri-containerd.kind"==container"#
    }
    return PlanStep(
      name, title, .run(Self.stopTasks.command(["\(graceSeconds)"] + filters)),
      check: .idempotent(because: "containers that do not run are left as they are"),
      timeLimitSeconds: graceSeconds + 90)
  }

  var waitForAPI: PlanStep {
    PlanStep(
      "wait-for-api", "Wait until the machine's API server is ready",
      .wait(.reading(kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 10)), everySeconds: 1), timeLimitSeconds: 300)
  }

  var keepKubeconfig: PlanStep {
    PlanStep(
      "keep-kubeconfig", "Save the administrator's credentials",
      .capture(.reading(["cat", Paths.adminConfig]), output: SecretName.kubeconfig, secret: true))
  }

  /// Restarts the kubelet, and an API server that is not ready. etcd keeps running.
  func restartServices() -> [PlanStep] {
    var api = stopAPIServer
    api.check = .command(kubectl(["get", "--raw", "/readyz"], timeoutSeconds: 5))
    return [startContainerd, stopKubelet, removeDamagedState] + hosts() + (isControlPlane ? [api] : []) + [
      startKubelet,
      checkKubelet,
    ]
  }

  var checkKubelet: PlanStep {
    PlanStep(
      "check-kubelet", "Check that the kubelet keeps running",
      .require(
        Self.kubeletStaysUp.reading(), code: "KubeletFails",
        message: "the kubelet exits after its start; its log: easel logs \(member.nodeName)/kubelet"),
      timeLimitSeconds: 60)
  }

  /// Stops everything of a cluster on a host that is no member any more. Its data stays until it is reset.
  func fence() -> [PlanStep] {
    [
      stopKubelet,
      PlanStep(
        "move-manifests", "Move the static pods to /etc/kubernetes/fenced",
        .run(
          Command(["mv", "--backup=numbered", "-T", Paths.manifests, "/etc/kubernetes/fenced"]).writing([
            Paths.manifests
          ])),
        check: .absent(Paths.manifests)),
      startContainerd, stopContainers("stop-containers", "Stop all containers", [], graceSeconds: 10),
    ]
  }

  /// `$1` is the seconds between SIGTERM and SIGKILL; a container that matches any of the other arguments is stopped.
  static let stopTasks = Script(
    #"""
    deadline=$(($(date +%s) + $1)); shift
    ids=$(ctr -n k8s.io containers ls -q "$@") || exit 1
    signal=SIGTERM
    while tasks=$(ctr -n k8s.io tasks ls); do
      running=$(echo "$tasks" | awk '$3 == "RUNNING" {print $1}' | grep -xF -e "$ids") || exit 0
      if [ "$(date +%s)" -gt "$deadline" ]; then signal=SIGKILL; fi
      if [ -n "$signal" ]; then echo "$running" | xargs -n 1 -P 4 ctr -n k8s.io tasks kill -s "$signal"; fi
      signal=
      sleep 0.2
    done
    exit 1
    """#)

  /// It reads its checkpoints only after it has begun to listen, so the same process must still run some seconds later.
  private static let kubeletStaysUp = Script(
    #"""
    good=0
    for try in $(seq 40); do
      sleep 1
      pid=$(systemctl show -p MainPID --value kubelet.service)
      if [ "$pid" = "$last" ] && [ -n "$(ss -Hltn 'sport = :10250')" ]; then good=$((good + 1)); else good=0; fi
      test $good -lt 5 || exit 0
      last=$pid
    done
    journalctl -q -o cat -n 30 -u kubelet.service | grep -iE 'err|fail' | grep -vF kubelet.service | tail -n 1 >&2
    exit 1
    """#)
}
