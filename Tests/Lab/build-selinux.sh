#!/bin/bash
# build-selinux.sh OUT: OUT/root is a Debian 13 for a virtual machine, with a kernel, SELinux's policy, firewalld and NetworkManager.
set -euo pipefail
packages=(systemd-sysv dbus udev kmod linux-image-cloud-amd64 openssh-server sudo iproute2 iptables iputils-ping procps
  selinux-policy-default policycoreutils firewalld network-manager)
mmdebstrap --quiet --variant=minbase --include="${packages[*]}" trixie "$1/root"
# Without this rule, Debian's policy keeps firewalld from replying to firewall-cmd, and its own unit fails.
echo '(allow firewalld_t domain (dbus (send_msg)))' >"$1/root/root/lab.cil"
chroot "$1/root" semodule --noreload --install /root/lab.cil
