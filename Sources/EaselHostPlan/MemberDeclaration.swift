/// What Easel and kubeadm put on a member's host. The agent records these items as plans write them, compares them at each poll, and
/// restores them in a repair. A test fails for a plan that writes a path which is not covered here.
package enum MemberDeclaration {
  /// admin.conf has all its rights from this object.
  package static let adminBinding = "ClusterRoleBinding kubeadm:cluster-admins"

  /// The recorded state, with copies of the files.
  package static let baseline = "/var/lib/easel-baseline"
  /// Earlier versions of the recorded items, under their paths.
  package static let history = "\(baseline)/history"
  /// Copies of what a plan has overwritten, under their paths. A reset keeps them.
  package static let saved = "/var/lib/easel-saved"
  /// A line for each time that the routes unit had to restore something other than a route.
  package static let restorations = "/run/easel-plans/restorations"
  /// A link to the running agent, which plans and the pods of a check run.
  package static let agentLink = "/run/easel-agent/program"

  /// Exists once the host has become a member.
  package static let completeMark = "/etc/easel/member-complete"
  /// Exists on the members of a cluster that Easel manages, but did not create.
  package static let adoptedMark = "/etc/easel/adopted"
  /// kubeadm applies the patches in it whenever Easel runs kubeadm.
  package static let patches = "/etc/easel/patches"
  /// What a host of such a cluster has got from an earlier member, and what that has replaced.
  package static let inherited = "/etc/easel/inherited"
  /// A file for each address that the built-in network has given to a pod.
  package static let podAddresses = "/var/lib/cni/networks/easel"
  package static let manifests = "/etc/kubernetes/manifests"
  package static let staticPods = ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"]
  package static let authorities = ["ca", "front-proxy-ca", "etcd/ca"].map { "/etc/kubernetes/pki/\($0)" }

  package static let etcdData = "/var/lib/etcd"

  package static let proxyLogin = "/etc/easel/settings/proxy-login"
  package static let proxyEnvironment = "/etc/easel/settings/proxy.env"
  /// Contains the configuration with which containerd was started.
  package static let containerdStamp = "/etc/easel/containerd-running"
  /// Plans write these from the proxy's login.
  package static let proxyLoginFiles = [proxyLogin, proxyEnvironment, containerdStamp]

  /// The names of the items that are not files.
  package static let hostsBlock = "names in /etc/hosts"
  package static let imagePrefix = "image "
  package static let rulePrefix = "packet filter rule "

  /// The name under which plans run kubeadm. An API server records it as the writer of an object.
  package static let fieldManager = "easel-kubeadm"

  /// The link that starts a unit at boot.
  package static func bootLink(_ unit: String) -> String { "/etc/systemd/system/multi-user.target.wants/\(unit)" }

  /// Below /proc/sys; each must be 1.
  package static let sysctls = [
    "net/ipv4/ip_forward", "net/bridge/bridge-nf-call-iptables", "net/bridge/bridge-nf-call-ip6tables",
  ]

  /// The keys from which kubeadm issues all others, below /etc/kubernetes and in a backup's archive.
  package static let keyPairs: [(publicKey: String, privateKey: String)] =
    ["ca", "front-proxy-ca", "etcd/ca"].map { ("pki/\($0).crt", "pki/\($0).key") } + [("pki/sa.pub", "pki/sa.key")]
  /// In a backup's archive: a line for each of those keys that the cluster keeps elsewhere.
  package static let externalKeyList = "external-keys"

  /// What kubeadm writes on every control plane.
  package static let controlPlaneFiles: [String] = {
    let issued = [
      "apiserver", "apiserver-kubelet-client", "apiserver-etcd-client", "front-proxy-client", "etcd/server",
      "etcd/peer",
      "etcd/healthcheck-client",
    ].map { "/etc/kubernetes/pki/\($0)" }
    let others = ["pki/sa.key", "pki/sa.pub", "admin.conf", "controller-manager.conf", "scheduler.conf"]
    return (authorities + issued).flatMap { ["\($0).crt", "\($0).key"] } + others.map { "/etc/kubernetes/\($0)" }
      + staticPods.map { "\(manifests)/\($0).yaml" }
  }()

  /// Too large for a copy: a repair takes them from the site's content.
  package static let programs: [String] =
    [InstallLayout.standard, .readOnlyUsr].flatMap {
      ["kubeadm", "kubelet", "kubectl", "crictl", "etcdctl"].map($0.program)
    }
    + ["bridge", "host-local", "loopback", "portmap"].map { "/opt/cni/bin/\($0)" }
    + ["containerd", "containerd-shim-runc-v2", "ctr", "runc"].map { "/opt/easel/bin/\($0)" }

  /// Files and directories that are recorded if they exist when the host becomes a member.
  package static let owned: [String] = {
    let kubelet =
      ["config.yaml", "instance-config.yaml", "kubeadm-flags.env"]
      + [
        "kubelet-client-current.pem", "kubelet.crt", "kubelet.key",
      ].map { "pki/\($0)" }
    let units =
      [
        "kubelet.service", "kubelet.service.d/10-kubeadm.conf", "kubelet.service.d/20-easel.conf",
        "easel-routes.service",
        "containerd.service.d/90-easel-proxy.conf", "containerd.service.d/90-easel-config.conf",
      ] + ["kubelet", "easel-routes", "containerd"].map { "multi-user.target.wants/\($0).service" }
    let others = [
      "/etc/easel", "/etc/kubernetes/kubelet.conf", "/etc/kubernetes/super-admin.conf", "\(manifests)/kube-vip.yaml",
      "/etc/containerd/config.toml", "/etc/cni/net.d/00-easel.conflist", "/etc/sysctl.d/90-easel.conf",
      "/etc/modules-load.d/easel.conf", "/etc/NetworkManager/conf.d/90-easel.conf",
    ]
    return controlPlaneFiles + programs + others + kubelet.map { "/var/lib/kubelet/\($0)" }
      + units.map { "/etc/systemd/system/\($0)" }
  }()

  /// Files and directories that may be the user's: a file there is recorded only once a plan has changed it.
  package static let shared =
    ["/etc/kubernetes", "/etc/containerd/certs.d", "/etc/systemd/system/containerd.service"]
    + [InstallLayout.standard, .readOnlyUsr].map { $0.program("ctr") }

  package static let roots: [String] = shared + owned

  /// Whether a cluster needs the file, image or object to start, or Easel needs it to run the cluster.
  package static func isEssential(_ item: String) -> Bool {
    if item.hasPrefix(imagePrefix) { return (staticPods + ["pause"]).contains { item.contains("/\($0):") } }
    let optional = ["/super-admin.conf", "/crictl", "/NetworkManager/conf.d/90-easel.conf", "/90-easel-proxy.conf"]
    let others = [
      hostsBlock, "/etc/systemd/system/containerd.service",
      adminBinding, "ClusterRoleBinding kubeadm:node-autoapprove-certificate-rotation",
      "ConfigMap kube-system/kubeadm-config", "ConfigMap kube-system/kubelet-config",
      "ConfigMap easel-system/easel-cluster",
    ]
    // The other files there are those that the flags of a component name.
    let isConfiguration = isPath(item, in: ["/etc/kubernetes"]) && !isPath(item, in: [manifests])
    return (isConfiguration || isPath(item, in: owned + others)) && !optional.contains(where: item.hasSuffix)
  }

  /// kubeadm's own backups, and the manifests of a fenced host.
  package static let ignored = ["/etc/kubernetes/tmp", "/etc/kubernetes/fenced"]

  /// Whether a path is one of the roots, or below one.
  package static func isPath(_ path: String, in roots: [String]) -> Bool {
    roots.contains { path.hasPrefix($0) && (path.utf8.count == $0.utf8.count || path.hasPrefix($0 + "/")) }
  }
}

