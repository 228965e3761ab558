name: aws-ebs-csi
description: Volumes in AWS
kind: storage
namespace: kube-system
repository: https://kubernetes-sigs.github.io/aws-ebs-csi-driver
chart: aws-ebs-csi-driver
values: |
  # Easel writes the Secret easel-aws from the cluster's account.
  controller:
    replicaCount: 1
    k8sTagClusterId: ${vars.cluster.name}
    tolerations: [{key: node-role.kubernetes.io/control-plane, operator: Exists}]
    env:
      - {name: AWS_CONFIG_FILE, value: /etc/easel-aws/config}
      - {name: AWS_REGION, valueFrom: {secretKeyRef: {name: easel-aws, key: region}}}
    volumes: [{name: account, secret: {secretName: easel-aws}}]
    volumeMounts: [{name: account, mountPath: /etc/easel-aws, readOnly: true}]
  node:
    enableWindows: false
objects: |
  apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata:
    name: ebs
    annotations: {storageclass.kubernetes.io/is-default-class: "true"}
  provisioner: ebs.csi.aws.com
  parameters: {type: gp3, encrypted: "true"}
  allowVolumeExpansion: true
  volumeBindingMode: WaitForFirstConsumer
