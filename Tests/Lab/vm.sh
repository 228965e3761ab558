# vm.sh: boxes as virtual machines on the lab's bridge, with UEFI Secure Boot and a TPM, under software emulation; sourced.
# A box's serial line is a window of 80x24 in a tmux server of the test's own. Its files are in $WORK/NAME.
# shellcheck shell=bash

# Time passes this many times slower in the boxes. Otherwise an emulated API server does not start before its probe kills it.
VM_DILATION=${VM_DILATION:-5}
VM_FAKETIME=/usr/lib/x86_64-linux-gnu/faketime/libfaketimeMT.so.1
VM_COMMANDS=(swtpm:swtpm swtpm_setup:swtpm-tools tmux:tmux
  socat:socat mcopy:mtools openssl:openssl /usr/sbin/sshd:openssh-server sfdisk:fdisk arping:arping xorriso:xorriso "$VM_FAKETIME:libfaketime")

vm_prepare() {
  install_missing "${VM_COMMANDS[@]}"
  build_part qemu "$(part_key "$LAB_DIR/build-qemu.sh")" build-qemu.sh
}

vm_tmux() { tmux -u -S "$WORK/tmux" -f /dev/null "$@"; }

# The time that all boxes of this test share. It starts a day ahead, as a boot advances the clock to the time of the image's build.
vm_now() {
  [[ -e $WORK/epoch ]] || echo "$EPOCHSECONDS" >"$WORK/epoch"
  date -u +%FT%T -d "@$(($(<"$WORK/epoch") + 86400 + (EPOCHSECONDS - $(<"$WORK/epoch")) / VM_DILATION))"
}
vm_address() { echo "10.79.0.3${1#box}"; }

# vm_create NAME: an empty disk, and firmware in setup mode. `NAME` is box1 to box9.
vm_create() {
  mkdir -p "$WORK/$1/tpm"
  # With all four banks the firmware hashes the kernel image four times.
  swtpm_setup --tpm2 --tpmstate "$WORK/$1/tpm" --pcr-banks sha256 >/dev/null
  truncate -s 24G "$WORK/$1/disk.raw"
  cp "$LAB_QEMU/usr/share/OVMF/OVMF_VARS_4M.fd" "$WORK/$1/vars.fd"
  touch "$WORK/$1/devices"
}

# vm_attach NAME OPTION...: more options of QEMU, for each start.
vm_attach() { printf '%s\n' "${@:2}" >>"$WORK/$1/devices"; }

# vm_add_interface NAME SLOT: the box calls it enp0sSLOT, and QEMU's monitor slotSLOT.
vm_add_interface() {
  vm_attach "$1" -netdev "tap,id=slot$2,ifname=$1-$2,script=no,downscript=no" \
    -device "virtio-net-pci,netdev=slot$2,romfile=,addr=$(printf %x "$2"),mac=02:00:0a:4f:$2:0${1#box}"
}

vm_add_tap() {
  in_lab ip link show "$1" >/dev/null 2>&1 && return
  in_lab ip tuntap add "$1" mode tap
  in_lab ip link set "$1" master br0 up
}

