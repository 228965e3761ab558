internal import EaselModel

extension AgentManifests {
  /// What the agent may do. `docs/reference/cluster-agent.md` gives the reason of each rule.
  static let permissions = """
    apiVersion: v1
    kind: ServiceAccount
    metadata: {name: easel-agent, namespace: easel-system}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRole
    metadata: {name: easel-agent}
    rules:
      # Add-ons can consist of any kind, including their own roles.
      - {apiGroups: ['*'], resources: ['*'], verbs: [get, list, watch, create, update, patch, delete]}
      - {apiGroups: [rbac.authorization.k8s.io], resources: [roles, clusterroles], verbs: [escalate, bind]}
    ---
    apiVersion: rbac.authorization.k8s.io/v1
    kind: ClusterRoleBinding
    metadata: {name: easel-agent}
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: easel-agent}
    subjects:
      - {kind: ServiceAccount, name: easel-agent, namespace: easel-system}

    """

  /// The agent itself. It needs neither a pod network nor a service address, because it may have to install them.
  static func program(cluster: String, replicas: Int, image: String, isUploaded: Bool) -> String {
    """
    apiVersion: apps/v1
    kind: Deployment
    metadata:
      name: easel-agent
      namespace: easel-system
      labels: {app.kubernetes.io/name: easel-agent}
    spec:
      replicas: \(replicas)
      selector: {matchLabels: {app.kubernetes.io/name: easel-agent}}
      template:
        metadata:
          labels: {app.kubernetes.io/name: easel-agent}
        spec:
          serviceAccountName: easel-agent
          hostNetwork: true
          dnsPolicy: Default
          priorityClassName: system-cluster-critical
          nodeSelector: {node-role.kubernetes.io/control-plane: ''}
          tolerations:
            - {key: node-role.kubernetes.io/control-plane, operator: Exists}
            - {key: node-role.kubernetes.io/master, operator: Exists}
            - {key: node.kubernetes.io/not-ready, operator: Exists}
            - {key: node.kubernetes.io/network-unavailable, operator: Exists}
            - {key: node.cloudprovider.kubernetes.io/uninitialized, operator: Exists}
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
                - weight: 100
                  podAffinityTerm:
                    topologyKey: kubernetes.io/hostname
                    labelSelector: {matchLabels: {app.kubernetes.io/name: easel-agent}}
          securityContext: {runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, fsGroup: 65534}
          containers:
            - name: agent
              image: \(JSON.string(image).text)
              imagePullPolicy: \(isUploaded ? "Never" : "IfNotPresent")
              args: [cluster-agent, run, \(JSON.string(cluster).text)]
              env:
                - {name: POD_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
                # The API server of its own node.
                - {name: KUBERNETES_SERVICE_HOST, valueFrom: {fieldRef: {fieldPath: status.hostIP}}}
                - {name: KUBERNETES_SERVICE_PORT, value: '6443'}
              resources:
                requests: {cpu: 10m, memory: 40Mi}
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: {drop: [ALL]}
              volumeMounts:
                - {name: tmp, mountPath: /tmp}
          volumes:
            # Values of charts can contain secrets: they stay in memory.
            - {name: tmp, emptyDir: {medium: Memory}}

    """
  }
}
