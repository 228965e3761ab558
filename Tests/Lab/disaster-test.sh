#!/bin/bash
# disaster-test.sh [PHASE...]: causes each disaster of docs/recovery.md on the lab's hosts, and runs the command that the diagnosis
# advises. With names of functions, it runs only those, on the cluster that LAB_KEEP=1 has left.
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=moving.sh
. "$here/moving.sh"

# --- repairs in place ----------------------------------------------------------------------------------------------------

kubelet_stopped() { on lab2 systemctl stop kubelet && diagnosed KubeletStopped lab2 && repaired_by repair cluster "$CLUSTER" && is_whole 3 0; }
runtime_stopped() { on lab3 systemctl stop containerd && diagnosed RuntimeStopped lab3 && repaired_by repair cluster "$CLUSTER" && is_whole 3 0; }
routes_lost() {
  # shellcheck disable=SC2016 # expanded on the host
  on lab1 'systemctl stop easel-routes; ip route show | grep -E "^10\.244\..* via " | while read -r route; do ip route del $route; done' &&
    diagnosed RoutesMissing lab1 && condition_is PodRoutes False && repaired_by repair cluster "$CLUSTER" &&
    equal "the number of pod routes" "$(on lab1 'ip route show | grep -cE "^10\.244\..* via "')" 2 && is_whole 3 0
}
dns_down() {
  kubectl -n kube-system scale deployment coredns --replicas 0 && diagnosed DNSDown && condition_is DNSReady False &&
    repaired_by repair cluster "$CLUSTER" && healthy && condition_is DNSReady True
}
disk_full() {
  local host log=/var/log/pods/default_full/0.log.20260101-000000
  host=$(plane 1)
  on "$host" "cp -a /var/log /root/log && mount -t tmpfs -o size=200m tmpfs /var/log && cp -a /root/log/. /var/log && rm -r /root/log &&
    mkdir ${log%/*} && { cat /dev/zero >$log 2>/dev/null; true; }" || return 1
  diagnosed DiskFull "$host" && repaired_by repair cluster "$CLUSTER" && data_is_kept && healthy && on "$host" umount -l /var/log
}
# The quota is a little above the database's size, and rewriting one key fills it with history.
etcd_full() {
  local host quota first
  first=$(plane 1)
  quota=$(($(etcd_on "$first" endpoint status -w json | jq '.[0].Status.dbSize') + 12000000))
  for host in $(member_hosts control-plane); do
    on "$host" "sed -i 's|^\( *- \)--data-dir=.*|&\n\1--quota-backend-bytes=$quota|' /etc/kubernetes/manifests/etcd.yaml" &&
      eventually 180 "etcd with a quota on $host" has_quota "$host" || return 1
  done
  hand_edits_accepted || return 1
  for _ in {1..40}; do head -c 700000 /dev/urandom | base64 | etcd_on "$first" put filler >/dev/null 2>&1 || break; done
  diagnosed EtcdNoSpace && condition_is EtcdWritable False && condition_is EtcdQuorum True && repaired_by repair cluster "$CLUSTER" &&
    equal "the alarms" "$(etcd_on "$first" alarm list)" "" && data_is_kept && healthy
}
has_quota() { on "$1" pgrep -f -- "'--quota-backend-byte[s]'" && etcd_on "$1" endpoint health; }
image_missing() {
  local image=registry.k8s.io/e2e-test-images/busybox:1.29-4
  kubectl run waiting --image "$image" --overrides '{"spec":{"tolerations":[{"operator":"Exists"}]}}' --command -- sleep 3600 &&
    diagnosed ImagePull busybox && advised content pull --image "$image" || return 1
  internet_on && easel content pull --image "$image" && internet_off &&
    easel get cluster "$CLUSTER" -o json | jq ".spec.settings.images = [\"$image\"]" | easel apply -f - --yes --wait &&
    kubectl wait pod waiting --for condition=Ready --timeout 5m && kubectl delete pod waiting --grace-period 1 && healthy
}

# A new engine would continue the operation, which a command that changes nothing must not cause.
diagnosis_resumes_nothing() {
  local operation
  operation=$(easel renew certificates "$CLUSTER" --yes -o name) && eventually 60 "the start of $operation" operation_is_running "$operation" &&
    kill_easel engine || return 1
  { easel diagnose "$CLUSTER"; easel restore cluster "$CLUSTER" --dry-run; } >"$WORK/notes" 2>&1
  equal "the number of notes" "$(grep -c 'no engine is running' "$WORK/notes")" 2 &&
    equal "the engines" "$(easel_processes engine)" "" && easel abort "${operation#operation/}" --yes --wait && healthy
}
operation_is_running() { [[ $(operation_phase "${1#operation/}") == Running ]]; }
# The hosts share the kernel's clock, so it is the site's programs that get another one. The advised command reads the time, not sets it.
clock_skewed() {
  local host command faked=(faketime -m --exclude-monotonic -f +30)
  host=$(free_host)
  in_lab "${faked[@]}" "$EASEL" --state "$WORK/site" diagnose "$host" -o json >"$WORK/diagnosis" || return 1
  grep -E "the clock of $host is (29|30|31)s behind" "$WORK/diagnosis" || { cat "$WORK/diagnosis"; return 1; }
  command=$(jq -r '.findings[0].command' "$WORK/diagnosis")
  [[ $command == "ssh "*" date -s @"* ]] && in_lab bash -c "${command/ date -s / date -d }" || return 1
  kill_easel engine
  in_lab "${faked[@]}" "$EASEL" --state "$WORK/site" diagnose "$CLUSTER" | grep -E "this machine's clock is (29|30|31)s ahead" || return 1
  kill_easel engine
  healthy
}

# --- machines ------------------------------------------------------------------------------------------------------------

# etcd-io/etcd#10518. It is the first control plane, and the others must be asked.
member_damaged() {
  on lab1 systemctl stop kubelet && kill_container lab1 etcd &&
    on lab1 'dd if=/dev/zero of=/var/lib/etcd/member/snap/db bs=4k count=4 conv=notrunc status=none && systemctl start kubelet' || return 1
  diagnosed MemberDamaged lab1 && condition_is APIServing True && condition_is EtcdQuorum True || return 1
  easel kubeconfig "$CLUSTER" >"$WORK/current" && in_lab "$KUBECTL" --kubeconfig "$WORK/current" get configmap before || return 1
  bundle_has_no_secrets && advised replace machine "$(machine_on lab1)" && easel "$@" --yes --wait && is_whole 3 0
}
bundle_has_no_secrets() {
  easel diagnose "$CLUSTER" --bundle "$WORK/bundle.tar.gz" >/dev/null && tar -xOzf "$WORK/bundle.tar.gz" >"$WORK/bundle.txt" &&
    tar -tzf "$WORK/bundle.tar.gz" | grep -x "easel-$CLUSTER/hosts/lab1/etcd.log" || return 1
  ! grep -E "PRIVATE KEY|[^a-z0-9.-][a-z0-9]{6}\.[a-z0-9]{16}[^a-z0-9]|$(awk '/client-key-data/ { print substr($2, 100, 40) }' "$WORK/kubeconfig" | head -n 1)" \
    "$WORK/bundle.txt" || fail "the bundle has a secret"
}
live_replaced() {
  local old new watcher
  old=$(plane 1) new=$(free_host)
  (while sleep 1; do etcd_on "$(plane 3)" member list -w simple | grep -c 'started.*false$'; done >"$WORK/voters" 2>/dev/null) &
  watcher=$!
  under_kills replace machine "$(machine_on "$old")" --with "$new"
  kill "$watcher"
  equal "the numbers of voters" "$(grep -vx 0 "$WORK/voters" | uniq | xargs)" "3 4 3" && equal "the free host" "$(free_host)" "$old" && is_whole 3 0
}
host_dead() {
  local host
  host=$(plane 1)
  power_cut "$host" && diagnosed HostDown "$host" && condition_is EtcdQuorum True && repaired_by replace machine "$(machine_on "$host")" &&
    returned "$host" && is_whole 3 0
}
move() {                               # move HOST ADDRESS
  on "$1" "systemd-run -q --on-active=1 --timer-property=AccuracySec=1ms sh -c 'ip address del $(lab_address "$1")/24 dev eth0;
    ip address add $2/24 dev eth0; ip route replace default via $LAB_GATEWAY'" && echo "$2" >"$WORK/address-$1" &&
    eventually 30 "$1 at $2" on "$1" true
}
# Back and forth, as after a power cut a host has its first address.
member_moved() {
  local host address
  host=$(plane 1)
  for address in 10.79.0.28 "$(lab_address "$host")"; do
    move "$host" "$address" && diagnosed HostDown "$host" && easel host set "$host" --address "$address" --yes --wait &&
      node_address_is "$host" "$address" && is_whole 3 0 || return 1
  done
}
# All members at once, and back one after another.
site_moved() {
  local host hosts addresses=() number=5
  mapfile -t hosts < <(member_hosts control-plane && member_hosts worker)
  for host in "${hosts[@]}"; do move "$host" "10.79.0.2$((number++))" && addresses+=(--address "$(lab_address "$host")") || return 1; done
  diagnosed HostDown && under_kills host set "${hosts[@]}" "${addresses[@]}" && is_whole "$1" "$2" || return 1
  for host in "${hosts[@]}"; do move "$host" "10.79.0.2${host#lab}" || return 1; done
  for host in "${hosts[@]}"; do easel host set "$host" --address "$(lab_address "$host")" --yes --wait || return 1; done
  is_whole "$1" "$2"
}

# --- backups -------------------------------------------------------------------------------------------------------------

exported() {
  easel backup cluster "$CLUSTER" --wait && easel backup export "$(newest_backup)" --to "$WORK/export" || return 1
  install "$(find "$WORK/site/content/bin" -name 'etcdutl*')" "$WORK/export/etcdutl" &&
    "$WORK/export/etcdutl" snapshot restore "$WORK/export/etcd.db" --data-dir "$WORK/export/data" 2>/dev/null &&
    tar -xOf "$WORK/export/pki.tar" pki/ca.crt | cmp - "$(host_root "$(plane 1)")/etc/kubernetes/pki/ca.crt" && rm -r "$WORK/export"
}
damaged_backup_refused() {
  local status=0
  printf 'damage' | dd of="$WORK/site/backups/$(newest_backup)/etcd.db.sealed" bs=1 seek=100000 conv=notrunc status=none
  easel restore cluster "$CLUSTER" --yes --wait 2>"$WORK/refused" || status=$?
  equal "the exit status" "$status" 3 && grep -F 'is damaged' "$WORK/refused" && is_whole 3 0
}
# The free host takes the place of all three.
all_hosts_lost() {
  local hosts
  mapfile -t hosts < <(member_hosts control-plane)
  easel backup cluster "$CLUSTER" --wait && power_cut "${hosts[@]}" && diagnosed HostDown && condition_is EtcdQuorum Unknown &&
    advised restore cluster "$CLUSTER" && under_kills restore cluster "$CLUSTER" && returned "${hosts[@]}" && is_whole 1 0
}
# As f52f45e has left a site: its backups record neither UID nor version, and its content has no etcdutl. The backup is from before
# the members changed.
older_backup_restored() {
  local index=$WORK/site/content/content.json
  kill_easel engine
  sqlite3 "$WORK/site/state.db" "update objects set body = json_remove(body, '\$.spec.clusterUID', '\$.spec.kubernetesVersion') where kind = 'Backup'" &&
    cp "$index" "$WORK/content.json" && jq '(.items[] | select(.name == "etcdutl") | .name) = "unused"' "$WORK/content.json" >"$index" &&
    easel restore cluster "$CLUSTER" --from "$(newest_backup)" --yes --wait && cp "$WORK/content.json" "$index" &&
    equal "the number of nodes" "$(kubectl get nodes -o name | wc -l)" 2 &&
    equal "the nodes that are marked as control planes" "$(kubectl get nodes -l node-role.kubernetes.io/control-plane -o name)" "node/$(plane 1)" &&
    is_whole 1 1
}
restored_without_exec() {
  local host
  for host in $(member_hosts control-plane); do
    on "$host" 'mkdir -p /var/lib/easel-backup && mount --bind -o noexec /var/lib/easel-backup /var/lib/easel-backup' || return 1
  done
  restored "$FIRST" 3 1 || return 1
  for host in $(member_hosts control-plane); do on "$host" umount /var/lib/easel-backup || return 1; done
}
scaled() { easel scale cluster "$CLUSTER" --control-plane "$1" --workers "$2" --yes --wait && is_whole "$1" "$2"; }

# --- certificates --------------------------------------------------------------------------------------------------------

# expire FILE CA-DIRECTORY CA: signs the certificate in a PEM file again, with no validity left.
expire() {
  openssl x509 -x509toreq -in "$1" -key "$1" |
    openssl x509 -req -CA "$2/$3.crt" -CAkey "$2/$3.key" -set_serial "$RANDOM" -days 0 -out "$WORK/expired.pem" 2>/dev/null &&
    sed -n '/BEGIN.*PRIVATE KEY/,/END.*PRIVATE KEY/p' "$1" >>"$WORK/expired.pem" && cat "$WORK/expired.pem" >"$1"
}
# kubernetes/website#42944: on all members at once, while they are switched off.
certificates_expired() {
  local host hosts pki name current
  mapfile -t hosts < <(member_hosts control-plane && member_hosts worker)
  pki=$(host_root "${hosts[0]}")/etc/kubernetes/pki
  cp -a "$pki" "$WORK/pki" || return 1
  for host in $(member_hosts control-plane); do
    shorten_certificates "$host" 1s || return 1
  done
  power_cut "${hosts[@]}" || return 1
  for host in "${hosts[@]}"; do
    current=$(lab_host_dir "$host")/kubelet/pki
    name=$(readlink "$current/kubelet-client-current.pem")
    expire "$current/${name##*/}" "$WORK/pki" ca || return 1
  done
  rm -r "$WORK/pki"
  power_on "${hosts[@]}" && diagnosed CertificatesExpired && condition_is CertificatesValid False && advised renew certificates "$CLUSTER" &&
    under_kills renew certificates "$CLUSTER" && is_whole "$1" "$2" && pod_runs "$FIRST"
}

