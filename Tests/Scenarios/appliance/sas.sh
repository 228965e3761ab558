#!/bin/bash
# The installer refuses a disk that could not boot, erases an earlier installation, installs behind a SAS controller, and enrolls Microsoft's
# CAs.
# state: image
# deadline: 60

# A virtual machine enrolls the keys of loader/keys/auto without a question, so those with Microsoft's take their place. Besides the SAS
# disk, the box has an earlier installation, and persistent memory, whose driver is not in the initrd.
home=$WORK/box5
vm_create box5
cp --sparse=always "$WORK/out-1/shop-os-1.disk.raw" "$home/disk.raw"
truncate -s 20G "$home"/{sas,pmem}.raw
cp "$WORK/out-1/shop-os-1.raw" "$home/stick.raw"
mcopy -i "$home/stick.raw@@1M" ::loader/keys/with-microsoft/db.auth "$home/"
mcopy -o -i "$home/stick.raw@@1M" "$home/db.auth" ::loader/keys/auto/
vm_attach box5 -device mptsas1068 -drive "if=none,id=sas,format=raw,cache=unsafe,file=$home/sas.raw" \
  -device scsi-hd,drive=sas,serial=SAS7,wwn=0x5000c50015ea71ac \
  -M nvdimm=on -m 4096,slots=1,maxmem=32G -object "memory-backend-file,id=pmem,share=on,mem-path=$home/pmem.raw,size=20G" -device nvdimm,memdev=pmem
vm_start box5 "$home/stick.raw"
see box5 'Secure Boot +on.*already installed.*Enter choose a disk' "$BOOT_LIMIT"
answer box5 ""
see box5 'pmem0 .*cannot boot: needs (nd_pmem)'
choose box5 'Only erase /dev/vda'
see box5 'Erase /dev/vda'
answer box5 erase ""
see box5 'Install on /dev/vda \(18 GiB (virtio, empty)' 180

boots=$(boots_of box5)
press box5 Home
choose box5 'Install on /dev/sd. \(20 GiB (sas, empty), S/N SAS7'
see box5 'Erase /dev/sd'
answer box5 erase ""
eventually $((2 * BOOT_LIMIT)) "the reboot" has_booted_since "$boots" box5
vm_power_cut box5

# The firmware has no driver for the controller. A copy of the ESP stands in for the option ROM of a real one.
dd if="$home/sas.raw" of="$home/esp.raw" bs=1M skip=1 count=1024 conv=sparse status=none
vm_start box5 "$home/esp.raw"
see box5 'Secure Boot +on +Data +encrypted to the TPM.*Enter set up this box' "$BOOT_LIMIT"
vm_power_cut box5
grep -qa 'Microsoft Corporation UEFI CA 2011' "$home/vars.fd"
grep -qa 'Microsoft UEFI CA 2023' "$home/vars.fd"
