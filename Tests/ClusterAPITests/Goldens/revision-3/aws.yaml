apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSClusterStaticIdentity
metadata:
  name: cloud
spec:
  allowedNamespaces:
    list:
    - default
  secretRef: cloud-credentials
---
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
    kind: AWSCluster
    name: cloud
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSCluster
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud
  namespace: default
spec:
  controlPlaneLoadBalancer:
    healthCheckProtocol: HTTPS
    loadBalancerType: nlb
  identityRef:
    kind: AWSClusterStaticIdentity
    name: cloud
  network:
    cni:
      cniIngressRules:
      - description: pod network
        fromPort: -1
        protocol: "-1"
        toPort: 65535
  region: eu-central-1
  sshKeyName: ""
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane-11c1cc45
  namespace: default
spec:
  template:
    spec:
      iamInstanceProfile: control-plane.cluster-api-provider-aws.sigs.k8s.io
      instanceMetadataOptions:
        httpPutResponseHopLimit: 1
        httpTokens: required
      instanceType: t3.large
      rootVolume:
        size: 80
      sshKeyName: ""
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
      controllerManager:
        extraArgs:
        - name: cloud-provider
          value: external
      dns:
        imageTag: v1.13.1
    initConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data.local_hostname }}"
    joinConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data.local_hostname }}"
  machineTemplate:
    spec:
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: cloud-control-plane-11c1cc45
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
    nodeStartupTimeoutSeconds: 1200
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta2
kind: AWSMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-f6b73505
  namespace: default
spec:
  template:
    spec:
      iamInstanceProfile: nodes.cluster-api-provider-aws.sigs.k8s.io
      instanceMetadataOptions:
        httpPutResponseHopLimit: 2
        httpTokens: required
      instanceType: t3.large
      rootVolume:
        size: 80
      sshKeyName: ""
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-567dbd48
  namespace: default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
          name: "{{ ds.meta_data.local_hostname }}"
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
          name: cloud-workers-567dbd48
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: cloud-workers-f6b73505
      version: v1.35.2
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-batch-afb2b972
  namespace: default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
          - name: node-labels
            value: tier=batch
          name: "{{ ds.meta_data.local_hostname }}"
          taints:
          - effect: NoSchedule
            key: dedicated
            value: batch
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
          name: cloud-batch-afb2b972
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AWSMachineTemplate
        name: cloud-workers-f6b73505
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
    nodeStartupTimeoutSeconds: 1200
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
