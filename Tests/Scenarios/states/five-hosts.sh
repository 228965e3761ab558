#!/bin/bash
# Five hosts that no site knows.
# deadline: 15
# real: hosts in containers with Debian's systemd, sshd and containerd, and a shared kernel; conda-forge's Kubernetes; Debian's etcd
# stand-ins: the projects' downloads, packages and images, which are built from those programs; CoreDNS 1.8 for newer ones
export EASEL_LAB_HOSTS="lab1 lab2 lab3 lab4 lab5"
. "$STEPS/diagnosis.sh"
. "$STEPS/disasters.sh"
. "$STEPS/hand-work.sh"
. "$STEPS/hand-made.sh"

build() { mkdir -p "$WORK"; }
resume() { :; }
