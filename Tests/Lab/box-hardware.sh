# box-hardware.sh: the phases of appliance-test.sh for what differs between machines; sourced. box4 is the disk image with a seed, a data
# disk, a bond and a German keyboard. box5 is installed behind a SAS controller, with Microsoft's CAs.
# shellcheck shell=bash disable=SC2016 # the boxes expand their commands

# --- box4 ----------------------------------------------------------------------------------------------------------------

SEEDED_PASSWORD="zürich zoo"

write_seed() {
  mkdir -p "$WORK/seed"
  echo "instance-id: box4" >"$WORK/seed/meta-data"
  cat >"$WORK/seed/user-data" <<END
#cloud-config
password: $SEEDED_PASSWORD
keyboard: de
hostname: box4
bond: [enp0s16, enp0s17]
address: $(vm_address box4)/24
secondInterface: enp0s18
secondAddress: 10.79.1.34/24
routes: [10.79.2.0/24 via 10.79.1.1]
dataDisks:
  - {disk: {serial: "0042", bus: nvme}, mount: /var/lib/longhorn}
END
  xorriso -report_about WARNING -as mkisofs -volid cidata -joliet -rational-rock -o "$WORK/seed.iso" "$WORK/seed" 2>/dev/null
}

has_data_partition() { equal "the GiB of /var" "$(on box4 df --output=size --block-size=G /var | tail -n 1 | tr -dc 0-9)" "$1"; }

disk_image_seeded() {
  local home=$WORK/box4 slot
  write_seed && vm_create box4 && cp --sparse=always "$WORK/out-1/shop-os-1.disk.raw" "$home/disk.raw" && truncate -s 30G "$home/disk.raw" &&
    truncate -s 2G "$home/data.raw" && mkfs.ext4 -q "$home/data.raw" || return 1
  vm_attach box4 -drive "if=none,id=data,format=raw,cache=unsafe,file=$home/data.raw" -device nvme,drive=data,serial=0042 \
    -drive "if=none,id=seed,format=raw,readonly=on,file=$WORK/seed.iso" -device ide-cd,drive=seed
  for slot in 16 17 18; do vm_add_interface box4 $slot; done
  vm_start box4 && see box4 "Secure Boot on Data encrypted to the TPM Data disks /var/lib/longhorn .*$(vm_address box4).*Enter log in" \
    $((2 * BOOT_LIMIT)) && ! screen_has box4 'Clock|Files|Failed' &&
    has_data_partition 21 &&
    eventually "$BOOT_LIMIT" "the start ending" on box4 'systemctl is-system-running | grep -xE "running|degraded"' &&
    equal "the failed units" "$(on box4 systemctl --failed --no-legend)" ""
}

