#!/bin/bash
# invite-test.sh: hosts of the lab register themselves with the line of `easel host invite`, and form a cluster through their tunnels.
# --short leaves out the cluster.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "$0")/scenario.sh"

invite() { easel host invite --address "$LAB_GATEWAY" -o json "$@" >"$WORK/invitation.json"; }
invitation() { jq -r ".$1" "$WORK/invitation.json"; }
is_listed() { grep -qE "$1" <<<"$(easel host invitations)"; }
is_ready() { [[ $(easel get host "$1" -o json | jq -r .status.phase) == Ready ]]; }
says() { on "$1" "grep -qF '$2' /run/easel-join/status"; }
accept() { easel host accept "$1" --fingerprint "$(on "${2:-$1}" cat /run/easel-join/fingerprint)" --wait; }

registered() {
  invite && on lab1 "$(invitation command)" | grep -F "waiting to be accepted as lab1; fingerprint SHA256:" || return 1
  equal "the number of hosts before the acceptance" "$(easel get hosts -o json | jq '.items | length')" 0 && accept lab1 &&
    says lab1 "connected to the site"
}

# The snippet's command; the hosts have no cloud-init.
registered_by_cloud_init() {
  invite && on lab3 "sh -ec '$(invitation cloudInit | sed -n "s/^  - \[sh, -ec, '\(.*\)'\]$/\1/p")'" && accept lab3
}

# The same line again must not harm the host that has used it.
refused_on_both_sides() {
  [[ $(on lab3 "$(invitation command)" 2>&1) == *"the invitation was already used"* ]] &&
    is_listed "was refused: the invitation was already used" && on lab3 test -s /etc/easel-join/join
}

# lab4 gets lab2's files, as a disk image would have them.
clone_has_its_own_identity() {
  invite --uses 2 && on lab2 "$(invitation command)" || return 1
  on lab2 'tar -C / -c etc/easel-join var/lib/easel-join etc/systemd/system/easel-{join,agent}.service usr/local/lib/easel usr/local/bin/easel-agent' |
    on lab4 'tar -C / -x && systemctl daemon-reload && systemctl start easel-agent easel-join' || return 1
  eventually 60 "the clone registering" is_listed "lab4 +pending" &&
    equal "the number of fingerprints" "$(easel host invitations | grep -oE 'SHA256:\S+' | sort -u | wc -l)" 4 &&
    easel host revoke "$(invitation id)" && eventually 60 "the host hearing of it" says lab4 "rejected"
}

# Nothing can connect to the host, as behind NAT.
reached_without_inbound_connections() {
  on lab1 "iptables -A INPUT -s $LAB_GATEWAY -p tcp --syn -j REJECT" || return 1
  eventually 30 "the host refusing connections" refuses lab1 && easel host units lab1 | grep easel-agent &&
    easel host reboot lab1 --yes --wait
}
refuses() { ! on "$1" true; }

survives_the_gateway() {
  kill_easel engine
  end_gateway && easel host reboot lab3 --yes --wait && is_ready lab3
}

created() {
  easel content pull "$FIRST" >/dev/null 2>&1 && easel create cluster "$CLUSTER" --workers 1 --yes --wait && members_are 1 1 "$FIRST" &&
    easel delete cluster "$CLUSTER" --yes --wait
}

removed() {
  easel host remove lab1 --yes --wait && eventually 60 "the host cleaning up" on lab1 'test ! -e /etc/easel-join -a ! -e /usr/local/lib/easel'
}

begin_scenario
trap 'kill_easel engine >/dev/null 2>&1; end_gateway; finish' EXIT
phase "a host registers and is accepted" registered
phase "another does so by cloud-init" registered_by_cloud_init
phase "a used invitation is refused" refused_on_both_sides
phase "a clone has its own identity" clone_has_its_own_identity
phase "no connection to the host is needed" reached_without_inbound_connections
phase "the gateway is started again" survives_the_gateway
[[ ${1:-} == --short ]] || phase "a cluster lives on the tunnels" created
phase "a removed host cleans up" removed
end_scenario
