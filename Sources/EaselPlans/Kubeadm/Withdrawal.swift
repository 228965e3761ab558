internal import EaselHostPlan
internal import EaselModel

/// Sends clients to the other control planes while this one's etcd is down.
///
/// An API server without its etcd still accepts connections, and answers nothing. A kubelet tries the endpoint's addresses in order, so
/// it would return to that server each time, and its node would become NotReady. A load balancer would ask `/readyz`; there is none.
extension KubeadmPlan {
  /// Shell functions for the routes unit. `withdraw` adds or removes the rule, as etcd requires, and `admit` removes it.
  var withdrawalFunctions: String {
    guard isControlPlane, context.others.contains(where: { $0.role == .controlPlane }) else {
      return "withdraw() { :; }\nadmit() { :; }\n"
    }
    let rule =
      "INPUT ! -i lo -p tcp --dport 6443 -m comment --comment easel-withdrawn -j REJECT --reject-with tcp-reset"
    let manifest = "\(MemberDeclaration.manifests)/kube-apiserver.yaml"
    return """
      withdraw() {
        if listening=$(ss -Hltn sport = :2379) && [ -z "$listening" ] &&
          grep -qs 'etcd-servers=https://127.0.0.1:2379$' \(manifest); then
          withdrawn=true
          iptables -w 30 -C \(rule) 2>/dev/null ||
            { iptables -w 30 -I \(rule) && echo "refusing the API server's clients, as its etcd is down"; }
        elif [ -n "$withdrawn" ]; then
          admit
        fi
      }
      admit() {
        iptables -w 30 -D \(rule) 2>/dev/null
        # Any status but 1 leaves open whether the rule is gone.
        iptables -w 30 -C \(rule) 2>/dev/null
        [ $? != 1 ] || withdrawn=
      }

      """
  }
}
