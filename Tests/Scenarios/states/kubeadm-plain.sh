#!/bin/bash
# The control plane lab1 and the worker lab2, which kubeadm has made by hand from downloaded programs, with its defaults. There is no site.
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
  kubeadm_init <<END
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: $FIRST
END
  kubeadm_join lab2
  settled 2
}
resume() { settled 2; }
