#!/bin/bash
# automation-test.sh [PHASE...]: an administrator works by hand beside the automation, on one node and then on 3 + 1.
# With names of functions, it runs only those, and keeps the lab.
# shellcheck disable=SC2317,SC2119 # phases are called by name; add_hosts without arguments adds all
set -uo pipefail
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=disasters.sh
. "$here/disasters.sh"
# shellcheck source=health.sh
. "$here/health.sh"
# shellcheck source=hand-work.sh
. "$here/hand-work.sh"

DIAGNOSIS_TIMEOUT=240

site_created() {
  easel site init --name lab && automation_on && keep_engine && add_hosts && easel content pull "$FIRST" && easel content pull "$SECOND" && internet_off
}
created() {
  easel create cluster "$CLUSTER" --control-plane "$1" --workers "$2" --version "$FIRST" --yes --wait && members_are "$1" "$2" "$FIRST" &&
    write_data before && kubectl create secret generic mine --from-literal a=b && healthy
}
closed_to_load_balancers() { kubectl get nodes -l node.kubernetes.io/exclude-from-external-load-balancers -o name | wc -l; }
one_node_created() { created 1 0 && equal "the number of nodes that load balancers avoid" "$(closed_to_load_balancers)" 0; }
quorum_created() { created 3 1 && equal "the number of nodes that load balancers avoid" "$(closed_to_load_balancers)" 3; }
on_each_plane() { control_plane_hosts | sed "s/.*/$1/" | xargs; }

# --- what data depends on ------------------------------------------------------------------------------------------------

