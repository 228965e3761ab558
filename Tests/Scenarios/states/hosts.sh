#!/bin/bash
# Four hosts that no site knows.
# deadline: 15
# real: hosts in containers with Debian's systemd, sshd and containerd, and a shared kernel; conda-forge's Kubernetes; Debian's etcd
# stand-ins: the projects' downloads and images, which are built from those programs; CoreDNS 1.8 for newer ones
. "$STEPS/diagnosis.sh"
. "$STEPS/disasters.sh"
. "$STEPS/hand-work.sh"

build() { mkdir -p "$WORK"; }
resume() { :; }
