#!/bin/bash
# Replaces the image of a box. The agent runs these in order; each can be repeated after a power cut.
#   stage VERSION BOOT ROOT VERITY   verifies the image and writes the other slot; the box still boots the running image
#   activate VERSION TOKEN           lets the next boots try it, once for each token
#   result VERSION                   succeeds if it runs and is blessed; otherwise prints why not
# Checks: is-staged VERSION BOOT_SHA256, is-activated VERSION TOKEN, has-rebooted, is-settled.
# For easel-health: start (at each boot), is-on-trial, bless, reject.
# For the console: publish, save-name.
#
# Files in $state: staged (version and digest), staged.efi, activation (version, token, boot ID), trial (the version on trial),
# and failed/VERSION (why it fell back).
set -euo pipefail
# shellcheck source=common.sh
. /usr/lib/easel/common.sh
shopt -s nullglob
running=$(release_field IMAGE_VERSION)

# Writes what the agent and the console report.
publish() (
  exec 9>$runtime/status.lock
  flock 9
  failed=("$state"/failed/*[0-9])
  {
    echo "image=$(release_field IMAGE_ID)@$running"
    echo "kubernetes=$(release_field EASEL_KUBERNETES)"
    echo "blessed=$(is-on-trial && echo no || echo yes)"
    echo "staged=$(cut -d ' ' -f 1 $state/staged 2>/dev/null)"
    echo "failed=${failed[*]##*/}"
    echo "secureBoot=$(has_secure_boot && echo yes || echo no)"
    echo "encrypted=$([[ -e /dev/mapper/easel-data ]] && echo yes || echo no)"
    echo "hiddenFiles=$(paste -s $runtime/hidden-files 2>/dev/null)"
    echo "missingDisks=$(paste -s $runtime/missing-disks 2>/dev/null)"
  } >$runtime/status.new
  mv $runtime/status.new $runtime/status
)

remove_other_entries() {
  local entry
  for entry in "$esp"/EFI/Linux/*; do [[ $entry == */easel_"$running"+* ]] || rm "$entry"; done
}

# name_entry VERSION COUNTER
name_entry() {
  local entry
  for entry in "$esp/EFI/Linux/easel_$1"+*.efi; do
    [[ $entry == *"+$2.efi" ]] || mv "$entry" "$esp/EFI/Linux/easel_$1+$2.efi"
  done
}

stage() {
  local version=$1 boot=$2 root=$3 verity=$4 source=$runtime/update disk hash path number type label
  ! is-on-trial || die "version $running is still on trial"
  ((version > running)) || die "version $version is not newer than the running version $running"
  sbverify --cert /usr/share/easel/secure-boot.crt "$boot" >/dev/null 2>&1 ||
    die "the image is not signed with this box's key, or is damaged: build it with the keys of the installed image"
  grep -aqE "^IMAGE_VERSION=\"?$version\"?\$" "$boot" || die "the image does not have the version $version"
  disk=$(system_disk) hash=$(root_hash "$boot")
  while read -r path number type label; do
    [[ $label != "easel_$running" ]] || continue
    if [[ $type == "$root_type" ]]; then fits "$root" "$path"; elif [[ $type == "$verity_type" ]]; then fits "$verity" "$path"; fi
  done < <(partitions "$disk")

  # From here on the other slot cannot be booted.
  rm -f $state/staged
  sync $state
  publish
  with_esp remove_other_entries
  while read -r path number type label; do
    if [[ $type == @("$root_type"|"$verity_type") && $label != "easel_$running" ]]; then relabel "$disk" "$number" _empty; fi
  done < <(partitions "$disk")
  rm -rf $source
  mkdir -p $source
  # sysupdate takes version and partition UUID from the name, and follows no link.
  touch "$source/$version.$(as_uuid "${hash:0:32}").root" "$source/$version.$(as_uuid "${hash:32}").verity"
  save $state/staged.efi <"$boot" &
  # shellcheck disable=SC2016
  unshare --mount sh -ec 'mount --bind "$1" "$3"/*.root; mount --bind "$2" "$3"/*.verity; exec /usr/lib/systemd/systemd-sysupdate update "$4"' \
    sh "$root" "$verity" $source "$version"
  wait $!
  matches_root_hash "$disk" "$version" "$hash" || die "the root does not match its signed hash: the image's files are damaged, or of different builds"
  echo "$version $(sha256sum <"$boot" | cut -d ' ' -f 1)" | save $state/staged
  publish
}

