#!/bin/bash
# build-mirror.sh OUT BASE KUBERNETES TOOLS VERSION...: what Kubernetes' projects publish, as far as the lab needs it: OUT/files/HOST/PATH as
# dl.k8s.io, github.com and get.helm.sh have it, and OUT/registry, the storage of Debian's docker-registry. All of it is made here, from the built
# binaries, Debian's packages, the hosts' base tree and stand-ins/; nothing is pulled.
set -euo pipefail
out=$1 base=$2/root kubernetes=$3 tools=$4
shift 4
here=$(cd "$(dirname "$0")" && pwd)
arch=$(dpkg --print-architecture)
triplet=$(uname -m)-linux-gnu
work=$out/.work
mkdir -p "$work"/{deb,debian}

# Taken out of their packages, not installed: an installed one would start a service on this machine.
(cd "$work/deb" && apt-get -oAPT::Sandbox::User=root download -q busybox-static docker-registry >/dev/null)
for package in "$work"/deb/*.deb; do dpkg-deb -x "$package" "$work/debian"; done
install -D -m 0755 "$work/debian/usr/bin/docker-registry" "$out/bin/docker-registry"
install -m 0755 "$tools/coredns" "$out/bin/"

# --- files ---------------------------------------------------------------------------------------------------------------

# publish FILE PLACE: with its checksum beside it.
publish() {
  install -D -m 0755 "$1" "$out/files/$2"
  sha256sum "$1" | cut -d' ' -f1 >"$out/files/$2.sha256"
}
# release REPOSITORY VERSION FILE CHECKSUMS COMMAND...: an archive of a release on github.com; the checksums are lines with names.
release() {
  local folder=$out/files/github.com/$1/releases/download/v$2 file=$3 sums=$4 command
  shift 4
  mkdir -p "$folder" "$work/archive/bin"
  for command in "$@"; do cp "$command" "$work/archive/bin/"; done
  tar -C "$work/archive" -czf "$folder/$file" bin
  rm -r "$work/archive"
  (cd "$folder" && sha256sum "$file" >"$sums")
}
version_of() { awk -v name="$1" '$1 == name { print $2 }' "$out/tools"; }

for version in "$@"; do
  for command in kubeadm kubelet kubectl; do
    publish "$kubernetes/$version/$command" "dl.k8s.io/release/v$version/bin/linux/$arch/$command"
  done
  echo "v$version" >"$out/files/dl.k8s.io/release/stable-${version%.*}.txt"
done

# The versions of Debian, which sources.yaml asks for.
cat >"$out/tools" <<END
containerd $(chroot "$base" containerd --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
runc $(chroot "$base" runc --version | awk '/^runc/ { sub(/[^0-9.].*/, "", $3); print $3 }')
cni-plugins $(chroot "$base" dpkg-query -W -f '${Version}' containernetworking-plugins | grep -oE '^[0-9.]+')
crictl 1.34.0
etcdctl $("$tools/etcdctl" version | awk '/etcdctl version/ { print $3 }')
helm $("$tools/helm" version --template '{{.Version}}' | tr -d v)
restic $("$tools/restic" version | awk '{ print $2 }')
END
version=$(version_of containerd)
release containerd/containerd "$version" "containerd-$version-linux-$arch.tar.gz" "containerd-$version-linux-$arch.tar.gz.sha256sum" \
  "$base"/usr/bin/{containerd,containerd-shim-runc-v2,ctr}
# And containerd 2, for the tests that name it in sources.yaml.
runtime=$tools
[[ ! -d $kubernetes/runtime ]] || runtime=$kubernetes/runtime
version=$("$runtime/containerd" --version | grep -oE '[0-9]+\.[0-9]+\.[0-9]+' | head -n 1)
echo "v$version" >"$out/containerd-2"
release containerd/containerd "$version" "containerd-$version-linux-$arch.tar.gz" "containerd-$version-linux-$arch.tar.gz.sha256sum" \
  "$runtime"/{containerd,containerd-shim-runc-v2,ctr}
version=$(version_of cni-plugins)
release containernetworking/plugins "$version" "cni-plugins-linux-$arch-v$version.tgz" "cni-plugins-linux-$arch-v$version.tgz.sha256" \
  "$base"/usr/lib/cni/{bridge,host-local,loopback,portmap}
version=$(version_of crictl)
release kubernetes-sigs/cri-tools "$version" "crictl-v$version-linux-$arch.tar.gz" "crictl-v$version-linux-$arch.tar.gz.sha256" \
  "$here/stand-ins/crictl"
version=$(version_of etcdctl)
release etcd-io/etcd "$version" "etcd-v$version-linux-$arch.tar.gz" SHA256SUMS "$tools"/{etcdctl,etcdutl}
version=$(version_of runc)
install -D -m 0755 "$base/usr/sbin/runc" "$out/files/github.com/opencontainers/runc/releases/download/v$version/runc.$arch"
(cd "$out/files/github.com/opencontainers/runc/releases/download/v$version" && sha256sum "runc.$arch" >runc.sha256sum)
version=$(version_of helm)
file=helm-v$version-linux-$arch.tar.gz
mkdir -p "$out/files/get.helm.sh" "$work/linux-$arch"
cp "$tools/helm" "$work/linux-$arch/"
tar -C "$work" -czf "$out/files/get.helm.sh/$file" "linux-$arch"
(cd "$out/files/get.helm.sh" && sha256sum "$file" >"$file.sha256sum")
version=$(version_of restic)
folder=$out/files/github.com/restic/restic/releases/download/v$version
mkdir -p "$folder"
bzip2 -1 <"$tools/restic" >"$folder/restic_${version}_linux_$arch.bz2"
(cd "$folder" && sha256sum restic_* >SHA256SUMS)

