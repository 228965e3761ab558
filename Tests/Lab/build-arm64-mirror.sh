#!/bin/bash
# build-arm64-mirror.sh OUT MIRROR PROGRAMS VERSION: a copy of what build-mirror.sh has made, in which each file and each image of that version
# of Kubernetes has a twin for arm64. What a worker runs is real: the caller's programs, and Debian's. The rest is a script that fails.
set -euo pipefail
out=$1 mirror=$2 programs=$3 version=$4
here=$(cd "$(dirname "$0")" && pwd)
work=$out/.work debian=$out/.work/debian

cp -al "$mirror/." "$out/"
# These are rewritten in place, so they must not be links to the originals.
(cd "$mirror" && find . -type f -size -16k -exec cp --parents --remove-destination -t "$out" {} +)
mkdir -p "$work"
mmdebstrap --quiet --variant=extract --architectures=arm64 \
  --include=containerd,runc,containernetworking-plugins,restic,busybox-static,iptables,conntrack,nftables bookworm "$debian"

# program NAME
program() {
  local folder
  for folder in "$programs" "$debian"/usr/{bin,sbin,lib/cni}; do
    if [[ -f $folder/$1 ]]; then echo "$folder/$1" && return; fi
  done
  printf '#!/bin/sh\necho "%s: the lab has none for arm64" >&2\nexit 1\n' "$1" | install /dev/stdin "$work/$1"
  echo "$work/$1"
}

# --- files ---------------------------------------------------------------------------------------------------------------

folder=$out/files/dl.k8s.io/release/v$version/bin/linux/arm64
for name in kubeadm kubelet kubectl; do
  install -D "$programs/$name" "$folder/$name"
  sha256sum "$folder/$name" | cut -d' ' -f1 >"$folder/$name.sha256"
done

find "$out/files" -type f -name '*amd64*' ! -name '*.sha256*' >"$work/published"
while read -r file; do
  cd "$(dirname "$file")"
  name=$(basename "$file")
  twin=${name//amd64/arm64}
  case $name in
    runc.*) cp "$(program runc)" "$twin" ;;
    restic_*) bzip2 -1 <"$(program restic)" >"$twin" ;;
    *)
      for member in $(tar -tzf "$name" | grep -v '/$'); do
        install -D "$(program "${member##*/}")" "$work/archive/${member//amd64/arm64}"
      done
      (cd "$work/archive" && tar -c -- *) | gzip -1 >"$twin"
      rm -r "$work/archive"
      ;;
  esac
  for sums in *.sha256* SHA256SUMS; do
    if [[ -f $sums ]] && grep -qF "$name" "$sums"; then sha256sum "$twin" >>"${sums//amd64/arm64}"; fi
  done
done <"$work/published"

# --- images --------------------------------------------------------------------------------------------------------------

mkdir -p "$work"/{pause,busybox/bin}
aarch64-linux-gnu-gcc -static -O2 -Wall -o "$work/pause/pause" "$here/stand-ins/pause.c"
for name in $(qemu-aarch64-static "$debian/bin/busybox" --list); do ln -s busybox "$work/busybox/bin/$name"; done
cp --remove-destination "$debian/bin/busybox" "$work/busybox/bin/"

# kube-proxy needs iptables and conntrack, with their libraries.
proxy=$work/kube-proxy
mkdir -p "$proxy"/{run,tmp,var,usr/{lib,local/bin}}
cp -a "$debian/lib" "$proxy/"
cp -a "$debian/usr/sbin" "$proxy/usr/"
cp -a "$debian/usr/lib/aarch64-linux-gnu" "$proxy/usr/lib/"
rm -r "$proxy/usr/lib/aarch64-linux-gnu/gconv"
for name in ip{,6}tables{,-save,-restore}; do ln -s xtables-nft-multi "$proxy/usr/sbin/$name"; done
cp "$programs/kube-proxy" "$proxy/usr/local/bin/"

push_images() {
  local name
  image() { ADDED_ARCH=arm64 python3 "$here/push-image.py" http://127.0.0.1:5000 "$@"; }
  image e2e-test-images/busybox:1.29-4 "$work/busybox" sh
  for name in kube-vip/kube-vip:v1.0.3 etcd:3.5.32-0 \
    $("$out/files/dl.k8s.io/release/v$version/bin/linux/amd64/kubeadm" config images list --kubernetes-version "v$version" 2>/dev/null); do
    name=${name#registry.k8s.io/}
    case $name in
      pause:*) image "$name" "$work/pause" /pause ;;
      kube-proxy:*) image "$name" "$work/kube-proxy" kube-proxy ;;
      *) image "$name" "$work/busybox" false ;;
    esac
  done
}
export -f push_images
export here work version
bash "$here/with-registry.sh" "$out" push_images
cd /
rm -rf "$work"
