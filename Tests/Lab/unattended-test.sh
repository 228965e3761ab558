#!/bin/bash
# unattended-test.sh [PHASE...]: nobody repairs the site of unattended.sh. With names of functions, it runs only those, and keeps the lab.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=moving.sh
. "$here/moving.sh"
# shellcheck source=unattended.sh
. "$here/unattended.sh"

# automatic VERB: the newest operation is of that kind, has succeeded, and nobody has asked for it.
automatic() {
  easel get operations -o json | jq -e --arg verb "$1" '.items | max_by(.spec.requestedAt) |
    .spec.verb == $verb and .status.phase == "Succeeded" and (.spec.actor | endswith("automation"))' || { sleep 2; false; }
}
journal_has() { on lab1 "journalctl -q -t easel | grep -F '$1'"; }

# Alertmanager is down at first, and the engine restarts meanwhile.
alerted_and_repaired() {
  end_recorded "$WORK/alertmanager.pid" KILL && on lab2 systemctl stop kubelet && eventually 60 "the journal record" journal_has '[KubeletStopped]' &&
    on lab1 systemctl restart easel-engine && serve_alertmanager && eventually 60 "the alert" is_firing EaselKubeletStopped &&
    alerts | jq -e '.[] | select(.annotations.command == "easel repair cluster edge") | {labels, annotations}' || return 1
  easel metrics | tee "$WORK/metrics" | "$MONITORING/promtool" check metrics && grep 'cause="KubeletStopped"' "$WORK/metrics" &&
    on lab1 runuser -u nobody cat /srv/metrics/easel.prom | "$MONITORING/promtool" check metrics || return 1
  eventually 300 "the repair" automatic repair-cluster && eventually 120 "the end of the alert" is_quiet && journal_has resolved: &&
    easel audit list | grep "automation.*repair"
}
rules_accepted() { "$MONITORING/promtool" check rules "$LAB_CHECKOUT/assets/easel-rules.yaml" && "$MONITORING/promtool" test rules "$here/rules-test.yaml"; }

serves_for_months() {
  in_lab openssl s_client -connect "$(lab_address "$1"):6443" </dev/null 2>/dev/null | openssl x509 -checkend $((300 * 86400)) >/dev/null
}
certificates_renewed() {
  local host
  easel site set --renew-certificates off || return 1
  for host in lab1 lab2 lab3; do shorten_certificates "$host" 10m || return 1; done
  eventually 120 "the alert" is_firing EaselCertificatesExpiring && ! serves_for_months lab3 && easel site set --renew-certificates on &&
    eventually 600 "the renewal" automatic renew-certificates || return 1
  for host in lab1 lab2 lab3; do serves_for_months "$host" || fail "$host serves an old certificate" || return 1; done
  is_whole 3 1
}

boots() { easel get hosts -o json | jq -r '.items[] | "\(.metadata.name) \(.status.bootID)"'; }
operation_has() { easel get operation "$1" -o json | jq -e "$2" || { sleep 2; false; }; }
shows_reboot() { easel get host "$1" | grep 'reboot required'; }
# The site's own host is among those that reboot.
patched() {
  local operation host
  on lab4 touch /run/reboot-required && eventually 60 "the hint" shows_reboot lab4 && boots >"$WORK/boots" || return 1
  # shellcheck disable=SC2016 # expanded on the host
  easel set cluster "$CLUSTER" --patch-command 'echo >>/root/patched; test "$(uname -n)" != lab1 || touch /run/reboot-required' &&
    operation=$(easel patch cluster "$CLUSTER" --at approval --yes -o name) && operation=${operation#*/} &&
    eventually 60 "the wait" operation_has "$operation" '.status.reason == "WaitingForApproval"' && easel backup cluster "$CLUSTER" --wait &&
    on lab1 test ! -e /root/patched && easel approve "$operation" &&
    eventually 900 "the end of the patch" operation_has "$operation" '.status.phase | . == "Succeeded" or . == "Stopped"' || return 1
  for host in "${LAB_HOSTS[@]}"; do equal "the number of patches on $host" "$(on "$host" 'wc -l </root/patched')" 1 || return 1; done
  equal "the rebooted hosts" "$(boots | grep -vxFf "$WORK/boots" | cut -d' ' -f1 | xargs)" "lab1 lab4" && is_whole 3 1
}

has_followed() {
  local host
  automatic change-addresses || return 1
  for host in "$@"; do node_address_is "$host" "$(lab_address "$host")" || return 1; done
}
# lab2 gets the address that lab3 had.
all_moved() {
  easel site set --backup-to control-planes && serve_leases 25 23 27 28 &&
    eventually 900 "the move of the cluster" has_followed "${LAB_HOSTS[@]}" && is_whole 3 1 && pod_runs "$FIRST" || return 1
  ! on lab1 ssh-keygen -F "$(lab_address lab2)" -f /var/lib/easel/known_hosts || fail "lab2 would be taken for lab3 at its old address"
}

restored_from_copy() {
  copied 1 && easel backup verify | grep -E 'restores with [0-9]{3,} objects' || return 1
  ! on lab1 "grep -rqF '$(cat "$WORK/recovery-key")' /var/lib/easel" || fail "the site has its recovery key" || return 1
  on lab1 'systemctl stop easel-engine && rm -rf /var/lib/easel && cat >/root/key' <"$WORK/recovery-key" || return 1
  # shellcheck disable=SC2016 # expanded on the host
  on lab3 'cat "$(ls /var/lib/easel-copies/* | tail -n 1)"' | on lab1 'cat >/root/copy' &&
    easel site restore /root/copy --passphrase-file /root/key && on lab1 systemctl start easel-engine &&
    easel backup verify --file /root/copy --passphrase-file /root/key && equal "the number of backups" "$(easel get backups -o name | wc -l)" 1 &&
    copied 1 && is_whole 3 1
}

# Through the host's namespaces, as it has no address.
inside() { nsenter -a -t "$(recorded_process "$(lab_host_dir lab1)/init.pid")" env -i HOME=/root PATH=/usr/local/bin:/usr/sbin:/usr/bin "$@"; }
lacks_lease() { [[ -z $(inside ip -4 address show dev eth0) ]]; }
single_created() {
  easel delete cluster "$CLUSTER" --yes --wait && easel site set --backup-to none &&
    easel create cluster "$CLUSTER" --control-plane-hosts lab1 --version "$FIRST" --yes --wait && write_data_first
}
works_inside() { inside easel check cluster "$CLUSTER"; }
single_without_lease() {
  end_recorded "$WORK/dnsmasq.pid" KILL && eventually 180 "the end of the lease" lacks_lease &&
    inside sh -c 'pkill -KILL -x "etcd|kube-apiserver"; systemctl restart kubelet' && eventually 240 "a working cluster" works_inside &&
    serve_leases 29 23 27 28 && eventually 600 "the move of the cluster" has_followed lab1 && is_whole 1 0 &&
    equal "the held address" "$(on lab1 ip -o address show label lo:easel)" ""
}

(($# == 0)) || export LAB_KEEP=1 LAB_CONTINUE=1
begin_scenario
trap 'end_servers; finish' EXIT
(($# > 0)) || set -- rules_accepted site_created cluster_created all_turned_on alerted_and_repaired certificates_renewed patched all_moved \
  restored_from_copy single_created single_without_lease
for name in "$@"; do phase "$name" "$name"; done
end_scenario
