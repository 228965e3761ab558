#!/bin/bash
# A hardened cluster with containerd 2 is upgraded through each of the versions.
# state: versions
# deadline: 20

easel create cluster "$CLUSTER" --workers 1 --version "$FIRST" --hardened --yes --wait
save_kubeconfig
make_secret kept
works_at "$FIRST"
for version in "${LAB_VERSIONS[@]:1}"; do
  easel upgrade cluster "$CLUSTER" --version "v$version" --yes --wait
  works_at "v$version"
done
easel delete cluster "$CLUSTER" --yes --wait
