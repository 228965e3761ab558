#!/bin/bash
# The initrd has the drivers of all disk controllers. VXLAN, iSCSI, the failover of a bond, a route and the keyboard work, and the data disk
# is encrypted.
# state: seeded-box
# deadline: 40
# shellcheck disable=SC2016 # the box expands its commands

# The modules of the root that drive a PCI device and use a storage layer of the kernel. Network cards use that of MMC for SDIO.
controllers=$(on box4 'cd /usr/lib/modules/*/ && grep -E ": .*/(scsi_mod|libata|nvme-core|mmc_core)\.ko" modules.dep | cut -d : -f 1 |
  grep -vE "/(staging|net|ssb)/" | xargs basename -a | sed "s/\.ko.*//; s/-/_/g" | grep -xFf <(sed -n "s/^alias pci:.* //p" modules.alias | sort -u)')
grep -qx mpi3mr <<<"$controllers"
equal "the drivers that the initrd lacks" "$(grep -vxFf <(on box4 'sed "s/\.ko.*//; s/-/_/g" /run/easel-box/initrd-modules') <<<"$controllers" | xargs)" ""

on box4 "ip link add test type vxlan id 1 dstport 4789 && ip link delete test && ping -c 1 $LAB_GATEWAY"

# The kernel of the box is also the target, on its loopback.
on box4 bash -e <<'END'
systemctl is-active iscsid.service iscsid.socket
test -d /var/lib/iscsi
grep -x 'InitiatorName=iqn.*' /var/etc/upper/iscsi/initiatorname.iscsi
modprobe --all target_core_file iscsi_target_mod
name=iqn.2003-01.org.linux-iscsi.test:disk store=/sys/kernel/config/target/core/fileio_0/disk
group=/sys/kernel/config/target/iscsi/$name/tpgt_1
mkdir -p $store $group/{lun/lun_0,np/127.0.0.1:3260}
echo fd_dev_name=/var/tmp/lun,fd_dev_size=$((2 << 30)) >$store/control
echo 1 >$store/enable
ln -s $store $group/lun/lun_0/disk
echo 0 | tee $group/attrib/{authentication,demo_mode_write_protect} >/dev/null
echo 1 | tee $group/attrib/generate_node_acls $group/enable >/dev/null
iscsiadm --mode discovery --type sendtargets --portal 127.0.0.1 --login
disk=/dev/disk/by-path/ip-127.0.0.1:3260-iscsi-$name-lun-0
udevadm wait --timeout=60 $disk
echo written | dd of=$disk conv=fsync status=none
test "$(head -c 7 /var/tmp/lun)" = written
test -z "$(/usr/lib/easel/data-disks free)"
iscsiadm --mode node --logout
iscsiadm --mode node --op delete
END

active_link() { on box4 cat /sys/class/net/bond0/bonding/active_slave; }
has_other_link() { [[ $(active_link) == enp* && $(active_link) != "$1" ]]; }
link=$(active_link)
vm_monitor box4 "set_link slot${link#enp0s} off"
eventually 120 "the other link taking over" has_other_link "$link"
on box4 ip route get 10.79.2.1 | contains 'via 10.79.1.1 dev enp0s18 src 10.79.1.34'

# on_screen PATTERN
on_screen() { on box4 cat /dev/vcs1 | tr -d '\0' | has "$1"; }
# type_keys KEY...: on the keyboard, by the names of the keys of a US one.
type_keys() { local key; for key in "$@"; do vm_monitor box4 "sendkey $key 10" && sleep 1 || return 1; done; }
type_keys ret
eventually 60 "the login" on_screen Password
type_keys y bracket_left r i c h spc y o o ret
eventually 120 "the menu" on_screen 'Log out'

equal "the data disk's format" "$(blkid -p -o value -s TYPE "$WORK/box4/data.raw")" crypto_LUKS
exits 1 grep -qa a-secret-text "$WORK/box4/data.raw"
