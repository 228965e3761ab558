name: cloud-provider-gcp
description: Nodes and load balancers in Google Cloud
kind: network
provides: cloud provider
namespace: kube-system
manifests:
  - https://raw.githubusercontent.com/kubernetes/cloud-provider-gcp/{version}/deploy/packages/default/manifest.yaml
objects: |
  # Load balancers are created as the service account cloud-provider, for which the manifest has no role.
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRole
  metadata: {name: easel-cloud-provider}
  rules:
    - {apiGroups: [""], resources: [services, services/status], verbs: [patch, update]}
    - {apiGroups: [""], resources: [events], verbs: [create, patch, update]}
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: ClusterRoleBinding
  metadata: {name: easel-cloud-provider}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: easel-cloud-provider}
  subjects: [{kind: ServiceAccount, name: cloud-provider, namespace: kube-system}]
  ---
  # It keeps the cluster's ID in a ConfigMap.
  apiVersion: rbac.authorization.k8s.io/v1
  kind: Role
  metadata: {name: easel-cloud-provider}
  rules: [{apiGroups: [""], resources: [configmaps], verbs: [create, get, list, watch, patch, update]}]
  ---
  apiVersion: rbac.authorization.k8s.io/v1
  kind: RoleBinding
  metadata: {name: easel-cloud-provider}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: easel-cloud-provider}
  subjects: [{kind: ServiceAccount, name: cloud-provider, namespace: kube-system}]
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
