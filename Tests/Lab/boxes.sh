# boxes.sh: what the tests and the benchmark of appliance mode share; sourced.
# shellcheck shell=bash disable=SC2034 # the scenarios use the variables
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
for part in requirements build vm; do
  # shellcheck source=/dev/null
  . "$here/$part.sh"
done
CLUSTER=shop PASSWORD="lab password" FORGE_CACHE=$LAB_CACHE/forge WORK=$LAB_STATE-boxes
SSH_OPTIONS=(-F /dev/null -i "$WORK/key" -o BatchMode=yes -o ConnectTimeout=60 -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null
  -o LogLevel=ERROR -o ServerAliveInterval=20)
# Seconds for a boot, and for an operation: the emulation is 20 to 50 times slower than a box.
BOOT_LIMIT=600 STEP_LIMIT=${LAB_STEP_LIMIT:-3000}

# The bridge and the mirror, without the lab's hosts. Kubernetes' files are pulled into $WORK/VERSION.
begin_boxes() {
  [[ $EUID == 0 ]] || die "not permitted here: the lab needs root (user id 0), this is user id $EUID"
  [[ -x $EASEL ]] || die "there is no $EASEL; run 'make build' first"
  install_missing "${LAB_COMMANDS[@]}" "${VM_COMMANDS[@]}"
  build_all
  build_part qemu "$(part_key "$LAB_DIR/build-qemu.sh")" build-qemu.sh
  [[ -n ${LAB_CONTINUE:-} ]] || rm -rf "$WORK"
  mkdir -p "$WORK" "$LAB_STATE"
  export XDG_CONFIG_HOME=$WORK/config
  [[ -e /run/netns/$LAB_NETNS ]] || brought_up=yes
  trap finish_boxes EXIT
  guard_route
  mirror_up
  [[ -e $WORK/key ]] || ssh-keygen -q -t ed25519 -N '' -f "$WORK/key"
}

# The files of a run that has set `resumes` stay, with a mark on each box that was on.
finish_boxes() {
  local home
  [[ -z ${LAB_KEEP:-} ]] || return 0
  for home in "$WORK"/box?; do
    [[ -e $home/qemu.pid ]] || continue
    [[ -z ${resumes:-} ]] || { touch "$home/was-on" && on "${home##*/}" sync 2>/dev/null; }
    vm_power_cut "${home##*/}"
  done
  kill_easel engine >/dev/null 2>&1
  kill_easel ssh >/dev/null 2>&1
  end_gateway
  if [[ -n ${resumes:-} ]]; then say "continue with LAB_CONTINUE=1, or remove $WORK"; else rm -rf "$WORK"; fi
  [[ -z $brought_up ]] || "$here/lab.sh" down
}

show_logs() {
  local home
  for home in "$WORK"/box?; do
    [[ -e $home/qemu.pid ]] || continue
    screen_of "${home##*/}"
    on "${home##*/}" 'journalctl --boot --priority warning --lines 30 --no-pager' 2>/dev/null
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
  for line in "version: $1" "kubernetes: $2" "content: [../$2]" "sshKeys: [$(cut -d ' ' -f 1,2 "$WORK/key.pub")]" "shell: true" \
    "packages: [open-iscsi]" "firmware: false" "kernelOptions: [mitigations=off, norandmaps, nomodeset]" "${@:3}"; do
    sed -i "/^${line%%:*}:/d" "$file"
    echo "$line" >>"$file"
  done
}

# forge VERSION [OPTION...]: builds the definition into $WORK/out-VERSION. It needs Debian's packages, so it runs outside the lab.
forge() { "$EASEL" appliance build "$WORK/shop-os" --to "$WORK/out-$1" --cache "$FORGE_CACHE" "${@:2}" 2>&1 | tail -n 5 && ((PIPESTATUS[0] == 0)); }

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
