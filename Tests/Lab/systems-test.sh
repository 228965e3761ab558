#!/bin/bash
# systems-test.sh: a cluster on bare hosts with sudo-rs, in two subnets whose bridges drop pod addresses and whose router passes only
# 1400 bytes. It then gets containerd 2, loses its control plane, and is restored on a new host.
set -uo pipefail
export EASEL_LAB_MINIMAL=1
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=secrets.sh
. "$here/secrets.sh"

add() {
  local host=$1 key=LAB_HOST_KEY_$1
  shift
  easel host add "$host" --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" --host-key "${!key}" --yes --wait "$@"
}
link_of() { easel get machines -o json | jq -c --arg node "$1" '.items[] | select(.spec.nodeName == $node) | .status.link | [.tunnel, .mtu]'; }

added() {
  ! on lab1 'command -v iptables || command -v containerd || command -v ip' || fail "lab1 is not minimal" || return 1
  add lab1 2>"$WORK/report" && add lab2 --user admin && contains "$WORK/report" "lab1 lacks ip, iptables" &&
    contains "$WORK/report" "apt-get install -y --no-install-recommends iproute2 iptables iputils-ping" || return 1
  ! add lab3 --user op --sudo-password-stdin <<<wrong 2>"$WORK/refused" && contains "$WORK/refused" "did not accept the password" || return 1
  add lab3 --user op --sudo-password-stdin <<<"$LAB_SUDO_PASSWORD" && add lab4 --install-packages && on lab4 iptables --version
}
created() {
  easel create cluster "$CLUSTER" --workers 2 --version "$SECOND" --yes --wait && checked &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && equal "the link of lab2" "$(link_of lab2)" '[true,1500]' &&
    equal "the link of lab3" "$(link_of lab3)" '[true,1400]' && ! on lab1 'command -v socat || command -v conntrack'
}
has_tunnel() { on lab2 'ip -4 route show proto 73' | grep -q 'dev easel-vxlan'; }
tunnel_returns() { on lab2 ip link delete easel-vxlan && eventually 30 "the tunnel of lab2" has_tunnel && eventually 60 "a check" checked; }
tools_upgraded() {
  use_containerd_2 && easel content pull "$SECOND" && easel upgrade cluster "$CLUSTER" --tools --yes --wait &&
    eventually 60 "containerd 2 on every node" runs_containerd_2 && equal "the nodes at $SECOND" "$(nodes_at "$SECOND")" 3
}
is_down() { [[ $(host_field lab1 .status.phase) == NotReady ]]; }
restored() {
  make_secret kept && equal "the stored Secret" "$(stored_as lab1 kept)" encrypted && easel backup cluster "$CLUSTER" --wait || return 1
  "$here/lab.sh" power-cut lab1 && easel diagnose "$CLUSTER" >/dev/null
  eventually 120 "lab1 being down" is_down && easel restore cluster "$CLUSTER" --yes --wait &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && secret_is_readable kept &&
    equal "the stored Secret" "$(stored_as lab4 kept)" encrypted && checked
}
removed() {
  easel delete cluster "$CLUSTER" --yes --wait &&
    equal "what is left of the network" "$(on lab2 'ip -o link; ip -o address; ip route' | grep -E 'easel|cni0|10\.244\.')" ""
}

begin_scenario
phase "add minimal hosts with sudo-rs" added
phase "create across a router and filters" created
phase "a deleted tunnel returns" tunnel_returns
phase "roll out containerd 2" tools_upgraded
phase "read a Secret after a restore on a new host" restored
phase "delete" removed
end_scenario
