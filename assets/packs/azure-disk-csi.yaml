name: azure-disk-csi
description: Volumes in Azure
kind: storage
namespace: kube-system
repository: https://raw.githubusercontent.com/kubernetes-sigs/azuredisk-csi-driver/master/charts
chart: azuredisk-csi-driver
values: |
  controller:
    # Each replica needs a node of its own.
    replicas: 1
    runOnControlPlane: true
  windows:
    enabled: false
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: azure-disk
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: disk.csi.azure.com
  parameters: {skuName: StandardSSD_LRS}
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