# vm_start NAME [MEDIUM...]: the firmware prefers the media, as many do. Without $WORK/NAME/tpm the box has no TPM, and with
# $WORK/NAME/plain no Secure Boot. VM_CLOCK sets its hardware clock.
vm_start() {
  local name=$1 home=$WORK/$1 tap medium index=0 firmware=OVMF_CODE_4M.secboot.fd options=()
  local libraries=$LAB_QEMU/usr/lib/x86_64-linux-gnu
  shift
  mapfile -t options <"$home/devices"
  for tap in "$name" $(grep -oP 'ifname=\K[^,]+' "$home/devices"); do vm_add_tap "$tap"; done
  [[ ! -e $home/plain ]] || firmware=OVMF_CODE_4M.fd
  if [[ -d $home/tpm ]]; then
    swtpm socket --tpm2 --tpmstate "dir=$home/tpm" --ctrl "type=unixio,path=$home/tpm.socket" --terminate --daemon 7>&-
    options+=(-chardev "socket,id=tpm,path=$home/tpm.socket" -tpmdev "emulator,id=tpm,chardev=tpm" -device "tpm-crb,tpmdev=tpm")
  fi
  for medium in "$@"; do
    index=$((index + 1))
    options+=(-drive "if=none,id=medium$index,format=raw,readonly=on,file=$medium")
    if [[ $medium == *.iso ]]; then
      options+=(-device "ide-cd,drive=medium$index,bootindex=$index")
    else
      options+=(-device "usb-storage,drive=medium$index,removable=on,bootindex=$index")
    fi
  done
  # The emulation is faster without AVX, and with the SHA instructions.
  vm_tmux new-session -d -s "$name" -x 80 -y 24 ip netns exec "$LAB_NETNS" \
    env "FAKETIME=+0 x$(awk "BEGIN { print 1 / $VM_DILATION }")" "$libraries/ld-linux-x86-64.so.2" --library-path "$libraries" \
    --preload "$VM_FAKETIME" "$LAB_QEMU/usr/bin/qemu-system-x86_64" -rtc "base=${VM_CLOCK:-$(vm_now)}" \
    -L "$LAB_QEMU/usr/share/qemu" -L "$LAB_QEMU/usr/share/seabios" -name "$name" -pidfile "$home/qemu.pid" \
    -accel tcg,thread=multi,tb-size=1024 -cpu Westmere,+sha-ni -M q35,smm=on -m 4096 -smp 2 -nodefaults -display none -device VGA,xres=640,yres=480 \
    -uuid "00000000-0000-4000-8000-00000000000${name#box}" -global driver=cfi.pflash01,property=secure,value=on \
    -global ICH9-LPC.disable_s3=1 -drive "if=pflash,format=raw,readonly=on,file=$LAB_QEMU/usr/share/OVMF/$firmware" \
    -drive "if=pflash,format=raw,file=$home/vars.fd" -device virtio-rng-pci -device qemu-xhci \
    -drive "if=none,id=disk,format=raw,cache=unsafe,discard=unmap,file=$home/disk.raw" -device virtio-blk-pci,drive=disk,bootindex=9 \
    -netdev "tap,id=net,ifname=$name,script=no,downscript=no" -device "virtio-net-pci,netdev=net,romfile=,mac=02:00:0a:4f:01:0${name#box}" \
    -chardev "stdio,id=serial,signal=off,logfile=$home/serial.log,logappend=on" -serial chardev:serial \
    -monitor "unix:$home/monitor,server,nowait" "${options[@]}" 7>&-
  vm_tmux set-option -g status off
  vm_tmux resize-window -t "$name" -x 80 -y 24
  eventually 20 "$name starting" test -s "$home/qemu.pid"
  record_process "$(<"$home/qemu.pid")" "$home/process"
}

# vm_batch_timers NAME: libfaketime stretches no timeout of ppoll below a second, so QEMU wakes early dozens of times for each timer
# of a box. That takes up to a quarter of a core. A timer slack of 4 ms saves two thirds of it, and lasts until the box is off.
vm_batch_timers() {
  local slack
  slack=/proc/$(<"$WORK/$1/qemu.pid")/timerslack_ns
  eventually 20 "QEMU setting its own timer slack" grep -qx 1 "$slack" && echo 4000000 >"$slack"
}

# Its TPM ends with it.
vm_power_cut() {
  end_recorded "$WORK/$1/process" KILL || fail "$1 is not running" || return 1
  rm -f "$WORK/$1/qemu.pid"
  eventually 20 "$1 ending" vm_is_off "$1"
}
vm_is_off() { ! vm_tmux has-session -t "$1" 2>/dev/null && [[ ! -S $WORK/$1/tpm.socket ]]; }

vm_monitor() { echo "${*:2}" | socat - "unix-connect:$WORK/$1/monitor" >/dev/null; }

# vm_plug NAME FILE [writable]: inserts a stick into the running box.
vm_plug() {
  vm_monitor "$1" "drive_add 0 if=none,id=stick,format=raw,readonly=$([[ -n ${3:-} ]] && echo off || echo on),file=$2"
  vm_monitor "$1" "device_add usb-storage,id=stick,drive=stick,removable=on"
}
# The firmware would start the installer before each boot.
vm_remove_media() { vm_monitor "$1" "eject -f medium1"; }
vm_unplug() { vm_monitor "$1" "device_del stick"; }

screen_of() { vm_tmux capture-pane -p -t "$1"; }
# screen_has NAME PATTERN
screen_has() { screen_of "$1" | tr -s ' \n' ' ' | grep -E -- "$2" >/dev/null; }

# see NAME PATTERN [SECONDS]: waits for a text on the box's serial line.
see() { eventually "${3:-60}" "'$2' on $1" screen_has "$1" "$2" || { screen_of "$1" >&2; return 1; }; }

# press NAME KEY...: keys as tmux names them.
press() { vm_tmux send-keys -t "$1" "${@:2}"; }
type_in() { vm_tmux send-keys -t "$1" -l -- "$2"; }

# How often the box's kernel has started.
boots_of() { grep -ac 'easel: starting' "$WORK/$1/serial.log"; }
