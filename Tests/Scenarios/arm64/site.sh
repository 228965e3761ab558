#!/bin/bash
# A site that runs the archive for arm64 creates a cluster on x86-64 hosts, with their agent and the cluster's agent for that architecture.
# state: hosts
# deadline: 30
# files: packaging
# needs: PROGRAMS/arm64/1.34.3/kubeadm
# real: the caller's kubeadm for arm64, which names the images
# stand-ins: QEMU's emulation of arm64 programs, on this machine's kernel
. "$STEPS/arm64.sh"

require_cross_build
emulate_arm64_programs
publish_for_arm64 "$PROGRAMS/arm64/${SECOND#v}" "${SECOND#v}"
mkdir "$WORK/archive" "$WORK/libraries"
tar -C "$WORK/archive" --strip-components 1 -xzf "$BUILT"/easel-*-aarch64.tar.gz
tar -C "$WORK/libraries" -xf "$BUILT/aarch64/cluster-agent.tar"
export QEMU_LD_PREFIX=$WORK/libraries EASEL=$WORK/archive/bin/easel
readelf -h "$EASEL-program" | contains AArch64

easel site init --name lab
easel host add lab1 --ssh-config "$LAB_SSH_CONFIG" --yes --wait
easel create cluster "$CLUSTER" --version "$SECOND" --yes --wait
easel check cluster "$CLUSTER"
save_kubeconfig
kubectl -n easel-system rollout status deployment/easel-agent --timeout 2m
healthy
