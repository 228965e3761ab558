#!/bin/bash
# build-kubernetes.sh OUT VERSION...: Kubernetes' programs from conda-forge's packages, in OUT/VERSION/.
# What the folder EASEL_LAB_PROGRAMS has is taken from there instead.
set -euo pipefail
out=$1
shift
export MAMBA_ROOT_PREFIX=$out/.work
[[ -z ${EASEL_LAB_PROGRAMS:-} ]] || cp -r "$EASEL_LAB_PROGRAMS"/{1.*,runtime} "$out/"
for version in "$@"; do
  [[ ! -d $out/$version ]] || continue
  micromamba create --yes --quiet --no-deps --no-rc --prefix "$out/.work/$version" --channel conda-forge \
    "kubernetes-node=$version" "kubernetes-server=$version" "kubernetes-client=$version" >/dev/null
  mkdir "$out/$version"
  # Copied: they are links into the package cache.
  cp "$out/.work/$version"/bin/{kubeadm,kubelet,kubectl,kube-proxy,kube-apiserver,kube-controller-manager,kube-scheduler} "$out/$version/"
done
rm -rf "$out/.work"