# matches_root_hash DISK VERSION HASH: reads the superblock of the written slot through dm-verity. The agent has verified the digests of
# the files, and a boot verifies every block before it is blessed.
matches_root_hash() {
  local slot=easel-staged root verity status=0
  read -r root verity < <(partitions "$1" | awk -v label="easel_$2" -v root=$root_type '$4 == label { path[$3 == root] = $1 } END { print path[1], path[0] }')
  [[ ! -e /dev/mapper/$slot ]] || veritysetup close $slot
  veritysetup open "$root" $slot "$verity" "$3" || return 1
  dd if=/dev/mapper/$slot of=/dev/null bs=4096 count=1 iflag=direct status=none || status=1
  veritysetup close --deferred $slot
  return $status
}

fits() {
  local size space
  size=$(stat -L -c %s "$1") space=$(blockdev --getsize64 "$2")
  ((size <= space)) || die "the image needs $((size >> 20)) MiB, and its slot has $((space >> 20)) MiB"
}

add_entry() {
  remove_other_entries
  cp $state/staged.efi $esp/EFI/Linux/new
  sync -f $esp
  mv $esp/EFI/Linux/new "$esp/EFI/Linux/easel_$1+$tries-0.efi"
}

activate() {
  grep -qs "^$1 " $state/staged || die "version $1 is not staged"
  rm -f "$state/failed/$1"
  # In this order a power cut never starts an image without a trial.
  echo "$1" | save $state/trial
  with_esp add_entry "$1"
  echo "$1 $2 $(boot_id)" | save $state/activation
  publish
}

is-staged() { [[ $running == "$1" ]] || grep -qsxF "$1 $2" $state/staged; }
is-activated() { [[ $running == "$1" ]] || grep -qs "^$1 $2 " $state/activation; }
has-rebooted() { ! grep -qs " $(boot_id)\$" $state/activation; }
is-on-trial() { grep -qsx "$running" $state/trial; }
is-settled() { [[ -e $runtime/status && ! -e $state/trial ]]; }

result() {
  [[ $running != "$1" ]] || return 0
  cat "$state/failed/$1" >&2 2>/dev/null || echo "version $running is running" >&2
  return 1
}

# An image whose boots are used up has failed, be it on trial or damaged since it was blessed.
note_fallback() {
  local entry version
  for entry in "$esp"/EFI/Linux/easel_*+*.efi; do
    version=${entry##*/easel_} version=${version%%+*}
    ((version > running)) || continue
    mkdir -p $state/failed
    [[ -e $state/failed/$version ]] || boot_log "$version" | save "$state/failed/$version"
    rm "$entry"
  done
}

boot_log() {
  local boot
  boot=$(sed -n "s/^$1 //p" $state/last-trial-boot 2>/dev/null) || true
  [[ -z $boot ]] || journalctl --quiet --boot "$boot" --priority warning --lines 15 --output cat | cut -c 1-200 || true
  echo "version $1 did not finish booting${boot:+, see above}; the firmware or kernel may have said why on the box's screen"
}

start() {
  if is-on-trial; then
    echo "$running $(boot_id)" | save $state/last-trial-boot
  else
    with_esp note_fallback
    rm -f $state/trial
  fi
  publish
}

# note_on_esp NAME TEXT: for open-data, which needs it before the data is unlocked.
note_on_esp() { grep -qsxF "$2" "$esp/$1" || echo "$2" >"$esp/$1"; }
save-name() { with_esp note_on_esp hostname "$(</etc/hostname)"; }

# The entry keeps a counter, so that an image that is damaged later falls back too.
bless() {
  with_esp name_entry "$running" $tries-0
  if is-on-trial; then
    rm -f $state/{trial,staged,staged.efi,last-trial-boot}
    sync $state
  fi
  publish
  with_esp note_on_esp blessed "$running"
  save-name
}

# The reason arrives on the standard input.
reject() {
  mkdir -p $state/failed
  save "$state/failed/$running"
  with_esp name_entry "$running" 0-$tries
}

case ${1:-} in
  stage | activate | result | is-staged | is-activated | has-rebooted | is-settled | is-on-trial | start | bless | reject | publish | save-name) "$@" ;;
  *) die "usage: see the start of $0" ;;
esac