/// The subcommands of `easel-agent member`, which plans and polls run on a member.
package enum MemberVerb: String, Sendable, CaseIterable {
  /// Around each plan.
  case begin, end
  /// Around each step that has a `WriteScope`.
  case beginStep = "begin-step"
  case endStep = "end-step"
  /// The part of a poll that is about the host.
  case inspect
  /// The part of a poll that is about the cluster.
  case observe
  /// Succeeds if someone has written one of the given items.
  case edited
  /// With the chosen items and their digests as a JSON object. For objects, the address of an API server follows.
  case restoreItems = "restore-items"
  case acceptItems = "accept-items"
  /// For all items, as sites and agents before 1.0.0 have them.
  case restore, accept
  case restoreObjects = "restore-objects"
  case acceptObjects = "accept-objects"
  /// With the name of a key for Secrets. The first one makes it, unless its input is another host's file.
  case addKey = "add-key"
  case useKey = "use-key"
  /// Deletes a pod of CoreDNS if all run on one node.
  case spreadDNS = "spread-dns"
  /// With the folders of volumes.
  case measure
  /// With a name for what is replaced, and pairs of a PersistentVolume and its folder: puts restored data there.
  case placeVolumes = "place-volumes"
  /// With the address of an API server, and pairs of a PersistentVolume and the node that has it now.
  case bindVolumes = "bind-volumes"
  case check
  /// With the address of an API server, the name of the objects, the promises separated by commas, and the nodes.
  case checkPromises = "check-promises"
  /// In the pods of a check.
  case echo, reach, page, write
  /// With a `WatchVerb`.
  case watch
  /// With the node's name, and the directory of kubeadm's patches if it is known: prints a `FoundHost`.
  case discoverHost = "discover-host"
  /// With the same: writes the patches with which kubeadm reproduces this host's files.
  case keepSettings = "keep-settings"
  /// With a file of kubeadm's documents, and components: puts the rest of the cluster's own configuration into that file.
  case completeConfig = "complete-config"
  /// With the text of a ClusterConfiguration: prints those of its settings that the cluster's own has lost.
  case checkConfig = "check-config"
  /// With the node's name, a file of kubeadm's documents, and a component: fails if a patch would override one of its flags.
  case checkPatches = "check-patches"
  /// With a role, the node's name and the patches to leave out: prints the files that a new host of that role needs.
  case packFiles = "pack-files"
  /// Writes those files from its input; those of Kubernetes only with `all`.
  case unpackFiles = "unpack-files"
  /// Puts back what they have replaced.
  case removeFiles = "remove-files"

  package func command(_ arguments: [String] = []) -> [String] {
    [MemberDeclaration.agentLink, "member", rawValue] + arguments
  }
}

/// The subcommands of `easel-agent member watch`, for a cluster that kubeadm has made by hand. They find its ports, keys and etcd in
/// the manifests, need no other program of Easel's, and keep no baseline.
package enum WatchVerb: String, Sendable, CaseIterable {
  /// Prints a `FoundCluster`.
  case discover
  /// `HostProbe`, for this host's runtime and folders.
  case probe
  /// As the verbs of `MemberVerb`.
  case inspect, observe, check
  /// Deletes what checks have left in the cluster.
  case removeChecks = "remove-checks"
  /// As etcdctl prints them in JSON.
  case etcdStatus = "etcd-status"
  case etcdMembers = "etcd-members"
  case etcdHealth = "etcd-health"
  /// With a directory, the cluster's name, whether etcd must have a quorum, and the external keys: prints the backup's name.
  case backup

  package func command(_ arguments: [String] = []) -> [String] { MemberVerb.watch.command([rawValue] + arguments) }
}
