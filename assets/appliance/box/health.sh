#!/bin/bash
# Runs at each boot. Blesses the running image, or rejects one on trial and reboots into the other.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
update=/usr/lib/easel/update
# Not the wall clock, which a time server may set during the trial.
uptime() { cut -d . -f 1 /proc/uptime; }
deadline=$(($(uptime) + $(release_field EASEL_HEALTH_TIMEOUT)))

# Prints what is not healthy, and the unit whose log says why.
problem() {
  local unit node pki=/etc/kubernetes/pki/etcd
  for unit in easel-agent ssh containerd; do
    systemctl is-active --quiet $unit || { echo "$unit: $unit.service does not run"; return; }
  done
  [[ -e /etc/kubernetes/kubelet.conf ]] || return 0
  # A Ready condition alone may be that of the previous boot.
  node=$(sed -n 's/.*"node":"\([^"]*\)".*/\1/p' /etc/easel/member.json)
  if ! systemctl is-active --quiet kubelet || [[ $(kubectl --kubeconfig=/etc/kubernetes/kubelet.conf --cache-dir=/run/easel-box/kubectl \
    --request-timeout=20s get node "$node" -o 'jsonpath={.status.nodeInfo.bootID} {.status.conditions[?(@.type=="Ready")].status}' \
    2>/dev/null) != "$(</proc/sys/kernel/random/boot_id) True" ]]; then
    echo "kubelet: the kubelet did not report node $node as Ready"
    return
  fi
  [[ -e /etc/kubernetes/manifests/etcd.yaml ]] || return 0
  # A linearizable read, which a learner or a member without quorum refuses.
  etcdctl --endpoints=https://127.0.0.1:2379 --cacert=$pki/ca.crt --cert=$pki/healthcheck-client.crt --key=$pki/healthcheck-client.key \
    --command-timeout=20s endpoint health >/dev/null 2>&1 || echo "kubelet: the etcd member does not vote"
}

systemd-cat --identifier=easel-initrd <$runtime/boot.log || true
$update start
if $update is-on-trial; then
  while found=$(problem) && [[ -n $found ]]; do
    if (($(uptime) > deadline)); then
      {
        journalctl --quiet --boot --unit "${found%%:*}" --lines 8 --output cat | cut -c 1-200 || true
        echo "${found#*: } within $(release_field EASEL_HEALTH_TIMEOUT) s"
      } | $update reject
      exec systemctl reboot
    fi
    sleep 5
  done
else
  timeout 600 systemctl is-system-running --wait >/dev/null || true
fi
# dm-verity checks a block when it is read. Damage must stop the box while its boot is still counted.
dd if=/dev/mapper/root of=/dev/null bs=4M iflag=direct status=none
$update bless