key_rotated() {
  rotate_key key2 && on lab1 mv /etc/kubernetes/super-admin.conf /root/ && noticed super-admin.conf && left_alone && host_has lab1 $KEYS key2 &&
    diagnosed "$(on_each_plane Mismatch)" "new encryption key" || return 1
  ! grep -F "$(grep -om 1 '[^" ]\{43\}=' "$(host_root lab1)$KEYS")" "$WORK/diagnosis" <(cluster_json) || fail "the key is shown" || return 1
  refused "no repair removes a key" repair cluster "$CLUSTER" --item encryption.yaml --force &&
    on lab1 rm $KEYS && restored_on_request && host_has lab1 $KEYS key2 && host_has lab1 /etc/kubernetes/super-admin.conf client-key &&
    accepted && restart_api_server lab1 && kubectl get secret mine && healthy
}
backup_without_key_refused() {
  on lab1 "cp \$(grep -L key2 /var/lib/easel-baseline/history$KEYS.* | tail -n 1) $KEYS" && diagnosed Mismatch "lacks an encryption key" || return 1
  stopped "lacks the key key2" backup cluster "$CLUSTER" && stopped "lacks the key key2" accept changes "$CLUSTER" &&
    restored_on_request --item encryption.yaml --force && easel backup cluster "$CLUSTER" --wait && easel backup verify && healthy
}
newest_backup() { easel get backups -o json | jq -r '.items | max_by(.spec.takenAt).metadata.name'; }
keys_in_snapshot() {
  etcd_on "$1" snapshot save /root/etcd.db >/dev/null 2>&1 && grep -aoE 'k8s:enc:secretbox:v1:[^:]*' "$(host_root "$1")/root/etcd.db" | sort -u
}
keys_renewed() {
  local backup host
  easel backup cluster "$CLUSTER" --wait && backup=$(newest_backup) && under_kills renew keys "$CLUSTER" && keep_engine && healthy || return 1
  for host in $(control_plane_hosts); do
    [[ $(keys_in_snapshot "$host") =~ ^k8s:enc:secretbox:v1:key-[0-9]+$ ]] || fail "$host has: $(keys_in_snapshot "$host")" || return 1
  done
  kubectl delete secret mine && easel restore cluster "$CLUSTER" --from "$backup" --yes --wait && kubectl get secret mine && healthy
}
backup_with_wrong_key_refused() {
  easel backup verify | grep -F "decrypted with its own keys" &&
    on lab1 "cp $KEYS /root/keys && sed -i -E 's|[A-Za-z0-9+/]{43}=|$(head -c 32 /dev/zero | base64)|' $KEYS" &&
    stopped "do not decrypt" backup cluster "$CLUSTER" --from "$(machine_on lab1)" && on lab1 cp /root/keys $KEYS && healthy
}
unreadable_secret_named() {
  etcd_on lab1 put /registry/secrets/default/old k8s:enc:aescbc:v1:old:0123456789abcdef0123456789abcdef && noticed "Secret default/old" &&
    diagnosed WouldNotStart default/old && phase_is Failed && refused default/old renew keys "$CLUSTER" &&
    etcd_on lab1 del /registry/secrets/default/old && healthy
}
etcd_moved() {
  with_etcd_stopped lab1 "cp -a /var/lib/etcd /srv/etcd && sed -i 's| path: /var/lib/etcd\$| path: /srv/etcd|' $MANIFESTS/etcd.yaml" &&
    write_data after-move && kubectl label node lab1 node-role.kubernetes.io/control-plane- && noticed node-role && left_alone && has_data after-move &&
    diagnosed "Mismatch NodeMarks" /srv/etcd && restored_on_request && has_data after-move &&
    refused /srv/etcd upgrade cluster "$CLUSTER" --version "$SECOND"
}
# The usual way to stop a static pod.
moved_manifest_returns() {
  on lab1 mv $MANIFESTS/etcd.yaml /root/ && noticed "etcd.yaml is missing" && left_alone && restored_on_request && has_data after-move &&
    diagnosed Mismatch /srv/etcd
}
old_data_forced() {
  easel repair cluster "$CLUSTER" --item etcd.yaml --force --dry-run | tr -s ' \n' ' ' | grep -oF "loses all that was written" &&
    restored_on_request --item etcd.yaml --force && diagnosed Mismatch "revision fell" && ! has_data after-move &&
    easel restore cluster "$CLUSTER" --yes --wait && has_data after-move && on lab1 rm -r /srv/etcd && healthy
}
member_moved_back() {
  accepted --item etcd.yaml && healthy && easel backup cluster "$CLUSTER" --from "$(machine_on lab1)" --wait && refused /srv/etcd restore cluster "$CLUSTER" &&
    with_etcd_stopped lab1 "rm -r /var/lib/etcd/member && mv /srv/etcd/member /var/lib/etcd/ && sed -i 's|/srv/etcd|/var/lib/etcd|' $MANIFESTS/etcd.yaml" &&
    accepted && has_data after-move && healthy
}
member_restored_alone() {
  local url
  url=https://$(lab_address lab3):2380
  etcd_on lab3 snapshot save /root/etcd.db >/dev/null 2>&1 &&
    on lab3 "etcdctl snapshot restore /root/etcd.db --data-dir /root/restored --name lab3 --initial-cluster lab3=$url --initial-advertise-peer-urls $url \
      --bump-revision 1000000000 --mark-compacted" >/dev/null 2>&1 &&
    with_etcd_stopped lab3 "rm -r /var/lib/etcd/member && mv /root/restored/member /var/lib/etcd/" && write_data majority &&
    diagnosed MemberDamaged lab3 && left_alone && restored_on_request && has_data majority && healthy
}
token_works_on() {
  in_lab curl -skf -o /dev/null -H "Authorization: Bearer $(kubectl create token default)" "https://$(lab_address "$1"):6443/api"
}
# The new kube-proxy gets a token that the wrong key has signed.
signing_key_restored() {
  on lab3 'rm /etc/kubernetes/pki/sa.* && kubeadm init phase certs sa' && restart_api_server lab3 && ! token_works_on lab3 &&
    kubectl -n kube-system delete pod -l k8s-app=kube-proxy --field-selector spec.nodeName=lab3 &&
    kubectl -n kube-system rollout status daemonset/kube-proxy --timeout 2m &&
    diagnosed "Mismatch KeysDiffer" lab3 && refused "the same keys" accept changes "$CLUSTER" &&
    restored_on_request --item sa.key --force && eventually 60 "a valid token" token_works_on lab3 && healthy
}
upgraded_by_hand() {
  easel host maintenance lab1 on && upgrade_by_hand lab1 && noticed /usr/local/bin/kubelet && easel host maintenance lab1 off && left_alone &&
    diagnosed "Mismatch Mismatch" "is $SECOND, not $FIRST" && refused "no repair lowers a version" repair cluster "$CLUSTER" || return 1
  [[ -n $(workers) ]] || equal "the version" "$(cluster_json | jq -r .status.kubernetesVersion)" "$SECOND" || return 1
  accepted && easel upgrade cluster "$CLUSTER" --version "$SECOND" --yes --wait &&
    members_are "$(control_plane_hosts | wc -l)" "$(workers | wc -l)" "$SECOND" && healthy
}

