#!/bin/bash
# build-minimal.sh OUT: OUT/root is a Debian 13 with little more than systemd, sshd and sudo-rs. Its only repository is a folder with
# the packages that a node or a site may need.
set -euo pipefail
out=$1
here=$(cd "$(dirname "$0")" && pwd)
root=$out/root
installed=(systemd systemd-sysv dbus openssh-server sudo sudo-rs)
offered=(iproute2 iptables iputils-ping procps conntrack curl minisign)
"$BASH" "$here/build-base.sh" "$out" trixie "${installed[@]}"

mkdir -p "$root/srv/packages"
mmdebstrap --quiet --variant=minbase --skip=essential/unlink --include="${installed[*]} ${offered[*]}" \
  --aptopt='APT::Keep-Downloaded-Packages "true"' \
  --customize-hook="sync-out /var/cache/apt/archives $root/srv/packages" trixie /dev/null
(
  cd "$root/srv/packages"
  for package in *.deb; do
    dpkg-deb -f "$package"
    printf 'Filename: ./%s\nSize: %s\nSHA256: %s\n\n' "$package" "$(stat -c %s "$package")" "$(sha256sum <"$package" | cut -d' ' -f1)"
  done >Packages
)
rm -f "$root"/etc/apt/sources.list.d/*
echo 'deb [trusted=yes] copy:/srv/packages ./' >"$root/etc/apt/sources.list"
ln -s /usr/bin/sudo-rs "$root/usr/local/bin/sudo"
