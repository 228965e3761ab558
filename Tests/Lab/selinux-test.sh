#!/bin/bash
# selinux-test.sh: a cluster whose worker is an emulated Debian with what the RHEL family switches on: SELinux enforcing,
# firewalld and NetworkManager. The lab's hosts cannot show these, as they have no kernel of their own.
# lab1 is the control plane: an emulated API server starts too slowly for its probe.
set -uo pipefail
export VM_DILATION=1                     # the site and lab1 have the real time
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
for part in requirements build vm secrets; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
VM=box1

make_disk() {
  local root=$WORK/root
  cp -a "$LAB_SELINUX/root" "$root" && chroot "$root" useradd -m admin || return 1
  echo $VM >"$root/etc/hostname"
  echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/admin"
  install -D -m 644 "${LAB_KEY:?}.pub" "$root/home/admin/.ssh/authorized_keys"
  install -D -m 644 "$LAB_KEY.pub" "$root/root/.ssh/authorized_keys"
  : >"$root/etc/resolv.conf"
  printf '%s\n' '[connection]' id=lab type=ethernet interface-name=eth0 '[ipv4]' method=manual "address1=$(vm_address $VM)/24,$LAB_GATEWAY" |
    install -m 600 /dev/stdin "$root/etc/NetworkManager/system-connections/lab.nmconnection"
  echo "$(vm_address $VM) $(<"$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$WORK/known_hosts"
  chroot "$root" setfiles -m -F /etc/selinux/default/contexts/files/file_contexts / && mkfs.ext4 -q -d "$root" "$WORK/$VM/disk.raw" && rm -r "$root"
}

is_up() { on $VM systemctl is-active -q firewalld && [[ $(on $VM getenforce) == Enforcing ]]; }
start() { VM_CLOCK=utc vm_start $VM && { eventually 600 "$VM booting" is_up || ! screen_of $VM; }; }

booted() {
  vm_create $VM && rm -r "$WORK/$VM/tpm" && touch "$WORK/$VM/plain" && make_disk || return 1
  vm_attach $VM -kernel "$LAB_SELINUX/root/vmlinuz" -initrd "$LAB_SELINUX/root/initrd.img" \
    -append "root=/dev/vda rw console=ttyS0 net.ifnames=0 security=selinux enforcing=1 mitigations=off norandmaps"
  start
}

added() {
  easel host add $VM lab1 --user admin --ssh-config "$LAB_SSH_CONFIG" --yes --wait && easel get host $VM -o json >"$WORK/host" &&
    contains "$WORK/host" "SELinux enforcing"
}

operation() { easel get operations -o json | jq -r '.items[] | select(.spec.verb == "create-cluster") | '"$1"; }

advice_pasted() {
  ! easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --version "$SECOND" --yes --wait || return 1
  operation .status.message | grep -oE 'firewall-cmd --permanent.*--reload' | on $VM bash -e
}

both_checked() { checked && equal "the nodes in the check" "$(easel get cluster "$CLUSTER" -o json | jq .status.check.nodes)" 2; }

created() {
  easel retry "$(operation .metadata.name)" --yes --wait && both_checked && is_up &&
    equal "the pods' bridge" "$(on $VM nmcli -t -f DEVICE,STATE device | grep ^cni0)" cni0:unmanaged &&
    equal "the wrong labels in /etc" "$(on $VM restorecon -nvR /etc/hosts /etc/modules-load.d /etc/sysctl.d /etc/NetworkManager)" ""
}

reloaded() { on $VM 'firewall-cmd --reload && systemctl restart NetworkManager' && eventually 180 "a check" both_checked; }
restarted() { on $VM sync && vm_power_cut $VM && start && { eventually 600 "a check" both_checked || fail "$(easel diagnose "$CLUSTER")"; }; }
bridge_restored() {
  on lab1 "export KUBECONFIG=/etc/kubernetes/admin.conf
    kubectl run idle --image \$(ctr -n k8s.io images ls -q | grep -m 1 /pause:) && kubectl wait pod/idle --for condition=Ready --timeout 5m" &&
    on $VM ip link delete cni0 && eventually 90 "the pod on a new bridge" on $VM 'ip link show master cni0 | grep -q veth'
}
removed() { easel delete cluster "$CLUSTER" --yes --wait && ! on $VM pgrep -a kube; }

install_missing "${LAB_COMMANDS[@]}" "${VM_COMMANDS[@]}"
build_part qemu "$(part_key "$LAB_DIR/build-qemu.sh")" build-qemu.sh
build_part selinux "$(part_key "$LAB_DIR/build-selinux.sh")" build-selinux.sh
begin_scenario
trap '[[ -n ${LAB_KEEP:-} ]] || vm_power_cut $VM; finish' EXIT
printf '%s\n' "Host $VM" "HostName $(vm_address $VM)" "User root" "IdentityFile $LAB_KEY" "UserKnownHostsFile $WORK/known_hosts" \
  "Host *" "Include $LAB_SSH_CONFIG" >"$WORK/ssh_config"
LAB_SSH_CONFIG=$WORK/ssh_config
(($# > 0)) || set -- booted added advice_pasted created reloaded restarted bridge_restored removed
for name; do phase "${name//_/ }" "$name"; done
end_scenario