if (($# > 0)); then
  export LAB_KEEP=1 LAB_CONTINUE=1
  begin_scenario
  for name in "$@"; do
    # shellcheck disable=SC2086 # a name with its arguments
    phase "$name" $name
  done
  end_scenario
  exit
fi

begin_scenario
phase "three control planes created" three_planes_created
phase "kubelet stopped" kubelet_stopped
phase "containerd stopped" runtime_stopped
phase "pod routes lost" routes_lost
phase "DNS down" dns_down
phase "disk full" disk_full
phase "etcd full" etcd_full
phase "image missing" image_missing
phase "clock skewed" clock_skewed
phase "a diagnosis continues no operation" diagnosis_resumes_nothing
phase "member damaged, its data replaced" member_damaged repair cluster "$CLUSTER"
phase "member damaged, its machine replaced" member_damaged replace machine "$CLUSTER-cp-1"
phase "live machine replaced, 3 -> 4 -> 3" live_replaced
phase "host dead, replaced, fenced" host_dead
phase "one member has another address" member_moved
phase "backup exported, read by etcdutl" exported
phase "damaged backup refused" damaged_backup_refused
phase "all hosts lost, restored on another" all_hosts_lost
phase "a worker added" scaled 1 1
phase "a backup in the form of f52f45e restored" older_backup_restored
phase "certificates expired, 1 + 1" certificates_expired 1 1
phase "scaled to 3 + 1" scaled 3 1
phase "all members have other addresses" site_moved 3 1
phase "certificates expired, 3 + 1" certificates_expired 3 1
phase "backup restored, /var is noexec" restored_without_exec
phase "quorum lost, recovered" recovered "$FIRST" 1
phase "cluster deleted, hosts clean" deleted
end_scenario