# --- what the site does unasked ------------------------------------------------------------------------------------------

corefile() { kubectl -n kube-system get configmap coredns -o 'jsonpath={.data.Corefile}'; }
add_stub_domain() {
  kubectl -n kube-system patch configmap coredns -p "$(corefile | jq -Rs --arg name "$1" '{data: {Corefile: "\(.)\($name):53 {\n    whoami\n}\n"}}')"
}
running_dns_pods() { kubectl -n kube-system get pods -l k8s-app=kube-dns --field-selector status.phase=Running -o name; }
dns_pods_kept() {
  local pods
  pods=$(running_dns_pods) && add_stub_domain shop.test && kubectl cordon lab1 && on lab1 systemctl stop kubelet &&
    kubectl -n kube-system delete daemonset kube-proxy && repaired_unasked && backed_up_first && diagnosed Changed coredns &&
    diagnosis_has "+ shop.test:53 {" && restored_on_request --item coredns && equal "the pods of CoreDNS" "$(running_dns_pods)" "$pods" &&
    kubectl uncordon lab1 && kubectl -n kube-system rollout status deployment/coredns --timeout 3m && healthy
}
# With the hour of a new site.
outage_waits_for_logout() {
  easel site set --repair drift --repair-after 60 && on lab1 mv /etc/kubernetes/super-admin.conf /root/ || return 1
  on lab1 "touch /root/busy; mv $MANIFESTS/kube-apiserver.yaml /root/; timeout 900 sh -c 'while test -e /root/busy; do sleep 1; done'" &
  noticed kube-apiserver.yaml && left_alone && diagnosed Missing lab1 && diagnosis_has "while someone is logged in on lab1" &&
    on lab1 rm /root/busy && repaired_unasked && diagnosed Missing super-admin.conf && grep -E "the site repairs this at .* in 5[0-9]m" "$WORK/diagnosis" &&
    repaired && automation_on
}
item_enforced() {
  local config=/etc/containerd/config.toml
  easel site set --enforce $config && on lab4 "echo '# mine' | tee -a $config >>/etc/sysctl.d/90-easel.conf; systemctl stop easel-routes" &&
    repaired_unasked && diagnosed Changed "90-easel.conf was changed on lab4" && ! host_has lab4 $config mine 2>/dev/null &&
    easel site set --enforce none && repaired
}

# --- the baseline --------------------------------------------------------------------------------------------------------

