#!/bin/bash
# hand-made.sh STEP [ARGUMENT...]: runs on a host; what an administrator does who follows kubeadm's documentation. Nothing here knows Easel.
# The environment has VERSION, and INTERNET, the address of the lab's downloads and registry.
set -euo pipefail
files=http://$INTERNET/dl.k8s.io/release/$VERSION/bin/linux/$(dpkg --print-architecture)

# download PROGRAM FOLDER
download() {
  /usr/lib/apt/apt-helper -qq -oAPT::Sandbox::User=root -oAcquire::http::Proxy=DIRECT download-file "$files/$1" "$2/$1"
  chmod 0755 "$2/$1"
}

# The runtime takes its images from a mirror, and has what a container in a container needs.
runtime() {
  printf 'net.ipv4.ip_forward = 1\nnet.bridge.bridge-nf-call-iptables = 1\n' >/etc/sysctl.d/k8s.conf
  sysctl -q -p /etc/sysctl.d/k8s.conf
  echo "nameserver $INTERNET" >/etc/resolv.conf
  mkdir -p /etc/containerd/certs.d/registry.k8s.io /etc/cni/net.d
  printf 'server = "https://registry.k8s.io"\n[host."http://%s:5000"]\n  capabilities = ["pull", "resolve"]\n' "$INTERNET" \
    >/etc/containerd/certs.d/registry.k8s.io/hosts.toml
  cat >/etc/containerd/config.toml <<END
version = 2
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "$(kubeadm config images list --kubernetes-version "$VERSION" 2>/dev/null | grep /pause:)"
  restrict_oom_score_adj = true
  max_container_log_line_size = 32768
  [plugins."io.containerd.grpc.v1.cri".registry]
    config_path = "/etc/containerd/certs.d"
  [plugins."io.containerd.grpc.v1.cri".cni]
    bin_dir = "/opt/cni/bin"
    conf_dir = "/etc/cni/net.d"
END
  systemctl restart containerd
}

# units FOLDER PROGRAMS: the kubelet's unit and kubeadm's drop-in.
units() {
  mkdir -p "$1/kubelet.service.d"
  cat >"$1/kubelet.service" <<END
[Unit]
Description=kubelet: The Kubernetes Node Agent
Wants=network-online.target
After=network-online.target
[Service]
ExecStart=$2/kubelet
Restart=always
StartLimitInterval=0
RestartSec=2
[Install]
WantedBy=multi-user.target
END
  cat >"$1/kubelet.service.d/10-kubeadm.conf" <<END
[Service]
Environment="KUBELET_KUBECONFIG_ARGS=--bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf"
Environment="KUBELET_CONFIG_ARGS=--config=/var/lib/kubelet/config.yaml"
EnvironmentFile=-/var/lib/kubelet/kubeadm-flags.env
EnvironmentFile=-/etc/default/kubelet
ExecStart=
ExecStart=$2/kubelet \$KUBELET_KUBECONFIG_ARGS \$KUBELET_CONFIG_ARGS \$KUBELET_KUBEADM_ARGS \$KUBELET_EXTRA_ARGS
END
}

# Without a package manager.
downloads() {
  local name
  for name in kubeadm kubelet kubectl; do download "$name" /usr/local/bin; done
  mkdir -p /opt/cni/bin
  cp /usr/lib/cni/{bridge,host-local,loopback,portmap} /opt/cni/bin/
  units /etc/systemd/system /usr/local/bin
  systemctl daemon-reload
  systemctl -q enable kubelet
}

