#!/bin/bash
# Four hosts with only systemd, sshd and sudo-rs. lab3 and lab4 are behind a router that passes 1400 bytes, and the bridges drop pod
# addresses.
# deadline: 20
# real: minimal Debian 13 hosts in containers with a shared kernel; conda-forge's Kubernetes; Debian's etcd and containerd
# stand-ins: the projects' downloads and images, which are built from those programs; CoreDNS 1.8 for newer ones
export EASEL_LAB_MINIMAL=1
. "$STEPS/diagnosis.sh"
. "$STEPS/secrets.sh"

build() { :; }
resume() { :; }

# add HOST OPTION...
add() {
  local key=LAB_HOST_KEY_$1
  easel host add "$@" --ssh-config "$LAB_SSH_CONFIG_UNKNOWN" --host-key "${!key}" --yes --wait
}
