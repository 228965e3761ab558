#!/bin/bash
# box4 was started from the disk image with a NoCloud seed. It has a data disk, a bond, a second interface and a German keyboard.
# state: image
# deadline: 60
PASSWORD="zürich zoo"

build() {
  home=$WORK/box4
  mkdir -p "$WORK/seed"
  echo "instance-id: box4" >"$WORK/seed/meta-data"
  cat >"$WORK/seed/user-data" <<END
#cloud-config
password: $PASSWORD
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
  xorriso -report_about WARNING -as mkisofs -volid cidata -joliet -rational-rock -o "$WORK/seed.iso" "$WORK/seed"
  vm_create box4
  cp --sparse=always "$WORK/out-1/shop-os-1.disk.raw" "$home/disk.raw"
  truncate -s 30G "$home/disk.raw"
  truncate -s 2G "$home/data.raw"
  mkfs.ext4 -q "$home/data.raw"
  vm_attach box4 -drive "if=none,id=data,format=raw,cache=unsafe,file=$home/data.raw" -device nvme,drive=data,serial=0042 \
    -drive "if=none,id=seed,format=raw,readonly=on,file=$WORK/seed.iso" -device ide-cd,drive=seed
  for slot in 16 17 18; do vm_add_interface box4 $slot; done
  vm_start box4
  see box4 "Secure Boot +on +Data +encrypted to the TPM +Data disks /var/lib/longhorn .*$(vm_address box4).*Enter log in" $((2 * BOOT_LIMIT))
  not screen_has box4 'Clock|Files|Failed'
  has_data_partition 21
  eventually "$BOOT_LIMIT" "the start ending" on box4 'systemctl is-system-running | grep -xE "running|degraded"'
  equal "the failed units" "$(on box4 systemctl --failed --no-legend)" ""
  on box4 'echo a-secret-text >/var/lib/longhorn/proof'
}

has_data_partition() { equal "the GiB of /var" "$(on box4 df --output=size --block-size=G /var | tail -n 1 | tr -dc 0-9)" "$1"; }
