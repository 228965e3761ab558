#!/bin/bash
# Minimal hosts, in a lab that publishes the versions which the caller brings.
# deadline: 20
# needs: PROGRAMS/runtime/containerd VERSIONS
# real: minimal Debian 13 hosts in containers with a shared kernel; the caller's Kubernetes, etcd and containerd
# stand-ins: the projects' downloads and images, which are built from those programs; CoreDNS 1.8 for newer ones
export EASEL_LAB_PROGRAMS=$PROGRAMS EASEL_LAB_VERSIONS=$VERSIONS EASEL_LAB_MINIMAL=1
. "$STEPS/diagnosis.sh"
. "$STEPS/secrets.sh"

build() {
  use_containerd_2
  easel host add lab1 lab3 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
}
resume() { :; }

works_at() {
  equal "the nodes at $1" "$(nodes_at "$1")" 2 && runs_containerd_2 && secret_is_readable kept && easel check cluster "$CLUSTER" &&
    etcd_on lab1 endpoint status -w json | jq -r '"etcd " + .[0].Status.version'
}
