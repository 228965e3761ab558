name: nutanix-csi
description: Volumes in Nutanix
kind: storage
namespace: ntnx-system
# The driver 3.3.4, as this release of the infrastructure provider ships it.
manifests:
  - https://raw.githubusercontent.com/nutanix-cloud-native/cluster-api-provider-nutanix/{version}/templates/csi3/nutanix-csi-storage.yaml
patches: |
  # Each replica needs a node of its own. Easel writes the Secret ntnx-pc-secret and the storage class from the cluster's account and fields.
  kind: Deployment
  spec:
    replicas: 1
    template:
      spec:
        tolerations+: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
  ---
  kind: VolumeSnapshotClass
  $patch: delete
  ---
  kind: Job
  $patch: delete
