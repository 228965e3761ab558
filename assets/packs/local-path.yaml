name: local-path
description: Volumes in a folder on the node, without replicas
kind: storage
versions: [v0.0.37]
manifests:
  - https://raw.githubusercontent.com/rancher/local-path-provisioner/{version}/deploy/local-path-storage.yaml
# The helper pod, which a ConfigMap defines.
images: [docker.io/library/busybox:latest]
hostNeeds: [space in /opt/local-path-provisioner]
palette: [csi-local-path-provisioner, csi-local-path-provisioner-addon]
