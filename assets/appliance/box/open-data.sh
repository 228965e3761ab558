#!/bin/bash
# Runs in the root before systemd does. Creates or unlocks the data partition, and mounts what is writable.
# The partition is labelled easel-new until it is complete, so a power cut during the first boot only repeats it.
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
umask 077
unlocked=/dev/mapper/easel-data key=$runtime/key

has_tpm() { [[ -e /dev/tpmrm0 ]]; }

# PCR 7 is the Secure Boot state, which an update does not change. PCR 15 is extended below: only this script can unseal.
enroll_tpm() { systemd-cryptenroll --unlock-key-file=$key --tpm2-device=auto --tpm2-pcrs=7+15 --wipe-slot="$1" "$partition"; }

create() {
  wipefs --quiet --all "$partition"
  blkdiscard --quiet --force "$partition" 2>/dev/null || true
  local device=$partition
  if has_tpm; then
    head -c 32 /dev/urandom | base64 >$key
    cryptsetup luksFormat --batch-mode --pbkdf pbkdf2 --pbkdf-force-iterations 1000 --key-file $key "$partition"
    cryptsetup open --allow-discards --key-file $key "$partition" easel-data
    recovery_key=$(systemd-cryptenroll --unlock-key-file=$key --recovery-key "$partition" 2>/dev/null)
    enroll_tpm password
    device=$unlocked
  fi
  mkfs.ext4 -q -F -m 1 -E nodiscard "$device"
  mount -t ext4 "$device" /var
  mkdir -m 755 /var/lib
  mkdir $state
  [[ -z ${recovery_key:-} ]] || echo "$recovery_key" >$state/recovery-key
  with_esp take_answers
  sync -f /var
  relabel "$disk" "$number" easel-data
}

# A disk image has no answers, and takes them from a seed.
take_answers() {
  [[ ! -e $esp/box.yaml ]] || cp $esp/box.yaml $state/answers.yaml
  [[ ! -e $esp/disk-image ]] || touch $state/disk-image
}

# They may contain a password, and the ESP is not encrypted.
remove_answers() { [[ ! -e $esp/box.yaml ]] || shred --iterations=1 --remove $esp/box.yaml; }

# Prints the first line that is typed on the screen or on the serial line.
ask() {
  local terminal readers=() line
  mkfifo $runtime/typed
  for terminal in tty1 ttyS0; do
    (exec <>"/dev/$terminal" >&0 && printf '\n%s ' "$1" && read -r line && echo "$line" >$runtime/typed) 2>/dev/null &
    readers+=($!)
  done
  cat $runtime/typed
  kill "${readers[@]}" 2>/dev/null || true
  rm $runtime/typed
}

# systemd-cryptenroll keeps a token that has the same policy, although a cleared or another TPM cannot unseal it. So the token is wiped in a
# call of its own, but only once the TPM has answered: one that failed during this boot may unseal it at the next.
seal_again() { enroll_tpm tpm2 && systemd-cryptenroll --wipe-slot=tpm2 "$partition" && enroll_tpm tpm2; } >&2

# add_boots NUMBER: to those that the running image has left, if it is blessed. One on trial must use them up.
add_boots() {
  local version entry left
  version=$(release_field IMAGE_VERSION)
  grep -qsx "$version" $esp/blessed || return 0
  for entry in "$esp/EFI/Linux/easel_$version"+*-*.efi; do
    left=${entry##*+} left=${left%-*}
    mv "$entry" "${entry%+*}+$((left + $1))-${entry##*-}"
  done
}

# The ESP is not signed, so its text could be anything.
box_name() { head -c 63 $esp/hostname 2>/dev/null | tr -dc 'a-z0-9-'; }

unlock() {
  if has_tpm && systemd-cryptsetup attach easel-data "$partition" - tpm2-device=auto,headless,discard; then return; fi
  modprobe --quiet --all atkbd usbhid hid_generic hyperv_keyboard || true
  local name prompt is_refunded=true
  name=$(with_esp box_name) || true
  prompt="The TPM did not unlock the data${name:+ of $name}: has the firmware or Secure Boot changed?"$'\nRecovery key:'
  # A power cycle at the prompt is no failed boot.
  with_esp add_boots 1 || is_refunded=false
  until ask "$prompt" | tr -dc 'a-zA-Z' | tr '[:upper:]' '[:lower:]' | sed -E 's/.{8}/&-/g; s/-$//' >$key &&
    cryptsetup open --allow-discards --key-file $key "$partition" easel-data; do
    prompt="That is not the key. Recovery key:"
  done
  ! $is_refunded || with_esp add_boots -1 || true
  # The console shows it. If the key is sealed, the next boot needs nobody.
  if has_tpm && seal_again; then echo sealed; else echo unsealed; fi >$runtime/recovered
}

# A disk image is written to a larger disk, and a virtual disk can be enlarged.
grow() {
  local unused=$(($(blockdev --getsz "$disk") - $(<"/sys/class/block/${partition##*/}/start") - $(blockdev --getsz "$partition")))
  ((unused > 64 << 11)) || return 0
  # partx resizes a partition that is open. Any other it removes and adds again.
  echo ,+ | sfdisk --quiet --no-reread --no-tell-kernel -N "$number" "$disk" && partx --update --nr "$number" "$disk" <"$partition"
}

open_partition() {
  disk=$(system_disk)
  read -r partition number _ label < <(partitions "$disk" | grep -E ' easel-(data|new)$') || die "$disk has no data partition"
  # The kernel would ask the initrd for these, which does not have them.
  modprobe --quiet --all dm_crypt xts aesni_intel ext4 || true
  grow || true
  if [[ $label == easel-new ]]; then
    create
  else
    local device=$partition
    if cryptsetup isLuks "$partition"; then unlock; device=$unlocked; fi
    repair "$device"
    mount -t ext4 "$device" /var
    resize2fs "$device" &>/dev/null || true
  fi
  rm -f $key
  if [[ -e $state/answers.yaml ]]; then with_esp remove_answers; fi
}

if [[ -d $runtime/medium ]]; then mount -t tmpfs -o mode=755 tmpfs /var; else open_partition; fi
if has_tpm; then SYSTEMD_FORCE_MEASURE=1 SYSTEMD_LOG_LEVEL=warning /usr/lib/systemd/systemd-pcrextend --pcr=15 easel-data-opened; fi

umask 022
mkdir -p /var/{etc/upper,etc/work,opt,root,log/journal,tmp}
chmod 700 /var/root
chmod 1777 /var/tmp
mount -t overlay -o lowerdir=/etc,upperdir=/var/etc/upper,workdir=/var/etc/work overlay /etc
mount --bind /var/opt /opt
mount --bind /var/root /root
/usr/lib/easel/populate