# packages [NAME...]: with the names, the paths and the configuration files of Kubernetes' own packages.
packages() {
  local name root names=("$@")
  [[ $# -gt 0 ]] || names=(kubeadm kubelet kubectl kubernetes-cni)
  for name in "${names[@]}"; do
    root=/var/tmp/package/$name
    mkdir -p "$root"/{DEBIAN,usr/bin}
    printf 'Package: %s\nVersion: %s-1.1\nArchitecture: %s\nMaintainer: none\nDescription: %s\n' \
      "$name" "${VERSION#v}" "$(dpkg --print-architecture)" "$name" >"$root/DEBIAN/control"
    [[ $name == kubernetes-cni ]] || download "$name" "$root/usr/bin"
    case $name in
      kubeadm) units "$root/usr/lib/systemd/system" /usr/bin && rm "$root/usr/lib/systemd/system/kubelet.service" ;;
      kubelet)
        units "$root/usr/lib/systemd/system" /usr/bin && rm -r "$root/usr/lib/systemd/system/kubelet.service.d"
        install -D -m 0644 /dev/stdin "$root/etc/default/kubelet" <<<KUBELET_EXTRA_ARGS=
        echo /etc/default/kubelet >"$root/DEBIAN/conffiles"
        ;;
      kubernetes-cni) install -D -t "$root/opt/cni/bin" /usr/lib/cni/{bridge,host-local,loopback,portmap} ;;
    esac
    dpkg-deb -Znone -b "$root" "$root.deb" >/dev/null
    dpkg --force-confold --force-hold -i "$root.deb" >/dev/null
    rm -r "$root" "$root.deb"
    apt-mark hold "$name" >/dev/null
  done
  systemctl daemon-reload
  systemctl -q enable kubelet
}

# bridge NUMBER OTHER...: a pod network without pods, whose routes a unit sets.
bridge() {
  local other
  cat >/etc/cni/net.d/10-bridge.conflist <<END
{"cniVersion": "0.4.0", "name": "bridge", "plugins": [
  {"type": "bridge", "bridge": "cni0", "isGateway": true, "hairpinMode": true,
   "ipam": {"type": "host-local", "ranges": [[{"subnet": "10.244.$1.0/24"}]], "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END
  {
    printf '[Unit]\nAfter=network-online.target\n[Install]\nWantedBy=multi-user.target\n[Service]\nType=oneshot\nExecStart=true\n'
    for other in "${@:2}"; do echo "ExecStart=ip route replace 10.244.$other.0/24 via 10.79.0.2$other"; done
  } >/etc/systemd/system/pod-routes.service
  systemctl -q enable --now pod-routes
}

# What the control planes of a cluster with an audit policy and patches have before kubeadm runs.
audit_and_patches() {
  mkdir -p /etc/kubernetes/{audit,patches} /var/log/kubernetes
  cat >/etc/kubernetes/audit/policy.yaml <<END
apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: Metadata
    verbs: [create]
    resources: [{group: "", resources: [configmaps]}]
END
  cat >/etc/kubernetes/patches/kube-apiserver+strategic.yaml <<END
metadata:
  annotations: {example.com/team: platform}
spec:
  containers:
    - name: kube-apiserver
      resources: {requests: {cpu: 150m}}
END
  echo '[{"op": "add", "path": "/spec/containers/0/command/-", "value": "--quota-backend-bytes=4294967296"}]' \
    >/etc/kubernetes/patches/etcd+json.json
}

# outside_etcd: as a service of its own, with its own authority. /root/etcd has the program.
outside_etcd() {
  local address name
  address=$(hostname -I | cut -d ' ' -f 1)
  install /root/etcd /usr/local/bin/
  mkdir -p /etc/ssl/etcd && cd /etc/ssl/etcd
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=etcd-ca -days 3650 -keyout ca.key -out ca.pem 2>/dev/null
  for name in server client; do
    openssl req -x509 -newkey rsa:2048 -nodes -subj "/CN=$name" -days 365 -CA ca.pem -CAkey ca.key -keyout "$name.key" -out "$name.pem" \
      -addext "subjectAltName=IP:$address" -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth 2>/dev/null
  done
  cat >/etc/systemd/system/etcd.service <<END
[Install]
WantedBy=multi-user.target
[Service]
Restart=always
ExecStart=/usr/local/bin/etcd --data-dir /var/lib/etcd --listen-client-urls https://$address:2379 --advertise-client-urls https://$address:2379 \\
  --client-cert-auth --trusted-ca-file $PWD/ca.pem --cert-file $PWD/server.pem --key-file $PWD/server.key
END
  systemctl -q enable --now etcd
}

"$@"
