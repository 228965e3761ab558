internal import EaselModel

/// The address of the API servers where the environment has no load balancer: the control planes pass it to each other.
extension Environment.Node {
  private static let manifest = "/etc/kubernetes/manifests/kube-vip.yaml"
  /// Exists only on the machine that initializes the control plane.
  private static let isFirst = "[ -f /run/kubeadm/kubeadm.yaml ]"

  mutating func shareAddress(of cluster: Blueprint) {
    // With kube-vip's own 5, 3 and 1 s, a slow etcd makes the address move. These are those of the providers' templates.
    let lease = cluster.machineRevision < 2 ? [] : [("leaseduration", 15), ("renewdeadline", 10), ("retryperiod", 2)]
    let variables = lease.map { "\n    - {name: vip_\($0), value: \"\($1)\"}" }.joined()
    let manifest: JSON = [
      "path": .string(Self.manifest), "owner": "root:root", "permissions": "0644",
      "content": .string(Self.pod(cluster.text("controlPlaneAddress"), variables)),
    ]
    files = { role, _ in role == .controlPlane ? [manifest] : [] }
    // Until kubeadm init has ended, admin.conf has no rights (kube-vip#684).
    preKubeadmCommands.append(Self.replaceConfig("admin.conf", "super-admin.conf"))
    postKubeadmCommands.append(Self.replaceConfig("super-admin.conf", "admin.conf"))
  }

  private static func replaceConfig(_ old: String, _ new: String) -> String {
    "if \(isFirst); then sed -i 's#path: /etc/kubernetes/\(old)#path: /etc/kubernetes/\(new)#' \(manifest); fi"
  }

  private static func pod(_ address: String, _ variables: String) -> String {
    """
    apiVersion: v1
    kind: Pod
    metadata:
      name: kube-vip
      namespace: kube-system
    spec:
      hostNetwork: true
      hostAliases:
      - hostnames: [kubernetes]
        ip: 127.0.0.1
      containers:
      - name: kube-vip
        image: ghcr.io/kube-vip/kube-vip:v1.0.3
        args: [manager]
        env:
        - {name: address, value: "\(address)"}
        - {name: port, value: "6443"}
        - {name: vip_arp, value: "true"}
        - {name: cp_enable, value: "true"}
        - {name: cp_namespace, value: kube-system}
        - {name: vip_leaderelection, value: "true"}\(variables)
        securityContext:
          capabilities: {add: [NET_ADMIN, NET_RAW]}
        volumeMounts:
        - {name: kubeconfig, mountPath: /etc/kubernetes/admin.conf}
      volumes:
      - name: kubeconfig
        hostPath:
          path: /etc/kubernetes/admin.conf
          type: FileOrCreate

    """
  }
}
