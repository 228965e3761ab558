name: local-path
description: Volumes in a folder on the node, without replicas
kind: storage
promises: [volumes]
dependsOn: []
manifests:
  - https://raw.githubusercontent.com/rancher/local-path-provisioner/{version}/deploy/local-path-storage.yaml
patches: |
  # The helper pod mounts a folder of the host.
  kind: Namespace
  metadata:
    labels: {pod-security.kubernetes.io/enforce: privileged}
  ---
  # Most charts name no class. Backup tools such as Velero skip volumes of the type hostPath.
  kind: StorageClass
  metadata:
    annotations:
      storageclass.kubernetes.io/is-default-class: "true"
      defaultVolumeType: local
  ---
  # The project's own helper pod has an image without a version.
  kind: ConfigMap
  data:
    helperPod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: helper-pod}
      spec:
        priorityClassName: system-node-critical
        tolerations: [{key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule}]
        containers: [{name: helper-pod, image: "docker.io/library/busybox:1.37.0", imagePullPolicy: IfNotPresent}]
# The helper pod, which a ConfigMap defines.
images: [docker.io/library/busybox:1.37.0]
hostNeeds: [space in /opt/local-path-provisioner]
palette: [csi-local-path-provisioner, csi-local-path-provisioner-addon]
