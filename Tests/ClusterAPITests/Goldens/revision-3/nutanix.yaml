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
    kind: NutanixCluster
    name: cloud
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixCluster
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud
  namespace: default
spec:
  controlPlaneEndpoint:
    host: 192.0.2.10
    port: 6443
  prismCentral:
    address: prism.example.com
    credentialRef:
      kind: Secret
      name: cloud-credentials
    port: 9440
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: NutanixMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-control-plane-8380e487
  namespace: default
spec:
  template:
    spec:
      bootType: uefi
      cluster:
        name: PE1
        type: name
      image:
        name: ubuntu-2404-kube-v1.35.2
        type: name
      memorySize: "8Gi"
      subnet:
      - name: vlan0
        type: name
      systemDiskSize: "60Gi"
      vcpuSockets: 2
      vcpusPerSocket: 1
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
    files:
    - content: "apiVersion: v1\nkind: Pod\nmetadata:\n  name: kube-vip\n  namespace: kube-system\nspec:\n  hostNetwork: true\n  hostAliases:\n  - hostnames: [kubernetes]\n    ip: 127.0.0.1\n  containers:\n  - name: kube-vip\n    image: ghcr.io/kube-vip/kube-vip:v1.0.3\n    args: [manager]\n    env:\n    - {name: address, value: \"192.0.2.10\"}\n    - {name: port, value: \"6443\"}\n    - {name: vip_arp, value: \"true\"}\n    - {name: cp_enable, value: \"true\"}\n    - {name: cp_namespace, value: kube-system}\n    - {name: vip_leaderelection, value: \"true\"}\n    - {name: vip_leaseduration, value: \"15\"}\n    - {name: vip_renewdeadline, value: \"10\"}\n    - {name: vip_retryperiod, value: \"2\"}\n    securityContext:\n      capabilities: {add: [NET_ADMIN, NET_RAW]}\n    volumeMounts:\n    - {name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}\n  volumes:\n  - name: kubeconfig\n    hostPath:\n      path: /etc/kubernetes/admin.conf\n      type: FileOrCreate\n"
      owner: root:root
      path: /etc/kubernetes/manifests/kube-vip.yaml
      permissions: "0644"
    initConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data.hostname }}"
    joinConfiguration:
      nodeRegistration:
        kubeletExtraArgs:
        - name: cloud-provider
          value: external
        name: "{{ ds.meta_data.hostname }}"
    postKubeadmCommands:
    - 'if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i ''s#path: /etc/kubernetes/super-admin.conf#path: /etc/kubernetes/admin.conf#'' /etc/kubernetes/manifests/kube-vip.yaml; fi'
    preKubeadmCommands:
    - 'if [ -f /run/kubeadm/kubeadm.yaml ]; then sed -i ''s#path: /etc/kubernetes/admin.conf#path: /etc/kubernetes/super-admin.conf#'' /etc/kubernetes/manifests/kube-vip.yaml; fi'
  machineTemplate:
    spec:
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: NutanixMachineTemplate
        name: cloud-control-plane-8380e487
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
kind: NutanixMachineTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-8380e487
  namespace: default
spec:
  template:
    spec:
      bootType: uefi
      cluster:
        name: PE1
        type: name
      image:
        name: ubuntu-2404-kube-v1.35.2
        type: name
      memorySize: "8Gi"
      subnet:
      - name: vlan0
        type: name
      systemDiskSize: "60Gi"
      vcpuSockets: 2
      vcpusPerSocket: 1
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-workers-17048dd3
  namespace: default
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: cloud-provider
            value: external
          name: "{{ ds.meta_data.hostname }}"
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
          name: cloud-workers-17048dd3
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: NutanixMachineTemplate
        name: cloud-workers-8380e487
      version: v1.35.2
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  labels:
    cluster.x-k8s.io/cluster-name: cloud
  name: cloud-batch-959c277f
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
          name: "{{ ds.meta_data.hostname }}"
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
          name: cloud-batch-959c277f
      clusterName: cloud
      deletion:
        nodeDeletionTimeoutSeconds: 60
        nodeVolumeDetachTimeoutSeconds: 600
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: NutanixMachineTemplate
        name: cloud-workers-8380e487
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
