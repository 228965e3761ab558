#!/bin/bash
# tools.sh setup TREE MIRROR: creates the tree of build tools.
# tools.sh run TREE WORK KEYS COMMAND...: runs a command in it, with WORK at /forge and KEYS, read-only, at /keys.
set -euo pipefail
tree=$2

case $1 in
  setup)
    packages=(mkosi systemd systemd-repart systemd-ukify systemd-boot-tools systemd-boot-efi erofs-utils dosfstools mtools e2fsprogs
      sbsigntool xorriso cryptsetup-bin kmod zstd cpio openssl ca-certificates debian-archive-keyring apt-utils python3-pefile
      python3-cryptography python3-virt-firmware)
    rm -rf --one-file-system "$tree.new"
    mmdebstrap --variant=apt --include="${packages[*]}" trixie "$tree.new" "$3"
    versions="$(chroot "$tree.new" mkosi --version), $(chroot "$tree.new" systemd-repart --version | sed -n 1p)"
    [[ $versions == "mkosi 25."*", systemd 257 "* ]] || { echo "the tools are $versions, not mkosi 25 and systemd 257" >&2; exit 1; }
    mkdir "$tree.new"/{forge,keys,host}
    mv -T "$tree.new" "$tree"
    ;;
  run)
    # Whatever the command mounts or starts ends with it.
    exec unshare --mount --pid --fork --kill-child bash "$0" enter "${@:2}"
    ;;
  enter)
    # mkosi changes its root with pivot_root, which fails inside a chroot.
    mount --bind "$tree" "$tree"
    mount --bind "$3" "$tree/forge"
    mount --bind -o ro "$4" "$tree/keys"
    mount --rbind /dev "$tree/dev"
    mount --rbind /sys "$tree/sys"
    mount -t proc proc "$tree/proc"
    mount -t tmpfs tmpfs "$tree/run"
    for file in /etc/resolv.conf /etc/hosts /etc/ssl/certs/ca-certificates.crt; do
      if [[ -e $file ]]; then touch "$tree$file" && mount --bind -o ro "$file" "$tree$file"; fi
    done
    cd "$tree"
    PATH=$PATH:/usr/sbin:/sbin pivot_root . host
    cd /forge
    export PATH=/usr/sbin:/usr/bin HOME=/root TMPDIR=/tmp LC_ALL=C.UTF-8
    hash -r
    umount --lazy /host
    exec "${@:5}"
    ;;
esac
