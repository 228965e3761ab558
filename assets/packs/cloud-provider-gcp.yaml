name: cloud-provider-gcp
description: Nodes and load balancers in Google Cloud
kind: network
provides: cloud provider
versions: ["v35.0.8"]
namespace: kube-system
manifests:
  - https://raw.githubusercontent.com/kubernetes/cloud-provider-gcp/{version}/deploy/packages/default/manifest.yaml
patches: |
  # The manifest leaves image and arguments to its installer. Easel writes the Secret easel-gcp from the cluster's account.
  kind: DaemonSet
  spec:
    template:
      spec:
        containers:
          - name: cloud-controller-manager
            image: registry.k8s.io/cloud-provider-gcp/cloud-controller-manager:{version}
            command: [/cloud-controller-manager]
            args:
              - --cloud-provider=gce
              - --cloud-config=/etc/easel-gcp/cloud.conf
              - --cluster-name=$(CLUSTER_NAME)
              - --controllers=cloud-node,cloud-node-lifecycle,service
              - --use-service-account-credentials
            env:
              - {name: KUBERNETES_SERVICE_HOST, $patch: delete}
              - {name: CLUSTER_NAME, valueFrom: {secretKeyRef: {name: easel-gcp, key: cluster}}}
              - {name: GOOGLE_APPLICATION_CREDENTIALS, value: /etc/easel-gcp/key.json}
            volumeMounts: [{name: cloudconfig, mountPath: /etc/easel-gcp}]
        volumes: [{name: cloudconfig, hostPath: null, secret: {secretName: easel-gcp}}]
ports: []
