#!/bin/bash
# build-tools.sh OUT: etcd and its tools from Debian unstable, as an upgrade to Kubernetes 1.34 needs 3.5.24, its containerd 2, and helm, restic and CoreDNS from conda-forge, in OUT/.
set -euo pipefail
out=$1 work=$1/.work
mkdir -p "$work"/{lists/partial,cache/archives/partial}
# A private list: the machine's own sources stay as they are. A mirror can be older than the week for which that suite is signed.
mirror=$(awk '/^URIs/ { print $2; exit } /^deb / { for (i = 2; i <= NF; i++) if ($i ~ "^https?:") { print $i; exit } }' \
  /etc/apt/sources.list.d/debian.sources /etc/apt/sources.list 2>/dev/null || true)
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror:-http://deb.debian.org/debian} sid main" >"$work/sources.list"
options=(-oDir::Etc::SourceList="$work/sources.list" -oDir::Etc::SourceParts=/dev/null -oDir::State::Lists="$work/lists"
  -oDir::Cache="$work/cache" -oAPT::Sandbox::User=root -oAcquire::Check-Valid-Until=false)
apt-get "${options[@]}" update -q >/dev/null
(cd "$work" && apt-get "${options[@]}" download -q etcd-server etcd-client containerd >/dev/null)
for package in "$work"/*.deb; do dpkg-deb -x "$package" "$work/debian"; done
cp "$work"/debian/usr/bin/{etcd,etcdctl,etcdutl,containerd,containerd-shim-runc-v2,ctr} "$out/"

MAMBA_ROOT_PREFIX=$work micromamba create --yes --quiet --no-deps --no-rc --prefix "$work/helm" --channel conda-forge kubernetes-helm=4.2.0 \
  coredns=1.8.4 restic=0.18.1 >/dev/null
cp "$work"/helm/bin/{helm,coredns,restic} "$out/"
rm -rf "$work"
