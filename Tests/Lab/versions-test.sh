#!/bin/bash
# versions-test.sh PROGRAMS VERSION...: creates a cluster with containerd 2 and the first version, and upgrades it through the others.
# PROGRAMS has what conda-forge lacks: VERSION/{kubeadm,kubelet,kubectl,kube-*,etcd}, and runtime/{containerd,containerd-shim-runc-v2,ctr}.
set -uo pipefail
export EASEL_LAB_PROGRAMS=$1 EASEL_LAB_VERSIONS=${*:2} EASEL_LAB_MINIMAL=1
# shellcheck source=scenario.sh
. "$(dirname "${BASH_SOURCE[0]}")/scenario.sh"
# shellcheck source=secrets.sh
. "$here/secrets.sh"

works_at() {
  equal "the nodes at $1" "$(nodes_at "$1")" 2 && runs_containerd_2 && secret_is_readable kept && checked &&
    etcd_on lab1 endpoint status -w json | jq -r '"etcd " + .[0].Status.version'
}
created() {
  use_containerd_2 && easel host add lab1 lab3 --ssh-config "$LAB_SSH_CONFIG" --yes --wait &&
    easel create cluster "$CLUSTER" --workers 1 --version "$1" --hardened --yes --wait && easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" &&
    make_secret kept && works_at "$1"
}
upgraded() { easel upgrade cluster "$CLUSTER" --version "$1" --yes --wait && works_at "$1"; }
created_anew() {
  easel delete cluster "$CLUSTER" --yes --wait && easel create cluster "$CLUSTER" --workers 1 --yes --wait &&
    easel kubeconfig "$CLUSTER" >"$WORK/kubeconfig" && make_secret kept && works_at "v${LAB_VERSIONS[-1]}"
}

begin_scenario
phase "create $FIRST" created "$FIRST"
for version in "${LAB_VERSIONS[@]:1}"; do phase "upgrade to v$version" upgraded "v$version"; done
phase "create with the default version" created_anew
end_scenario
