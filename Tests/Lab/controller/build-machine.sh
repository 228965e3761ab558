#!/bin/bash
# build-machine.sh OUT BASE KUBERNETES: OUT/vVERSION/root is a machine image for each version, with what image-builder puts into one:
# cloud-init, containerd, and Kubernetes' programs.
set -euo pipefail
out=$1 base=$2 kubernetes=$3
here=$(cd "$(dirname "$0")" && pwd)
root=$out/.common

cp -a "$base/root" "$root"
install -D "$here/machine/kubeadm" "$root/usr/bin/kubeadm"
install -m 0644 "$here/machine/kubelet.service" "$root/etc/systemd/system/"
chroot "$root" systemctl --quiet enable kubelet
mkdir -p "$root"/{opt/cni,etc/kubernetes/manifests,etc/containerd/certs.d/_default}
cp -a "$root/usr/lib/cni" "$root/opt/cni/bin"
echo 'net.ipv4.ip_forward = 1' >"$root/etc/sysctl.d/kubernetes.conf"
echo 'nameserver 10.79.0.1' >"$root/etc/resolv.conf"
# cloud-init reads only its local seed, and the lab configures the network.
printf 'datasource_list: [NoCloud]\nnetwork: {config: disabled}\nresize_rootfs: false\ngrowpart: {mode: "off"}\nssh_deletekeys: false\n' \
  >"$root/etc/cloud/cloud.cfg.d/99-lab.cfg"
cat >"$root/etc/containerd/config.toml" <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "registry.k8s.io/pause:3.10"
restrict_oom_score_adj = true
cni.bin_dir = "/opt/cni/bin"
registry.config_path = "/etc/containerd/certs.d"
END
# The lab's Internet answers for all public registries.
printf '[host."http://10.79.0.10:%s"]\ncapabilities = ["pull", "resolve"]\n' 5001 5000 >"$root/etc/containerd/certs.d/_default/hosts.toml"

for programs in "$kubernetes"/*; do
  image=$out/v${programs##*/}/root
  mkdir "${image%/*}"
  cp -al "$root" "$image"
  ln "$programs"/{kubelet,kubectl} "$image/usr/bin/"
  ln "$programs/kubeadm" "$image/usr/lib/"
done
rm -rf "$root"
