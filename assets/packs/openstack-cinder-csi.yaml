name: openstack-cinder-csi
description: Volumes in OpenStack
kind: storage
namespace: kube-system
repository: https://kubernetes.github.io/cloud-provider-openstack
chart: openstack-cinder-csi
values: |
  # Easel writes this Secret from the cluster's account.
  secret: {enabled: true, hostMount: false, name: easel-openstack}
  clusterID: ${vars.cluster.name}
  storageClass:
    enabled: false
  csi:
    plugin:
      controllerPlugin:
        tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: cinder
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: cinder.csi.openstack.org
  parameters: {csi.storage.k8s.io/fstype: ext4}
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
