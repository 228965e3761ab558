name: vsphere-csi
description: Volumes in vSphere
kind: storage
namespace: vmware-system-csi
manifests:
  - https://raw.githubusercontent.com/kubernetes-sigs/vsphere-csi-driver/{version}/manifests/vanilla/vsphere-csi-driver.yaml
patches: |
  # Each replica needs a control plane of its own. Easel writes the Secret vsphere-config-secret from the cluster's account.
  kind: Deployment
  spec:
    replicas: 1
  ---
  kind: DaemonSet
  metadata: {name: vsphere-csi-node-windows}
  $patch: delete
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: vsphere
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: csi.vsphere.vmware.com
  parameters: {csi.storage.k8s.io/fstype: ext4}
  allowVolumeExpansion: true
  volumeBindingMode: Immediate
