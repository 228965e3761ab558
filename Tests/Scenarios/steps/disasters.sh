# disasters.sh: kills, lost hosts and restores; sourced.
# shellcheck shell=bash

revision_on() { etcd_on "$1" endpoint status -w json | jq '.[0].Status.header.revision'; }
# Status 3 means that there are none.
hand_edits_accepted() { easel accept changes "$CLUSTER" --yes --wait >/dev/null || (($? == 3)); }
# shorten_certificates HOST DURATION
shorten_certificates() {
  on "$1" "printf 'apiVersion: kubeadm.k8s.io/v1beta4\nkind: ClusterConfiguration\nkubernetesVersion: $FIRST\ncertificateValidityPeriod: $2\n' \
    >/root/short.yaml && kubeadm certs renew all --config /root/short.yaml >/dev/null && rm /root/short.yaml"
}

step_count() { easel get operation "$1" -o json | jq '[.status.steps[] | select(.state == "Done")] | length'; }
is_past_step() { (($(step_count "$1") > $2)) || [[ ! $(operation_phase "$1") =~ ^(Pending|Running)$ ]]; }
has_begun() { [[ $(operation_phase "$1") != Pending ]]; }
# under_kills WORD...: runs the command, and kills its ssh and its engine at least twice: at its beginning, and after up to four of its first steps.
# Steps that run side by side can end at the same moment, so a short operation may leave time for only one of the later kills.
under_kills() {
  local OPERATION kills=0
  start_operation "$@" && eventually 300 "the beginning of $OPERATION" has_begun "$OPERATION" || return 1
  while ((kills < 5)); do
    ((kills == 0)) || eventually 300 "the next step of $OPERATION" is_past_step "$OPERATION" "$(step_count "$OPERATION")" || return 1
    sleep 1
    [[ $(operation_phase "$OPERATION") == Running ]] || break
    eventually 30 "a connection to kill" kill_easel ssh && kill_easel engine && keep_engine || return 1
    kills=$((kills + 1))
  done
  easel logs "$OPERATION" -f >"$WORK/followed" || { tail -n 30 "$WORK/followed"; return 1; }
  ((kills >= 2)) || fail "$OPERATION has ended after only $kills kill(s)"
}

is_fenced() { [[ $(host_field "$1" .status.fence.stoppedAt) != null ]] && on "$1" "! pgrep -x 'etcd|kubelet|kube-apiserver'"; }
fenced_by_an_engine() { is_fenced "$1" || { easel engine --until-idle; false; }; }
# returned HOST...: hosts of former members come back, are stopped with their data, and can be used after a reset.
returned() {
  local host
  power_on "$@" || return 1
  for host in "$@"; do
    eventually 120 "the fencing of $host" fenced_by_an_engine "$host" && on "$host" test -d /var/lib/etcd/member &&
      equal "the advice for $host" "$(easel diagnose "$host" -o json | jq -r '.findings[0].command')" "easel host reset $host" &&
      easel host reset "$host" --yes --wait || return 1
  done
}
# shellcheck disable=SC2016 # expanded on the host
old_data_is_kept() { on "$1" 'test -s "$(ls /var/lib/etcd/saved-*/member/snap/db | tail -n 1)"' || fail "$1 has not kept its old data"; }
revision_is_bumped() { (($(revision_on "$1") >= $2 + 1000000000)) || fail "the revision of $1 was not raised from $2"; }

# restored VERSION PLANES WORKERS: what was written after the backup is gone, and a watch from before must list again.
restored() {
  local revision host
  easel backup cluster "$CLUSTER" --wait && write_data lost && host=$(plane 1) && revision=$(revision_on "$host") &&
    easel restore cluster "$CLUSTER" --dry-run | has 'of changes are lost' &&
    under_kills restore cluster "$CLUSTER" && members_are "$2" "$3" "$1" && data_is_kept && lacks_data lost &&
    kubectl get --raw "/api/v1/namespaces/default/configmaps?watch=1&timeoutSeconds=5&resourceVersion=$revision" | contains '"code":410' &&
    revision_is_bumped "$host" "$revision" && old_data_is_kept "$host" && pod_runs "$1" && healthy
}
# recovered VERSION WORKERS: two of three control planes die. The survivor is not the first one.
recovered() {
  local lost survivor revision
  lost=("$(plane 1)" "$(plane 2)") survivor=$(plane 3)
  write_data newest && revision=$(revision_on "$survivor") && power_cut "${lost[@]}" &&
    diagnosed QuorumLost "${lost[0]}" && condition_is EtcdQuorum False && advised recover cluster "$CLUSTER" &&
    easel logs "$survivor/etcd" --tail 5 | has . && easel logs "$survivor/kube-apiserver" --tail 5 | has . &&
    under_kills recover cluster "$CLUSTER" && has_data newest && data_is_kept && revision_is_bumped "$survivor" "$revision" &&
    old_data_is_kept "$survivor" && returned "${lost[@]}" && members_are 1 "$2" "$1" && pod_runs "$1" && healthy
}

# expire FILE CA-DIRECTORY: signs the certificate in a PEM file again, with no validity left.
expire() {
  openssl x509 -x509toreq -in "$1" -key "$1" |
    openssl x509 -req -CA "$2/ca.crt" -CAkey "$2/ca.key" -set_serial "$RANDOM" -days 0 -out "$WORK/expired.pem" 2>/dev/null &&
    sed -n '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/p' "$1" >>"$WORK/expired.pem" && cat "$WORK/expired.pem" >"$1"
}
# kubernetes/website#42944: on all members at once, while they are switched off.
certificates_expired() {
  local host hosts name current
  mapfile -t hosts < <(member_hosts control-plane && member_hosts worker)
  cp -a "$(host_root "${hosts[0]}")$PKI" "$WORK/pki" || return 1
  for host in $(member_hosts control-plane); do shorten_certificates "$host" 1s || return 1; done
  power_cut "${hosts[@]}" || return 1
  for host in "${hosts[@]}"; do
    current=$(lab_host_dir "$host")/kubelet/pki
    name=$(readlink "$current/kubelet-client-current.pem")
    expire "$current/${name##*/}" "$WORK/pki" || return 1
  done
  power_on "${hosts[@]}" && diagnosed CertificatesExpired && condition_is CertificatesValid False && advised renew certificates "$CLUSTER" &&
    under_kills renew certificates "$CLUSTER" && is_whole "$1" "$2" && pod_runs "$FIRST"
}