# The modules of the root that drive a PCI device and use a storage layer of the kernel. Network cards use that of MMC for SDIO.
initrd_has_the_drivers() {
  local controllers
  controllers=$(on box4 'cd /usr/lib/modules/*/ && grep -E ": .*/(scsi_mod|libata|nvme-core|mmc_core)\.ko" modules.dep | cut -d : -f 1 |
    grep -vE "/(staging|net|ssb)/" | xargs basename -a | sed "s/\.ko.*//; s/-/_/g" | grep -xFf <(sed -n "s/^alias pci:.* //p" modules.alias | sort -u)')
  echo "    $(wc -l <<<"$controllers") drivers of controllers"
  grep -qx mpi3mr <<<"$controllers" && equal "those that the initrd lacks" \
    "$(grep -vxFf <(on box4 'sed "s/\.ko.*//; s/-/_/g" /run/easel-box/initrd-modules') <<<"$controllers" | xargs)" ""
}

image_has_what_a_node_needs() { on box4 "ip link add test type vxlan id 1 dstport 4789 && ip link delete test && ping -c 1 $LAB_GATEWAY >/dev/null"; }

# The kernel of the box is also the target, on its loopback.
iscsi_works() {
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
}

active_link() { on box4 cat /sys/class/net/bond0/bonding/active_slave; }
has_other_link() { [[ $(active_link) == enp* && $(active_link) != "$1" ]]; }

bond_fails_over() {
  local link
  link=$(active_link) && vm_monitor box4 "set_link slot${link#enp0s} off" && eventually 120 "the other link taking over" has_other_link "$link" &&
    vm_monitor box4 "set_link slot${link#enp0s} on" && on box4 ip route get 10.79.2.1 | grep 'via 10.79.1.1 dev enp0s18 src 10.79.1.34'
}

on_screen() { on box4 cat /dev/vcs1 | grep -aq "$1"; }
# type_keys KEY...: on the keyboard, by the names of the keys of a US one.
type_keys() { local key; for key in "$@"; do vm_monitor box4 "sendkey $key 10" && sleep 1; done; }

keyboard_is_german() {
  type_keys ret && eventually 60 "the login" on_screen Password && type_keys y bracket_left r i c h spc y o o ret &&
    eventually 120 "the menu" on_screen 'Log out' && type_keys l
}

restart() { on "$1" sync && vm_power_cut "$1" && vm_start "$1"; }

data_disk_is_encrypted() {
  on box4 'echo a-secret-text >/var/lib/longhorn/proof && sync' &&
    equal "the data disk's format" "$(blkid -p -o value -s TYPE "$WORK/box4/data.raw")" crypto_LUKS && ! grep -qa a-secret-text "$WORK/box4/data.raw"
}

clock_unset() {
  VM_CLOCK=2015-01-01T00:00:00 restart box4 && see box4 'Data disks /var/lib/longhorn Clock not set.*Enter log in' "$BOOT_LIMIT" &&
    equal "the file on the data disk" "$(on box4 cat /var/lib/longhorn/proof)" a-secret-text &&
    PASSWORD=$SEEDED_PASSWORD log_in box4 && press box4 n && see box4 Interface &&
    answer box4 "" "" "" "" "" "" "" "$(vm_now | tr T ' ')" "" && see box4 'Data disks /var/lib/longhorn Address .*Enter menu' 180
}

disk_enlarged() {
  on box4 sync && vm_power_cut box4 && truncate -s 40G "$WORK/box4/disk.raw" && vm_start box4 && see box4 'Enter log in' "$BOOT_LIMIT" &&
    has_data_partition 31
}

# Image 1 has /etc/shop.conf.
hidden_file_noticed() {
  local update=/usr/lib/easel/update name
  name=$(on box4 cat /etc/iscsi/initiatorname.iscsi) && on box4 'echo box >/etc/shop.conf' && echo later >"$WORK/shop-os/files/etc/shop.conf" &&
    { [[ -d $WORK/out-50 ]] || { define 50 "$FIRST" && forge 50 --no-installer; }; } && echo first >"$WORK/shop-os/files/etc/shop.conf" &&
    copy_image_files box4 50 boot.efi root.raw verity.raw &&
    on box4 "$update stage 50 /var/tmp/{boot.efi,root.raw,verity.raw} >/dev/null 2>&1 && $update activate 50 test" && restart box4 &&
    eventually $((2 * BOOT_LIMIT)) "the blessing" is_blessed box4 shop-os@50 && see box4 'Files .* of the image: /etc/shop.conf Address' &&
    equal "the initiator" "$(on box4 cat /etc/iscsi/initiatorname.iscsi)" "$name" &&
    PASSWORD=$SEEDED_PASSWORD log_in box4 && press box4 f && choose box4 "Use the image's" && see box4 Replace && press box4 Tab Enter &&
    see box4 'Data disks /var/lib/longhorn Address' 180 && equal "the file" "$(on box4 cat /etc/shop.conf)" later
}

boot_entries() { mdir -b -i "$WORK/$1/disk.raw@@1M" ::EFI/Linux | grep -oE 'easel_[0-9]+\+[0-9]+' | sort | xargs; }

recovery_prompt_uses_no_boot() {
  local key entries
  key=$(on box4 cat /var/lib/easel-box/recovery-key) && entries=$(boot_entries box4) && touch "$WORK/box4/plain" && restart box4 &&
    see box4 'the data of box4.*Recovery key:' "$BOOT_LIMIT" && equal "the boots left" "$(boot_entries box4)" "$entries" &&
    answer box4 "$key" && see box4 'needed the recovery key.*Data disks /var/lib/longhorn.*Enter log in' "$BOOT_LIMIT"
}

# The seed is still there, and sets the box up again.
data_disk_reset() {
  local name
  name=$(on box4 cat /etc/iscsi/initiatorname.iscsi) && PASSWORD=$SEEDED_PASSWORD log_in box4 && press box4 Z &&
    see box4 'Erase all data of box4' && answer box4 box4 "" && eventually 180 "the data disk being erased" is_blank "$WORK/box4/data.raw" &&
    see box4 'Data encrypted to the TPM Data disks /var/lib/longhorn .*Enter log in' $((2 * BOOT_LIMIT)) &&
    equal "the files on the data disk" "$(on box4 ls /var/lib/longhorn)" lost+found &&
    [[ $(on box4 cat /etc/iscsi/initiatorname.iscsi) != "$name" ]] && vm_power_cut box4
}
is_blank() { [[ -z $(wipefs --noheadings "$1") ]]; }

# --- box5 ----------------------------------------------------------------------------------------------------------------

# A virtual machine enrolls the keys of loader/keys/auto without a question, so those with Microsoft's take their place. Besides the SAS
# disk, the box has an earlier installation, and persistent memory, whose driver is not in the initrd.
installer_refuses_and_erases() {
  local home=$WORK/box5
  vm_create box5 && cp --sparse=always "$WORK/out-1/shop-os-1.disk.raw" "$home/disk.raw" && truncate -s 20G "$home"/{sas,pmem}.raw &&
    cp "$WORK/out-1/shop-os-1.raw" "$home/stick.raw" && mcopy -i "$home/stick.raw@@1M" ::loader/keys/with-microsoft/db.auth "$home/" &&
    mcopy -o -i "$home/stick.raw@@1M" "$home/db.auth" ::loader/keys/auto/ || return 1
  vm_attach box5 -device mptsas1068 -drive "if=none,id=sas,format=raw,cache=unsafe,file=$home/sas.raw" \
    -device scsi-hd,drive=sas,serial=SAS7,wwn=0x5000c50015ea71ac \
    -M nvdimm=on -m 4096,slots=1,maxmem=32G -object "memory-backend-file,id=pmem,share=on,mem-path=$home/pmem.raw,size=20G" -device nvdimm,memdev=pmem
  vm_start box5 "$home/stick.raw" && see box5 'Secure Boot on.*already installed.*Enter choose a disk' "$BOOT_LIMIT" && answer box5 "" &&
    see box5 'pmem0 .*cannot boot: needs nd_pmem' && choose box5 'Only erase /dev/vda' && see box5 'Erase /dev/vda' && answer box5 erase "" &&
    see box5 'Install on /dev/vda \(18 GiB virtio, empty' 180
}

# The firmware has no driver for the controller. A copy of the ESP stands in for the option ROM of a real one.
installed_behind_sas() {
  local home=$WORK/box5 boots
  boots=$(boots_of box5) && press box5 Home && choose box5 'Install on /dev/sd. \(20 GiB sas, empty, S/N SAS7' && see box5 'Erase /dev/sd' &&
    answer box5 erase "" && eventually $((2 * BOOT_LIMIT)) "the reboot" has_booted_since "$boots" box5 && vm_power_cut box5 &&
    dd if="$home/sas.raw" of="$home/esp.raw" bs=1M skip=1 count=1024 conv=sparse status=none && vm_start box5 "$home/esp.raw" &&
    see box5 'Secure Boot on Data encrypted to the TPM.*Enter set up this box' "$BOOT_LIMIT" && vm_power_cut box5 &&
    grep -qa 'Microsoft Corporation UEFI CA 2011' "$home/vars.fd" && grep -qa 'Microsoft UEFI CA 2023' "$home/vars.fd"
}
