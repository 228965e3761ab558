internal import EaselHostPlan

/// Renews the certificates issued by kubeadm on a control-plane host. The certificate authorities are kept: they are
/// valid for ten years.
extension KubeadmPlan {
  func renewCertificates() -> [PlanStep] {
    let servingCertificate = ["/var/lib/kubelet/pki/kubelet.crt", "/var/lib/kubelet/pki/kubelet.key"]
    return [
      PlanStep(
        "renew", "Renew the certificates and kubeconfig files",
        .run(Command([layout.program("kubeadm"), "certs", "renew", "all"])),
        check: .idempotent(because: "each run signs new certificates with the same authorities"), timeLimitSeconds: 120),
      // The kubelet comes last: after its start it waits for the API server, and restarts no container meanwhile.
      restart("etcd"),
      PlanStep(
        "wait-for-etcd", "Wait until every member of etcd is healthy",
        .wait(.reading(layout.etcdctl(["endpoint", "health", "--cluster"])), everySeconds: 2), timeLimitSeconds: 300),
      restart("kube-apiserver"),
      PlanStep(
        "wait-for-api", "Wait until the machine's API server is ready",
        .wait(.reading(kubectl(["get", "--raw", "/readyz"])), everySeconds: 2), timeLimitSeconds: 300),
      restart("kube-controller-manager"), restart("kube-scheduler"),
      PlanStep(
        "remove-serving-certificate", "Remove the kubelet's serving certificate, so that it creates a new one",
        .remove(servingCertificate)),
      PlanStep(
        "restart-kubelet", "Restart the kubelet", .unit(name: "kubelet.service", state: .restarted),
        check: .exists(servingCertificate[0]), timeLimitSeconds: 120),
      waitForNode(kubectl: kubectl([])),
      PlanStep(
        "keep-kubeconfig", "Save the administrator's new credentials",
        .capture(.reading(["cat", Paths.adminConfig]), output: SecretName.kubeconfig, secret: true)),
    ]
  }

  /// The kubelet restarts the container of a static pod when it exits; the new one reads the new certificates.
  private func restart(_ name: String) -> PlanStep {
    PlanStep(
      "restart-\(name)", "Restart \(name)", .run(Self.restartContainer.command([name])),
      check: Self.usesNewCertificates.check([name]), timeLimitSeconds: 240)
  }

  private static let findTask = #"""
    pid_of() {
      for id in $(ctr -n k8s.io containers ls -q "labels.\"io.kubernetes.container.name\"==$1"); do
        ctr -n k8s.io tasks ls | awk -v id="$id" '$1 == id && $3 == "RUNNING" {print $1, $2}'
      done
    }
    is_new() {
      # It may have ended since it was listed.
      test -n "$1" && age=$(ps -o etimes= -p "$1") && test $(($(date +%s) - age)) -ge "$(stat -c %Y /etc/kubernetes/pki/apiserver.crt)"
    }

    """#

  private static let usesNewCertificates = Script(
    findTask + #"""
      set -- $(pid_of "$1")
      is_new "$2"
      """#)

  private static let restartContainer = Script(
    findTask + #"""
      name=$1
      set -- $(pid_of "$name")
      if [ -n "$1" ] && ! is_new "$2"; then ctr -n k8s.io tasks kill -s SIGTERM "$1" || exit 1; fi
      for try in $(seq 100); do
        set -- $(pid_of "$name")
        if is_new "$2"; then exit 0; fi
        # An API server may wait for minutes for requests to end. The kubelet too gives it 30 s.
        if [ "$try" = 15 ] && [ -n "$1" ]; then ctr -n k8s.io tasks kill -s SIGKILL "$1"; fi
        sleep 2
      done
      echo "$name has not restarted" >&2
      exit 1
      """#)
}
