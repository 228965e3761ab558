#!/bin/bash
# The same on minimal hosts whose bridges drop pod addresses, so that the pods are connected by VXLAN, with an MTU of 1400 to one worker.
# deadline: 25
# needs: PROGRAMS/conformance/e2e.test
# real: the caller's e2e.test, test images and CoreDNS; hosts in containers with a shared kernel; conda-forge's Kubernetes; Debian's etcd and containerd
# stand-ins: the projects' downloads and images, which are built from those programs
export EASEL_LAB_MINIMAL=1
. "$STEPS/conformance.sh"

build() {
  serve_test_images
  conformance_cluster_created
  on lab3 ip -4 route show proto 73 | contains 'dev easel-vxlan'
}
resume() {
  serve_test_images
  cluster_resumed
}