lost_keys_not_accepted() {
  easel host maintenance lab1 on && add_stub_domain kept.test && on lab1 'rm /etc/kubernetes/pki/{ca,sa}.key' &&
    refused "cannot start without it" accept changes "$CLUSTER" --item sa.key && accepted && diagnosed Missing ca.key && repaired &&
    corefile | grep -F kept.test && easel backup cluster "$CLUSTER" --wait && easel host maintenance lab1 off
}
# Someone edits a manifest while the command runs.
patch_undone() {
  easel set cluster "$CLUSTER" --patch-command "echo 'disabled_plugins = [\"cri\"]' >/etc/containerd/config.toml
    systemctl restart containerd; touch /root/patching; while test -e /root/patching; do sleep 1; done" || return 1
  on lab1 "timeout 300 sh -c 'until test -e /root/patching; do sleep 1; done'; echo '# meanwhile' >>$MANIFESTS/kube-scheduler.yaml; rm /root/patching" &
  easel patch cluster "$CLUSTER" --yes --wait && host_has lab1 /etc/containerd/config.toml sandbox_image &&
    diagnosed Changed kube-scheduler.yaml && diagnosis_has "+ # meanwhile" && repaired
}

# --- the status ----------------------------------------------------------------------------------------------------------

# would_not_start CAUSE TEXT SCRIPT: the script breaks something on lab1 that no running service notices.
would_not_start() { on lab1 "$3" && diagnosed "$1" && diagnosis_has "$2" && phase_is Failed && condition_is Restartable False; }
restart_judged() {
  local pki=/etc/kubernetes/pki
  would_not_start WouldNotStart "unknown flag: --max-pod" "echo KUBELET_EXTRA_ARGS=--max-pod=9 >/etc/default/kubelet" &&
    on lab1 "echo KUBELET_EXTRA_ARGS=--max-pods=90 >/etc/default/kubelet" && diagnosed Untried && on lab1 rm /etc/default/kubelet &&
    would_not_start Damaged maxPods "echo 'maxPods: many' >>/var/lib/kubelet/config.yaml" &&
    would_not_start Damaged "disables the plugin" "sed -i '1i disabled_plugins = [\"io.containerd.grpc.v1.cri\"]' /etc/containerd/config.toml" &&
    would_not_start Damaged "cannot load it" "echo '[plugins' >>/etc/containerd/config.toml" &&
    would_not_start Damaged "does not belong to" "cp $pki/sa.key $pki/front-proxy-client.key" &&
    refused "a restart would fail" accept changes "$CLUSTER" && repaired
}
runtime_program_missed() {
  would_not_start "WouldNotStart CheckFailed" runc "mv /usr/sbin/runc /root/" && on lab1 mv /root/runc /usr/sbin/ && healthy
}
edit_untried() {
  local file=/etc/containerd/config.toml
  would_not_start Damaged registry.mirrors "printf '%s\n' '[plugins.\"io.containerd.grpc.v1.cri\".registry.mirrors.a]' 'endpoint = [\"https://b\"]' >>$file" &&
    on lab1 "sed -i -E 's/^.*mirrors.a|^endpoint/# &/' $file && echo >>$KEYS" && accepted && diagnosed Untried config.toml && condition_is Restartable Unknown &&
    on lab1 systemctl restart containerd && diagnosed Untried encryption.yaml && restart_api_server lab1 && healthy
}
rotation_undone() {
  on lab1 "cp $KEYS /root/before && sed -i '/identity/d; s/^  providers:/&\n  - identity: {}/' $KEYS" &&
    refused "no longer encrypts" accept changes "$CLUSTER" && on lab1 cp /root/before $KEYS && rotate_key undone && diagnosed Mismatch &&
    would_not_start WouldNotStart secretbox/undone "cp $KEYS /root/after && cp /root/before $KEYS" &&
    on lab1 cp /root/after $KEYS && accepted && restart_api_server lab1 && healthy
}
corefile_rejected() {
  kubectl -n kube-system get configmap coredns -o yaml | sed 's/^\( *\)ready$/\1read/' | kubectl replace -f - &&
    kubectl -n kube-system delete "$(running_dns_pods | head -n 1)" && diagnosed "Changed WouldNotStart" coredns &&
    refused "CoreDNS cannot load it" accept changes "$CLUSTER" && repaired
}
check_refused() {
  kubectl label namespace kube-system pod-security.kubernetes.io/enforce=baseline 2>/dev/null && diagnosed CheckRefused && phase_is Running &&
    condition_is Working Unknown && ! easel check cluster "$CLUSTER" &&
    kubectl label namespace kube-system pod-security.kubernetes.io/enforce- && healthy
}
inspection_too_slow() {
  on lab1 systemd-run -q --unit slow flock /var/lib/easel-baseline sleep 900 && noticed "did not finish" && phase_is Unknown &&
    diagnosed NotObserved && left_alone && on lab1 systemctl stop slow && healthy
}
# SQLite's log is emptied first, as the site could still write into its old pages.
site_disk_full() {
  local status=0
  kill_easel engine && mkdir -p "$WORK/small" && mount -t tmpfs -o size=64m,mode=0700 none "$WORK/small" || return 1
  tar -C "$WORK/site" -c --exclude ./content --exclude ./backups --exclude ./ssh . | tar -C "$WORK/small" -x && mount --bind "$WORK/small" "$WORK/site" &&
    keep_engine && healthy && sqlite3 -cmd '.timeout 10000' "$WORK/site/state.db" 'PRAGMA wal_checkpoint(TRUNCATE)' &&
    ! dd if=/dev/zero of="$WORK/site/ballast" bs=4k 2>/dev/null && on lab1 systemctl stop kubelet && sleep 50 &&
    easel diagnose "$CLUSTER" -o json | jq -e '.findings[0].cause == "DiskFull" and .verified == []' || status=1
  kill_easel engine && umount -l "$WORK/site" && cp -a "$WORK/small"/{state.db*,audit.head} "$WORK/site/" && umount -l "$WORK/small" && keep_engine &&
    on lab1 systemctl start kubelet && healthy && return "$status"
}
unknown_member_removed() {
  etcd_on lab1 member add ghost --learner --peer-urls https://127.0.0.1:12380 >/dev/null && diagnosed UnknownMember &&
    on lab1 "$(jq -r '.findings[0].command' "$WORK/diagnosis")" && healthy
}
peer_url_corrected() {
  etcd_on lab1 member update "$(etcd_on lab1 member list | awk -F ', ' '$3 == "lab2" { print $1 }')" --peer-urls https://127.0.0.1:12380 &&
    diagnosed WrongPeerURL && on lab2 "$(jq -r '.findings[0].command' "$WORK/diagnosis")" && healthy
}
inodes_used_up() {
  easel host maintenance lab1 on && on lab1 'mount -t tmpfs -o nr_inodes=2000 none /var/log && mkdir /var/log/app && cd /var/log/app &&
    ! seq 2000 | xargs touch 2>/dev/null' && stopped "the most files.* /var/log/app" repair cluster "$CLUSTER" &&
    on lab1 umount -l /var/log && easel host maintenance lab1 off && healthy
}
cluster_deleted() { easel delete cluster "$CLUSTER" --yes --wait && on lab1 test ! -e /var/lib/easel-baseline; }

(($# == 0)) || export LAB_KEEP=1 LAB_CONTINUE=1
begin_scenario
[[ ! -d $WORK/site ]] || keep_engine
(($# > 0)) || set -- site_created one_node_created key_rotated backup_without_key_refused rotation_undone unreadable_secret_named keys_renewed \
  etcd_moved moved_manifest_returns old_data_forced \
  dns_pods_kept outage_waits_for_logout lost_keys_not_accepted patch_undone restart_judged runtime_program_missed edit_untried \
  corefile_rejected check_refused inspection_too_slow site_disk_full \
  unknown_member_removed inodes_used_up upgraded_by_hand cluster_deleted \
  quorum_created key_rotated keys_renewed backup_with_wrong_key_refused etcd_moved member_moved_back member_restored_alone \
  signing_key_restored item_enforced unknown_member_removed peer_url_corrected upgraded_by_hand
for name in "$@"; do phase "$name" "$name"; done
end_scenario
