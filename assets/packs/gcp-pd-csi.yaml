name: gcp-pd-csi
description: Volumes in Google Cloud
kind: storage
namespace: gce-pd-csi-driver
manifests:
  - https://raw.githubusercontent.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/{version}/deploy/kubernetes/base/controller/cluster_setup.yaml
  - https://raw.githubusercontent.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/{version}/deploy/kubernetes/base/controller/controller.yaml
  - https://raw.githubusercontent.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/{version}/deploy/kubernetes/base/controller/v1_csidriver.yaml
  - https://raw.githubusercontent.com/kubernetes-sigs/gcp-compute-persistent-disk-csi-driver/{version}/deploy/kubernetes/base/node_linux/node.yaml
patches: |
  # The manifests leave the images' tags to Kustomize. Easel writes the Secret cloud-sa from the cluster's account.
  kind: Deployment
  spec:
    # Two pods cannot share the ports of one host.
    strategy: {type: Recreate}
    template:
      spec:
        tolerations+: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
        containers:
          - {name: csi-provisioner, image: "registry.k8s.io/sig-storage/csi-provisioner:v6.0.0"}
          - {name: csi-attacher, image: "registry.k8s.io/sig-storage/csi-attacher:v4.8.1"}
          - {name: csi-resizer, image: "registry.k8s.io/sig-storage/csi-resizer:v2.0.0"}
          - {name: csi-snapshotter, $patch: delete}
          - {name: taint-controller, $patch: delete}
          - {name: gce-pd-driver, image: "registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:{version}"}
  ---
  kind: DaemonSet
  spec:
    template:
      spec:
        containers:
          - {name: csi-driver-registrar, image: "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.13.0"}
          - {name: gce-pd-driver, image: "registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:{version}"}
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: persistent-disk
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: pd.csi.storage.gke.io
  parameters: {type: pd-balanced, csi.storage.k8s.io/fstype: ext4}
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
differences:
  "v1.17.4":
    patches: |
      # The manifests leave the images' tags to Kustomize. Easel writes the Secret cloud-sa from the cluster's account.
      kind: Deployment
      spec:
        # Two pods cannot share the ports of one host.
        strategy: {type: Recreate}
        template:
          spec:
            tolerations+: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
            containers:
              - {name: csi-provisioner, image: "registry.k8s.io/sig-storage/csi-provisioner:v5.1.0"}
              - {name: csi-attacher, image: "registry.k8s.io/sig-storage/csi-attacher:v4.4.3"}
              - {name: csi-resizer, image: "registry.k8s.io/sig-storage/csi-resizer:v1.12.0"}
              - {name: csi-snapshotter, $patch: delete}
              - {name: gce-pd-driver, image: "registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:{version}"}
      ---
      kind: DaemonSet
      spec:
        template:
          spec:
            containers:
              - {name: csi-driver-registrar, image: "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.9.3"}
              - {name: gce-pd-driver, image: "registry.k8s.io/cloud-provider-gcp/gcp-compute-persistent-disk-csi-driver:{version}"}
