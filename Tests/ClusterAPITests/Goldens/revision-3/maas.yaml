apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud
  namespace: default
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 10.244.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: cloud-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: MaasCluster
    name: cloud
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud
  namespace: default
spec:
  dnsDomain: maas
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane-ea88f1e3
  namespace: default
spec:
  template:
    spec:
      image: custom/kube-v1.35.2
      minCPU: 4
      minMemory: 8192
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane
  namespace: default
spec:
  kubeadmConfigSpec:
    clusterConfiguration:
      dns:
        imageTag: v1.13.1
    initConfiguration:
      nodeRegistration:
        name: "{{ v1.local_hostname }}"
    joinConfiguration:
      nodeRegistration:
        name: "{{ v1.local_hostname }}"
    preKubeadmCommands:
    - timeout 600 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 1; done'
  machineTemplate:
    spec:
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: cloud-control-plane-ea88f1e3
  replicas: 3
  rollout:
    before:
      certificatesExpiryDays: 30
  version: v1.35.2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane
  namespace: default
spec:
  checks:
    nodeStartupTimeoutSeconds: 3600
    unhealthyNodeConditions:
    - status: Unknown
      timeoutSeconds: 300
      type: Ready
    - status: "False"
      timeoutSeconds: 300
      type: Ready
  clusterName: cloud
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: "40%"
  selector:
    matchLabels:
      cluster.x-k8s.io/control-plane: ""
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-ea88f1e3
  namespace: default
spec:
  template:
    spec:
      image: custom/kube-v1.35.2
      minCPU: 4
      minMemory: 8192
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-c600908f
  namespace: default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          name: "{{ v1.local_hostname }}"
      preKubeadmCommands:
      - timeout 600 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 1; done'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers
  namespace: default
spec:
  clusterName: cloud
  replicas: 3
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 1
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: cloud
      cluster.x-k8s.io/deployment-name: cloud-workers
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: cloud
        cluster.x-k8s.io/deployment-name: cloud-workers
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: cloud-workers-c600908f
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: cloud-workers-ea88f1e3
      version: v1.35.2
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-batch-d4452410
  namespace: default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: node-labels
            value: tier=batch
          name: "{{ v1.local_hostname }}"
          taints:
          - effect: NoSchedule
            key: dedicated
            value: batch
      preKubeadmCommands:
      - timeout 600 sh -c 'until [ -S /run/containerd/containerd.sock ]; do sleep 1; done'
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-batch
  namespace: default
spec:
  clusterName: cloud
  replicas: 0
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 1
      type: RollingUpdate
  selector:
    matchLabels:
      cluster.x-k8s.io/cluster-name: cloud
      cluster.x-k8s.io/deployment-name: cloud-batch
  template:
    metadata:
      labels:
        cluster.x-k8s.io/cluster-name: cloud
        cluster.x-k8s.io/deployment-name: cloud-batch
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: cloud-batch-d4452410
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: cloud-workers-ea88f1e3
      version: v1.35.2
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers
  namespace: default
spec:
  checks:
    nodeStartupTimeoutSeconds: 3600
    unhealthyNodeConditions:
    - status: Unknown
      timeoutSeconds: 300
      type: Ready
    - status: "False"
      timeoutSeconds: 300
      type: Ready
  clusterName: cloud
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: "40%"
  selector:
    matchExpressions:
    - key: cluster.x-k8s.io/deployment-name
      operator: Exists
