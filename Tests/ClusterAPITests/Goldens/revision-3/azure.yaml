apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureClusterIdentity
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
    clusterctl.cluster.x-k8s.io/move-hierarchy: "true"
  name: cloud
  namespace: default
spec:
  allowedNamespaces:
    list:
    - default
  clientID: "00000000-0000-0000-0000-000000000003"
  clientSecret:
    name: cloud-credentials
    namespace: default
  tenantID: "00000000-0000-0000-0000-000000000002"
  type: ServicePrincipal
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
    kind: AzureCluster
    name: cloud
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureCluster
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud
  namespace: default
spec:
  identityRef:
    apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
    kind: AzureClusterIdentity
    name: cloud
    namespace: default
  location: westeurope
  networkSpec:
    subnets:
    - name: control-plane-subnet
      role: control-plane
    - name: node-subnet
      role: node
    vnet:
      name: cloud-vnet
  resourceGroup: cloud
  subscriptionID: "00000000-0000-0000-0000-000000000001"
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane-cf7cb4ab
  namespace: default
spec:
  template:
    spec:
      osDisk:
        diskSizeGB: 128
        managedDisk:
          storageAccountType: Premium_LRS
        osType: Linux
      vmSize: Standard_D2s_v5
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
        - name: allocate-node-cidrs
          value: "false"
        - name: cloud-provider
          value: external
      dns:
        imageTag: v1.13.1
    files:
    - contentFrom:
        secret:
          key: control-plane-azure.json
          name: cloud-control-plane-cf7cb4ab-azure-json
      owner: root:root
      path: /etc/kubernetes/azure.json
      permissions: "0600"
    initConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data[\"local_hostname\"] }}"
      timeouts:
        controlPlaneComponentHealthCheckSeconds: 1200
    joinConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data[\"local_hostname\"] }}"
      timeouts:
        controlPlaneComponentHealthCheckSeconds: 1200
  machineTemplate:
    spec:
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: cloud-control-plane-cf7cb4ab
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
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: AzureMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-cf7cb4ab
  namespace: default
spec:
  template:
    spec:
      osDisk:
        diskSizeGB: 128
        managedDisk:
          storageAccountType: Premium_LRS
        osType: Linux
      vmSize: Standard_D2s_v5
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-74029a3f
  namespace: default
spec:
  template:
    spec:
      files:
      - contentFrom:
          secret:
            key: worker-node-azure.json
            name: cloud-workers-cf7cb4ab-azure-json
        owner: root:root
        path: /etc/kubernetes/azure.json
        permissions: "0600"
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
          name: "{{ ds.meta_data[\"local_hostname\"] }}"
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
          name: cloud-workers-74029a3f
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: cloud-workers-cf7cb4ab
      version: v1.35.2
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-batch-f30de554
  namespace: default
spec:
  template:
    spec:
      files:
      - contentFrom:
          secret:
            key: worker-node-azure.json
            name: cloud-workers-cf7cb4ab-azure-json
        owner: root:root
        path: /etc/kubernetes/azure.json
        permissions: "0600"
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
          - name: node-labels
            value: tier=batch
          name: "{{ ds.meta_data[\"local_hostname\"] }}"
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
          name: cloud-batch-f30de554
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: AzureMachineTemplate
        name: cloud-workers-cf7cb4ab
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
