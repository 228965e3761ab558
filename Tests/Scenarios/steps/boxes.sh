# boxes.sh: boxes in virtual machines on the lab's bridge, without its hosts, and the images that they boot; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
export EASEL_LAB_HOSTS=
# shellcheck source=basics.sh
. "$STEPS/basics.sh"
# shellcheck source=../../Lab/vm.sh
. "$LAB_DIR/vm.sh"
CLUSTER=shop
PASSWORD="lab password"
FORGE_CACHE=$LAB_CACHE/forge
SSH_OPTIONS=(-F /dev/null -i "$LAB_STATE/id_ed25519" -o BatchMode=yes -o ConnectTimeout=60 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
  -o LogLevel=ERROR -o ServerAliveInterval=20)
# Seconds for a boot, and for an operation: the emulation is 20 to 50 times slower than a box.
BOOT_LIMIT=600
STEP_LIMIT=3000

running_boxes() { local home; for home in "$WORK"/box?; do [[ ! -e $home/qemu.pid ]] || echo "${home##*/}"; done; }
suspend_lab() {
  local box
  for box in $(running_boxes); do flush "$box" && touch "$WORK/$box/was-on" && vm_power_cut "$box" || return 1; done
}
flush() { on "$1" sync; }
boxes_resumed() {
  local mark box
  vm_prepare
  for mark in "$WORK"/box?/was-on; do
    [[ ! -e $mark ]] || { rm "$mark" && vm_start "$(basename "${mark%/*}")"; } || return 1
  done
  for box in $(running_boxes); do see "$box" 'Enter +log in' $((3 * BOOT_LIMIT)) || return 1; done
}

show_logs() {
  local box
  for box in $(running_boxes); do
    screen_of "$box"
    on "$box" 'journalctl --boot --priority warning --lines 30 --no-pager' 2>/dev/null
  done
}

# on BOX COMMAND...: the images of the tests grant a shell.
on() { in_lab ssh "${SSH_OPTIONS[@]}" "root@$(vm_address "$1")" "${@:2}"; }

# define VERSION KUBERNETES [LINE...]: writes the definition as `init` and an editor would. A line replaces the one of the same key.
define() {
  local file=$WORK/shop-os/appliance.yaml line
  [[ -e $WORK/pristine.yaml ]] || { "$EASEL" appliance init "$WORK/shop-os" && cp "$file" "$WORK/pristine.yaml"; } || return 1
  [[ -e $WORK/$2/content.json ]] || in_lab "$EASEL" content pull "$2" --to "$WORK/$2" --sources "$LAB_STATE/sources.yaml" >/dev/null 2>&1 || return 1
  cp "$WORK/pristine.yaml" "$file"
  # Address randomization and the mitigations make the emulator translate the same code again and again.
  for line in "version: $1" "kubernetes: $2" "content: [../$2]" "sshKeys: [$(cut -d ' ' -f 1,2 "$LAB_STATE/id_ed25519.pub")]" "shell: true" \
    "packages: [open-iscsi]" "firmware: false" "kernelOptions: [mitigations=off, norandmaps, nomodeset]" "${@:3}"; do
    sed -i "/^${line%%:*}:/d" "$file"
    echo "$line" >>"$file"
  done
}

# forge VERSION [OPTION...]: builds the definition into $WORK/out-VERSION. It needs Debian's packages, so it runs outside the lab.
forge() { "$EASEL" appliance build "$WORK/shop-os" --to "$WORK/out-$1" --cache "$FORGE_CACHE" "${@:2}" 2>&1 | tail -n 5; }

# copy_image_files BOX VERSION FILE...: into its /var/tmp.
copy_image_files() {
  local file
  for file in "${@:3}"; do on "$1" "cat >/var/tmp/$file && sync" <"$(find "$WORK/out-$2/os" -name "$file")" || return 1; done
}

# stick_of FILE PATH...: a stick with a FAT file system, as people have them.
stick_of() {
  rm -f "$1"
  truncate -s $(($(du -smc "${@:2}" | tail -n 1 | cut -f 1) + 64))M "$1"
  mformat -i "$1" -F -v EASEL :: && mcopy -s -i "$1" "${@:2}" ::
}

# answer BOX TEXT...: each followed by Enter.
answer() {
  local text
  for text in "${@:2}"; do
    [[ -z $text ]] || type_in "$1" "$text"
    press "$1" Enter
  done
}

status_of() { on "$1" "sed -n 's/^$2=//p' /run/easel-box/status"; }
image_of() { status_of "$1" image; }
is_blessed() { on "$1" "grep -qx image=$2 /run/easel-box/status && grep -qx blessed=yes /run/easel-box/status"; }