# --- images --------------------------------------------------------------------------------------------------------------

image() { python3 "$here/push-image.py" http://127.0.0.1:5000 "$@"; }   # image NAME:TAG ROOTDIR ENTRYPOINT
stand_in() {
  mkdir -p "$work/$1"
  gcc -static -O2 -Wall -o "$work/$1/$1" "$here/stand-ins/$1.c"
  image "$2" "$work/$1" "/$1"
}
# with_libraries PROGRAM ROOTDIR PLACE: with its loader and the C libraries that it asks for.
with_libraries() {
  local library
  install -D "$1" "$2/$3"
  for library in $({ ldd "$1"; readelf -lW "$1"; } 2>/dev/null | grep -oE '/lib[^] ]+\.so[^] ]*' | sort -u); do
    mkdir -p "$2$(dirname "$library")"
    cp -L "$library" "$2$library"
  done
}

push_images() {
  # The image of examples/edge-stack, with Debian's busybox in place of the older one that it has upstream.
  local command version name component proxy=$work/kube-proxy
  mkdir -p "$work/busybox/bin"
  for command in $("$work/debian/bin/busybox" --list); do ln -s busybox "$work/busybox/bin/$command"; done
  cp --remove-destination "$work/debian/bin/busybox" "$work/busybox/bin/"
  image e2e-test-images/busybox:1.29-4 "$work/busybox" sh

  cp -r "$work/busybox" "$work/etcd"
  with_libraries "$tools/etcd" "$work/etcd" usr/local/lib/etcd
  with_libraries "$tools/etcdctl" "$work/etcd" usr/local/bin/etcdctl
  install -D "$here/stand-ins/etcd" "$work/etcd/usr/local/bin/etcd"

  # The release that members run on the way to Kubernetes 1.34.
  image etcd:3.5.32-0 "$work/etcd" etcd

  cp -r "$work/busybox" "$work/coredns"
  with_libraries "$tools/coredns" "$work/coredns" usr/local/lib/coredns
  install "${EASEL_LAB_COREDNS:-$here/stand-ins/coredns}" "$work/coredns/coredns"

  cp -r "$work/busybox" "$work/kube-vip"
  with_libraries "$kubernetes/$1/kubectl" "$work/kube-vip" usr/local/bin/kubectl
  install "$here/stand-ins/kube-vip" "$work/kube-vip/"
  image kube-vip/kube-vip:v1.0.3 "$work/kube-vip" /kube-vip

  # kube-proxy needs iptables, conntrack and their libraries: taken from the hosts' base tree.
  mkdir -p "$proxy"/usr/{sbin,bin,local/bin,"lib/$triplet"} "$proxy"/{run,tmp,var,etc/alternatives}
  for link in sbin bin lib lib64; do ln -s "usr/$link" "$proxy/$link"; done
  cp -a "$base"/usr/sbin/*tables* "$base"/usr/sbin/{conntrack,nft} "$proxy/usr/sbin/"
  cp -a "$base/usr/bin/kmod" "$proxy/usr/bin/"
  [[ ! -d $base/usr/lib64 ]] || cp -a "$base/usr/lib64" "$proxy/usr/"
  cp -a "$base"/etc/alternatives/*tables* "$proxy/etc/alternatives/"
  (cd "$base/usr/lib/$triplet" && cp -a xtables ld-linux* libc.so* libm.so* lib{xtables,ip4tc,ip6tc,nftables,nftnl,mnl,nfnetlink,netfilter,gmp}* \
    lib{jansson,edit,tinfo,bsd,md,crypto,z,lzma}.so* libzstd.so* "$proxy/usr/lib/$triplet/")

  for version in "$@"; do
    for name in $("$kubernetes/$version/kubeadm" config images list --kubernetes-version "v$version" 2>/dev/null); do
      name=${name#registry.k8s.io/} component=${name%:*}
      case $component in
        pause) stand_in pause "$name" ;;
        coredns/coredns) image "$name" "$work/coredns" /coredns ;;
        etcd)
          [[ ! -e $kubernetes/$version/etcd ]] || with_libraries "$kubernetes/$version/etcd" "$work/etcd" usr/local/lib/etcd
          image "$name" "$work/etcd" etcd ;;
        kube-proxy)
          cp "$kubernetes/$version/kube-proxy" "$proxy/usr/local/bin/"
          image "$name" "$proxy" kube-proxy ;;
        *)
          rm -rf "${work:?}/$component"
          with_libraries "$kubernetes/$version/$component" "$work/$component" "usr/local/bin/$component"
          image "$name" "$work/$component" "$component" ;;
      esac
    done
  done
}

export -f image stand_in with_libraries push_images
export base kubernetes tools here work triplet
bash "$here/with-registry.sh" "$out" push_images "$@"
rm -rf "$work"
