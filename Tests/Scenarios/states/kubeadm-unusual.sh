#!/bin/bash
# The control plane lab1 and the worker lab2, which kubeadm has made by hand with another port, another folder for certificates, and etcd as a
# service on lab3. There is no site.
# state: hosts
# deadline: 10
. "$STEPS/hand-made.sh"

build() {
  for host in lab1 lab2; do
    by_hand $host downloads
    by_hand $host runtime
  done
  by_hand lab1 bridge 1 2
  by_hand lab2 bridge 2 1
  on lab3 'cat >/root/etcd' <"$LAB_CACHE/tools/$(tools_key)/etcd"
  by_hand lab3 outside_etcd
  on lab3 tar -C / -c etc/ssl/etcd/{ca.pem,client.pem,client.key} | on lab1 tar -C / -x
  kubeadm_init <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
localAPIEndpoint: {bindPort: 8443}
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $FIRST
certificatesDir: /etc/kubernetes/ssl
etcd:
  external:
    endpoints: ["https://$(lab_address lab3):2379"]
    caFile: /etc/ssl/etcd/ca.pem
    certFile: /etc/ssl/etcd/client.pem
    keyFile: /etc/ssl/etcd/client.key
END
  on lab2 'cat >/root/kubeadm.yaml && kubeadm join --config /root/kubeadm.yaml' <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: JoinConfiguration
caCertPath: /etc/kubernetes/ssl/ca.crt
discovery:
  bootstrapToken: {apiServerEndpoint: "$(lab_address lab1):8443", token: $(on lab1 kubeadm token create 2>/dev/null), unsafeSkipCAVerification: true}
END
  dns_spread
  settled 2
}
resume() { settled 2; }
