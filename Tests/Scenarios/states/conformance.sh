#!/bin/bash
# One control plane and two workers with the default settings, a current CoreDNS, and a registry with the suite's images.
# deadline: 25
# needs: PROGRAMS/conformance/e2e.test
# real: the caller's e2e.test, test images and CoreDNS; hosts in containers with a shared kernel; conda-forge's Kubernetes; Debian's etcd and containerd
# stand-ins: the projects' downloads and images, which are built from those programs
. "$STEPS/conformance.sh"

build() {
  serve_test_images
  conformance_cluster_created
}
resume() {
  serve_test_images
  cluster_resumed
}
