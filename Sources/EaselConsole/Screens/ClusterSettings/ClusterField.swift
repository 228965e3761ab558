internal import EaselTerminal

/// A field of a cluster's spec, and how the console changes it. The forms and docs/reference/cluster-fields.md are made from these.
struct ClusterField: Sendable {
  enum Editor {
    /// It has a page of its own; nil if Easel sets it.
    case action(ActionID?)
    case form(ClusterSection.Kind, _ label: String, FieldSyntax)
  }

  /// Below `spec`; `[]` stands for an entry of a list.
  let path: String
  let editor: Editor
  let help: String
  let isPermanent: Bool

  private init(_ path: String, _ editor: Editor, _ help: String, isPermanent: Bool = false) {
    (self.path, self.editor, self.help, self.isPermanent) = (path, editor, help, isPermanent)
  }

  static let all = [
    ClusterField(
      "mode", .action("cluster.create"), tr("agent, appliance or controller. The default is agent."), isPermanent: true),
    ClusterField(
      "image", .action("cluster.upgrade"),
      tr("In appliance mode, the system image of the boxes, with its name and version.")),
    ClusterField(
      "profile", .action("cluster.change-profile"),
      tr("The name and version of the profile. Only the version can change.")),
    ClusterField(
      "addOnProfiles", .action("cluster.change-profile"),
      tr("Profiles whose layers are installed after those of profile, in order.")),
    ClusterField(
      "allowUntested", .action(nil),
      tr("Lets kubernetesVersion be of the minor after the newest known one. --allow-untested sets it.")),
    ClusterField(
      "kubernetesVersion", .action("cluster.upgrade"),
      tr("An exact version such as v1.34.2. It rises by at most one minor version at a time.")),
    ClusterField(
      "network.podCIDR", .action("cluster.create"), tr("The addresses of pods. The default is 10.244.0.0/16."),
      isPermanent: true),
    ClusterField(
      "network.serviceCIDR", .action("cluster.create"), tr("The addresses of services. The default is 10.96.0.0/12."),
      isPermanent: true),
    ClusterField(
      "controlPlane.replicas", .action("cluster.scale"),
      tr("The number of control planes: 1, 3, 5 or 7. The default is 1.")),
    ClusterField(
      "controlPlane.endpoint", .action("cluster.create"),
      tr("host:port of the API. The default is a name that Easel keeps in /etc/hosts of the members."),
      isPermanent: true),
    ClusterField(
      "infrastructure.environment", .action("cluster.create"),
      tr("In controller mode, where the machines are created, such as aws."), isPermanent: true),
    ClusterField(
      "infrastructure.account", .action("cluster.create"), tr("The account in that environment."), isPermanent: true),
    ClusterField(
      "infrastructure.management", .action("cluster.create"), tr("The management cluster that creates the machines."),
      isPermanent: true),
    ClusterField(
      "infrastructure.paused", .action("cluster.pause"),
      tr("While it is true, Cluster API creates, replaces and deletes no machine.")),
    ClusterField(
      "infrastructure.rolloutAfter", .action("cluster.renew"),
      tr("Control planes that are older than this time are replaced.")),
    ClusterField("infrastructure.revision", .action(nil), tr("The revision of the generated objects.")),
    ClusterField("infrastructure.machineRevision", .action(nil), tr("The revision of what machines are made from.")),
    ClusterField(
      "infrastructure.networkPorts", .action(nil), tr("The ports of the profile's network layers, for the firewall.")),
    ClusterField(
      "infrastructure.osLayer", .action(nil), tr("The profile's os layer; another one replaces the machines.")),
    ClusterField("infrastructure.osLayerImage", .action(nil), tr("The image that this layer has for the environment.")),
    ClusterField("settings.registries[].loginRevision", .action(nil), tr("It rises when the login is replaced.")),
    ClusterField(
      "controlPlane.hosts", .form(.controlPlane, tr("Hosts"), .list),
      tr("Preferred hosts for new control planes, in order. The rest are chosen from the free hosts.")),
    ClusterField(
      "controlPlane.schedulable", .form(.controlPlane, tr("Run workloads"), .flag),
      tr("Whether workloads run on control planes. It is true for a new cluster without workers.")),
    ClusterField(
      "controlPlane.virtualIP", .form(.controlPlane, tr("Virtual IP"), .text),
      tr("A free address of the control planes' subnet, at which the API responds when any one of them fails.")),
    ClusterField(
      "pools[].name", .form(.pool, tr("Name"), .text),
      tr("The name of a group of workers with the same labels, taints and rollout.")),
    ClusterField("pools[].replicas", .form(.pool, tr("Machines"), .number), tr("The number of machines in the pool.")),
    ClusterField(
      "pools[].maxReplicas", .form(.pool, tr("At most"), .number),
      tr("In controller mode, the cluster autoscaler may add machines up to this number.")),
    ClusterField("pools[].hosts", .form(.pool, tr("Hosts"), .list), tr("Preferred hosts for the pool, in order.")),
    ClusterField("pools[].labels", .form(.pool, tr("Labels"), .pairs), tr("Labels of the pool's nodes.")),
    ClusterField(
      "pools[].taints", .form(.pool, tr("Taints"), .taints),
      tr("Only pods that tolerate these taints are scheduled on the pool's nodes.")),
    ClusterField(
      "pools[].rollout.maxUnavailable", .form(.pool, tr("Max unavailable"), .number),
      tr("How many machines may be unavailable during an upgrade. The default is 1, and 0 in controller mode.")),
    ClusterField(
      "pools[].rollout.drainTimeoutSeconds", .form(.pool, tr("Drain timeout"), .number),
      tr("Seconds after which a drain is reported as blocked. The default is 300.")),
    ClusterField(
      "settings.registries[].host", .form(.registry, tr("Host"), .text),
      tr("The registry as it is written in the names of images, such as docker.io.")),
    ClusterField(
      "settings.registries[].mirrors", .form(.registry, tr("Mirrors"), .list),
      tr(
        "URLs that are tried in order before the registry. A mirror's CA and login belong in an entry for its own host."
      )),
    ClusterField(
      "settings.registries[].ca", .form(.registry, tr("CA file"), .file),
      tr("Certificates in PEM that are trusted for this host.")),
    ClusterField(
      "settings.registries[].plainHTTP", .form(.registry, tr("Without TLS"), .flag),
      tr("Whether the registry is reached by plain HTTP.")),
    ClusterField(
      "settings.registries[].login", .form(.registry, tr("Needs a login"), .flag),
      tr("Whether the registry needs a user and a password, which the site stores encrypted.")),
    ClusterField(
      "settings.proxy.http", .form(.network, tr("HTTP proxy"), .text),
      tr("The URL of the proxy for image pulls over HTTP.")),
    ClusterField(
      "settings.proxy.https", .form(.network, tr("HTTPS proxy"), .text),
      tr("The URL of the proxy for image pulls over HTTPS.")),
    ClusterField(
      "settings.proxy.noProxy", .form(.network, tr("No proxy for"), .list),
      tr("Hosts, domains and networks that are reached without the proxy.")),
    ClusterField(
      "settings.proxy.login", .form(.network, tr("Proxy needs a login"), .flag),
      tr("Whether the proxy needs a login, which is a secret of the site.")),
    ClusterField("settings.proxy.loginRevision", .action(nil), tr("Easel raises it when the login is replaced.")),
    ClusterField(
      "settings.dns.upstreams", .form(.network, tr("DNS servers"), .list),
      tr("Up to three addresses that CoreDNS forwards to. The default is the host's resolv.conf.")),
    ClusterField(
      "settings.kubelet.config", .form(.nodes, tr("Kubelet config"), .json), tr("Fields of KubeletConfiguration.")),
    ClusterField(
      "settings.kubelet.extraArgs", .form(.nodes, tr("Kubelet flags"), .pairs),
      tr("Flags of the kubelet, without their dashes.")),
    ClusterField(
      "settings.containerd.config", .form(.nodes, tr("containerd config"), .json),
      tr("Tables and keys that are merged into containerd's config.toml.")),
    ClusterField(
      "settings.images", .form(.nodes, tr("Images"), .list), tr("Images that every node gets from the site's content.")),
    ClusterField(
      "settings.apiServer.extraArgs", .form(.apiServer, tr("Flags"), .pairs),
      tr("Flags of the API servers, without their dashes.")),
    ClusterField(
      "settings.apiServer.certSANs", .form(.apiServer, tr("Further names"), .list),
      tr("Further names and addresses in the API servers' certificate.")),
    ClusterField(
      "settings.apiServer.extraVolumes[].name", .form(.volume, tr("Name"), .text),
      tr("The name of a path of the control-plane hosts that the API server sees.")),
    ClusterField(
      "settings.apiServer.extraVolumes[].hostPath", .form(.volume, tr("On the host"), .text),
      tr("The path on each control-plane host.")),
    ClusterField(
      "settings.apiServer.extraVolumes[].mountPath", .form(.volume, tr("In the API server"), .text),
      tr("The path in the API server's container.")),
    ClusterField(
      "settings.apiServer.extraVolumes[].readOnly", .form(.volume, tr("Read-only"), .flag),
      tr("Whether the API server can only read it. Then the path must exist.")),
    ClusterField(
      "settings.apiServer.extraVolumes[].pathType", .action(nil),
      tr("The type of the hostPath, as an adopted cluster had it.")),
    ClusterField(
      "settings.scheduler.extraArgs", .form(.components, tr("Scheduler flags"), .pairs),
      tr("Flags of the schedulers, without their dashes.")),
    ClusterField(
      "settings.controllerManager.extraArgs", .form(.components, tr("Controller manager flags"), .pairs),
      tr("Flags of the controller managers, without their dashes.")),
    ClusterField(
      "settings.etcd.extraArgs", .form(.components, tr("etcd flags"), .pairs),
      tr("Flags of etcd's members, without their dashes.")),
    ClusterField(
      "settings.kubeProxy.config", .form(.components, tr("kube-proxy config"), .json),
      tr("Fields of KubeProxyConfiguration.")),
    ClusterField(
      "settings.files[].path", .form(.file, tr("Path"), .text),
      tr("The absolute path of a text file on the hosts. A component whose flag names it gets it mounted.")),
    ClusterField(
      "settings.files[].content", .form(.file, tr("Content from"), .file),
      tr("Its text, which is no secret. The console reads it from a local file.")),
    ClusterField(
      "settings.files[].mode", .form(.file, tr("Mode"), .text),
      tr("Its permissions in octal, by default 0644. In YAML they need quotes.")),
    ClusterField(
      "settings.files[].role", .form(.file, tr("Only on"), .text),
      tr("control-plane or worker. The default is all hosts.")),
    ClusterField(
      "settings.encryptSecrets", .form(.security, tr("Encrypt Secrets"), .flag),
      tr("Encrypts Secrets in etcd, for good. On hosts it is the default; in controller mode, set it at creation.")),
    ClusterField(
      "settings.hardened", .form(.security, tr("Hardened"), .flag),
      tr("Adds the audit log and the other settings of the CIS benchmark.")),
    ClusterField(
      "variables", .form(.variables, tr("Variables"), .pairs),
      tr("The values of the profile's variables, except masked ones, which are secrets of the site.")),
    ClusterField(
      "infrastructure.values", .form(.environment, tr("Values"), .pairs),
      tr("The values of the environment's fields, such as its region.")),
    ClusterField(
      "infrastructure.patches", .form(.environment, tr("Patches"), .json),
      tr("A list of changes to the generated Cluster API objects.")),
    ClusterField(
      "maintenance.windows", .form(.maintenance, tr("Windows"), .windows),
      tr("The weekly times at which scheduled changes may disrupt nodes.")),
    ClusterField(
      "maintenance.timeZone", .form(.maintenance, tr("Time zone"), .timeZone),
      tr("The time zone of the windows, such as Europe/Berlin. The default is UTC.")),
    ClusterField(
      "maintenance.patchCommand", .form(.maintenance, tr("Patch command"), .text),
      tr("In agent mode, the shell command that updates the packages of a host. It runs as root.")),
    ClusterField(
      "maintenance.checkPods", .form(.maintenance, tr("Check pods"), .optOut),
      tr("Whether the check starts pods to test the pod network and DNS. The default is true.")),
    ClusterField("origin", .action(nil), tr("What Easel has found out about a cluster that kubeadm has made.")),
  ]
}
