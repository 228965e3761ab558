#!/bin/bash
# A worker with SELinux enforcing, firewalld and NetworkManager joins once the firewall's advice is pasted. It survives reloads, a power cut
# and a deleted bridge.
# state: hosts
# deadline: 60
# load: all
# real: an emulated Debian 13 with its own kernel
# The site and lab1 have the real time. lab1 is the control plane, as an emulated API server starts too for its probe.
export VM_DILATION=1
. "$LAB_DIR/vm.sh"

is_up() { on box1 systemctl is-active -q firewalld && [[ $(on box1 getenforce) == Enforcing ]]; }
boot() { VM_CLOCK=utc vm_start box1 && eventually 600 "box1 booting" is_up; }
both_checked() { easel check cluster "$CLUSTER" && equal "the nodes in the check" "$(cluster_json | jq .status.check.nodes)" 2; }

vm_prepare
build_part selinux "$(part_key "$LAB_DIR/build-selinux.sh")" build-selinux.sh
printf '%s\n' "Host box1" "HostName $(vm_address box1)" "User root" "IdentityFile $LAB_KEY" "UserKnownHostsFile $WORK/known_hosts" \
  "Host *" "Include $LAB_SSH_CONFIG" >"$WORK/ssh_config"
LAB_SSH_CONFIG=$WORK/ssh_config

vm_create box1
rm -r "$WORK/box1/tpm"
touch "$WORK/box1/plain"
root=$WORK/root
cp -a "$LAB_SELINUX/root" "$root"
chroot "$root" useradd -m admin
echo box1 >"$root/etc/hostname"
echo 'admin ALL=(ALL) NOPASSWD: ALL' >"$root/etc/sudoers.d/admin"
install -D -m 644 "$LAB_KEY.pub" "$root/home/admin/.ssh/authorized_keys"
install -D -m 644 "$LAB_KEY.pub" "$root/root/.ssh/authorized_keys"
: >"$root/etc/resolv.conf"
printf '%s\n' '[connection]' id=lab type=ethernet interface-name=eth0 '[ipv4]' method=manual "address1=$(vm_address box1)/24,$LAB_GATEWAY" |
  install -m 600 /dev/stdin "$root/etc/NetworkManager/system-connections/lab.nmconnection"
echo "$(vm_address box1) $(<"$root/etc/ssh/ssh_host_ed25519_key.pub")" >"$WORK/known_hosts"
chroot "$root" setfiles -m -F /etc/selinux/default/contexts/files/file_contexts /
mkfs.ext4 -q -d "$root" "$WORK/box1/disk.raw"
rm -r "$root"
vm_attach box1 -kernel "$LAB_SELINUX/root/vmlinuz" -initrd "$LAB_SELINUX/root/initrd.img" \
  -append "root=/dev/vda rw console=ttyS0 net.ifnames=0 security=selinux enforcing=1 mitigations=off norandmaps"
boot

easel host add box1 lab1 --user admin --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel get host box1 -o json | has "SELinux enforcing"
not easel create cluster "$CLUSTER" --control-plane-hosts lab1 --workers 1 --version "$SECOND" --yes --wait
easel get operation "$(stopped_operation)" -o json | jq -r .status.message | grep -oE 'firewall-cmd --permanent.*--reload' | on box1 bash -e
easel retry "$(stopped_operation)" --yes --wait
both_checked
is_up
equal "the pods' bridge" "$(on box1 nmcli -t -f DEVICE,STATE device | grep ^cni0)" cni0:unmanaged
equal "the wrong labels in /etc" "$(on box1 restorecon -nvR /etc/hosts /etc/modules-load.d /etc/sysctl.d /etc/NetworkManager)" ""

on box1 'firewall-cmd --reload && systemctl restart NetworkManager'
eventually 180 "a check" both_checked

on box1 sync
vm_power_cut box1
boot
eventually 600 "a check" both_checked

save_kubeconfig
kubectl run idle --image "$(pause_image "$SECOND")"
kubectl wait pod/idle --for condition=Ready --timeout 5m
on box1 ip link delete cni0
eventually 90 "the pod on a new bridge" on box1 'ip link show master cni0 | grep -q veth'

easel delete cluster "$CLUSTER" --yes --wait
exits 1 on box1 pgrep -a kube
