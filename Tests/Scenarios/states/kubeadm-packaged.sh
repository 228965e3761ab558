#!/bin/bash
# The control planes lab1 to lab3 and the worker lab4, which kubeadm has made by hand from packages. They have their own pod network, an audit
# policy, patches, a mirror for images, and an application with two replicas. lab5 is free, and there is no site.
# state: five-hosts
# deadline: 15

CERTIFICATE_KEY=$(printf 'a%063d' 7)

build() {
  for host in lab1 lab2 lab3 lab4; do
    by_hand $host packages
    by_hand $host runtime
    on $host "echo $(lab_address lab1) $ENDPOINT >>/etc/hosts; echo KUBELET_EXTRA_ARGS=--image-gc-high-threshold=97 >/etc/default/kubelet"
    [[ $host == lab4 ]] || by_hand $host audit_and_patches
  done
  kubeadm_init --upload-certs <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
patches: {directory: /etc/kubernetes/patches}
certificateKey: $CERTIFICATE_KEY
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
clusterName: shop
kubernetesVersion: $FIRST
controlPlaneEndpoint: $ENDPOINT:6443
networking: {podSubnet: 10.244.0.0/16, serviceSubnet: 10.112.0.0/16}
apiServer:
  certSANs: [k8s.shop.example]
  extraArgs:
    - {name: audit-policy-file, value: /etc/kubernetes/audit/policy.yaml}
    - {name: audit-log-path, value: /var/log/kubernetes/audit.log}
  extraVolumes:
    - {name: policy, hostPath: /etc/kubernetes/audit, mountPath: /etc/kubernetes/audit, readOnly: true, pathType: Directory}
    - {name: log, hostPath: /var/log/kubernetes, mountPath: /var/log/kubernetes, pathType: DirectoryOrCreate}
controllerManager: {extraArgs: [{name: terminated-pod-gc-threshold, value: "500"}]}
END
  admin -n kube-system apply -f - <"$LAB_DIR/pod-network.yaml"
  for host in lab2 lab3; do kubeadm_join $host --control-plane --certificate-key "$CERTIFICATE_KEY" --patches /etc/kubernetes/patches; done
  kubeadm_join lab4
  admin taint nodes lab1 lab2 lab3 node-role.kubernetes.io/control-plane-
  admin taint node lab4 shop=lyon:PreferNoSchedule
  admin label node lab4 rack=r1
  # As administrators do, without telling kubeadm.
  for host in lab1 lab2 lab3; do edit_on $host "$MANIFESTS/kube-scheduler.yaml" 's/^    - kube-scheduler$/&\n    - --profiling=false/'; done
  dns_spread
  shop_deployed
  settled 4
}
resume() { settled 4; }

# settings_survive HOST...: those of the cluster, and of these nodes.
settings_survive() {
  local host
  admin -n kube-system get configmap kubeadm-config -o yaml >"$WORK/kubeadm-config" || return 1
  contains "$ENDPOINT:6443" <"$WORK/kubeadm-config" && contains 10.112.0.0/16 <"$WORK/kubeadm-config" &&
    contains "clusterName: shop" <"$WORK/kubeadm-config" && admin -n kube-system get daemonset pods || return 1
  for host in "$@"; do
    on "$host" pgrep -a kubelet | contains --image-gc-high-threshold=97 &&
      on "$host" cat /var/lib/kubelet/config.yaml | contains "maxPods: 90" &&
      host_has "$host" /etc/containerd/config.toml "max_container_log_line_size = 32768" &&
      host_has "$host" /etc/containerd/certs.d/registry.k8s.io/hosts.toml "$LAB_INTERNET" &&
      equal "the pod networks of $host" "$(on "$host" ls /etc/cni/net.d)" 10-pods.conflist || return 1
    if [[ -f $(host_root "$host")$MANIFESTS/etcd.yaml ]]; then control_plane_settings_survive "$host" || return 1; fi
  done
}
control_plane_settings_survive() {
  host_has "$1" "$MANIFESTS/kube-apiserver.yaml" "example.com/team: platform" && host_has "$1" "$MANIFESTS/kube-apiserver.yaml" "cpu: 150m" &&
    equal "the number of etcd's quotas on $1" "$(grep -c quota-backend-bytes=4294967296 "$(host_root "$1")$MANIFESTS/etcd.yaml")" 1 &&
    host_has "$1" "$MANIFESTS/kube-scheduler.yaml" --profiling=false &&
    host_has "$1" "$MANIFESTS/kube-controller-manager.yaml" --terminated-pod-gc-threshold=500 &&
    on "$1" "openssl x509 -noout -text -in $PKI/apiserver.crt" | contains k8s.shop.example &&
    equal "the taints of $1" "$(admin get node "$1" -o 'jsonpath={.spec.taints}')" "" &&
    admin --server "https://$(lab_address "$1"):6443" create configmap "audited-$((audited = SRANDOM))" &&
    eventually 10 "the audit log" host_has "$1" /var/log/kubernetes/audit.log "audited-$audited"
}
