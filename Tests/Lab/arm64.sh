# arm64.sh: an emulated arm64 host on the lab's bridge, and what the lab's Internet publishes for it; sourced after vm.sh.
# shellcheck shell=bash

# Lets this machine's kernel start arm64 programs through QEMU, as Debian's package does where systemd runs.
emulate_arm64_programs() {
  local formats=/proc/sys/fs/binfmt_misc
  install_missing /usr/lib/binfmt.d/qemu-aarch64.conf:qemu-user-static
  [[ -e $formats/register ]] || mount -t binfmt_misc binfmt_misc "$formats"
  [[ -e $formats/qemu-aarch64 ]] || cat /usr/lib/binfmt.d/qemu-aarch64.conf >"$formats/register"
  # QEMU's default processor signs pointers, which is very slow.
  export QEMU_CPU=cortex-a72
}

# Sets LAB_ARM64_HOST.
build_arm64_host() {
  emulate_arm64_programs
  install_missing cpio:cpio depmod:kmod xz:xz-utils
  build_part arm64_host "$(part_key "$LAB_DIR/build-arm64-host.sh")" build-arm64-host.sh
}

# publish_for_arm64 PROGRAMS VERSION: the lab's Internet also has that version of Kubernetes for arm64.
publish_for_arm64() {
  install_missing aarch64-linux-gnu-gcc:gcc-aarch64-linux-gnu /usr/aarch64-linux-gnu/lib/libc.a:libc6-dev-arm64-cross
  build_part arm64_mirror "$(part_key "$LAB_MIRROR" "$2" "$1"/* "$LAB_DIR/build-arm64-mirror.sh")" build-arm64-mirror.sh "$LAB_MIRROR" "$@"
  mirror_down
  LAB_MIRROR=$LAB_ARM64_MIRROR mirror_up
}

# arm64_create NAME: a disk with Debian, which root reaches with the lab's key. `NAME` is box1 to box9.
arm64_create() {
  local root=$WORK/$1/root
  mkdir -p "$WORK/$1"
  cp -a "$LAB_ARM64_HOST/root" "$root"
  echo "$1" >"$root/etc/hostname"
  install -D -m 644 "$LAB_KEY.pub" "$root/root/.ssh/authorized_keys"
  printf '%s\n' '[Match]' Name=eth0 '[Network]' "Address=$(vm_address "$1")/24" "Gateway=$LAB_GATEWAY" >"$root/etc/systemd/network/lab.network"
  echo "$(vm_address "$1") $(<"$root/etc/ssh/ssh_host_ed25519_key.pub")" >>"$WORK/known_hosts"
  mkfs.ext4 -q -d "$root" "$WORK/$1/disk.raw" 12G
  rm -r "$root"
  printf '%s\n' "Host $1" "HostName $(vm_address "$1")" "User root" "IdentityFile $LAB_KEY" "UserKnownHostsFile $WORK/known_hosts" \
    "Host *" "Include $LAB_SSH_CONFIG" >"$WORK/$1/ssh_config"
  LAB_SSH_CONFIG=$WORK/$1/ssh_config
}

# arm64_start NAME [KERNEL-OPTION...]: with the processor of a Raspberry Pi 5.
arm64_start() {
  local name=$1 home=$WORK/$1 qemu=$LAB_ARM64_HOST/qemu
  local libraries=$qemu/usr/lib/x86_64-linux-gnu
  vm_add_tap "$name"
  serve "$name" "$libraries/ld-linux-x86-64.so.2" --library-path "$libraries" "$qemu/usr/bin/qemu-system-aarch64" -name "$name" \
    -accel tcg,thread=multi,tb-size=1024 -cpu cortex-a76 -M virt,gic-version=3 -m 4096 -smp 2 -nodefaults -display none -serial stdio \
    -kernel "$LAB_ARM64_HOST/vmlinuz" -initrd "$LAB_ARM64_HOST/initrd" -append "console=ttyAMA0 net.ifnames=0 mitigations=off norandmaps ${*:2}" \
    -drive "if=none,id=disk,format=raw,cache=unsafe,file=$home/disk.raw" -device virtio-blk-pci,drive=disk -device virtio-rng-pci \
    -netdev "tap,id=net,ifname=$name,script=no,downscript=no" -device "virtio-net-pci,netdev=net,romfile=,mac=02:00:0a:4f:01:0${name#box}"
  eventually 600 "$name booting" on "$name" systemctl is-active -q multi-user.target
}
