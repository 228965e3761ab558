internal import EaselHostPlan
package import EaselModel

/// Decides whether Easel can manage a watched cluster without losing a setting, and with which definition.
package struct ManagementProposal: Sendable {
  private let watch: WatchProposal
  private let members: [(node: FoundCluster.Node, host: FoundHost)]
  package private(set) var spec: Cluster.Spec
  /// What it cannot keep, a sentence each. Any of them refuses the change.
  package private(set) var obstacles: [String] = []

  private var found: FoundCluster { watch.found }
  private var planes: [(node: FoundCluster.Node, host: FoundHost)] { members.filter(\.node.isControlPlane) }

  /// - Parameter hosts: by the names of their nodes.
  package init(_ watch: WatchProposal, hosts: [String: FoundHost], patchDirectory: String?) {
    self.watch = watch
    members = watch.nodes.compactMap { node in
      guard var host = hosts[node.name] else { return nil }
      // kubeadm applies no other patches on a worker.
      if !node.isControlPlane { host.patches = host.patches.filter { $0.key.hasPrefix("kubeletconfiguration") } }
      return (node, host)
    }
    spec = watch.spec
    spec.origin?.patchDirectory = patchDirectory
    spec.origin?.oldestContainerd = members.contains { $0.host.containerdConfigVersion > 2 } ? "2.0.0" : nil
    let unshared = differing(\.patches)
    spec.origin?.unsharedPatches = unshared.isEmpty ? nil : unshared
    obstacles = Self.obstacles(in: watch) + grouped(\.obstacles)
    if let directory = patchDirectory, members.count == watch.nodes.count,
      members.allSatisfy({ $0.host.patchDirectory == nil })
    {
      obstacles.append("no member has patches in \(directory)")
    }
    takeSettings()
  }

  /// Those that need no look at the hosts.
  package static func obstacles(in watch: WatchProposal) -> [String] {
    let (found, version) = (watch.found, watch.spec.kubernetesVersion)
    var obstacles: [String] = []
    func nodes(_ problem: String, where matches: (FoundCluster.Node) -> Bool) {
      let names = found.nodes.filter(matches).map(\.name)
      if !names.isEmpty { obstacles.append("\(abridged(names, limit: 8)): \(problem)") }
    }
    if !version.isSupported || found.version != "\(version)" {
      obstacles.append(
        "it runs \(found.version), and Easel manages the project's own releases of \(KubernetesMinor.range)")
    }
    if !found.externalEtcd.isEmpty {
      obstacles.append("its etcd is outside the cluster, and Easel runs etcd only on the control planes")
    } else if !found.externalKeys.isEmpty {
      obstacles.append(
        "the control planes lack \(found.externalKeys.joined(separator: ", ")), with which Easel issues certificates")
    } else if let problem = found.etcdProblem {
      obstacles.append("etcd does not respond: \(problem)")
    }
    if (found.podNetworks + found.serviceNetworks).contains(where: { $0.contains(":") }) {
      obstacles.append("it has IPv6 networks, and Easel gives nodes only IPv4")
    }
    if found.networkDaemonSet == nil {
      obstacles.append(
        "no DaemonSet writes /etc/cni/net.d, so a new node would have no pod network: install one that does")
    }
    nodes("the site does not reach its host") { node in !watch.nodes.contains { $0.name == node.name } }
    nodes("its node is not Ready") { !$0.isReady }
    nodes("its runtime is not containerd") { !$0.runtime.hasPrefix("containerd:") }
    nodes("Cluster API manages it; adopt the cluster with --management or --kubeconfig", where: \.belongsToClusterAPI)
    let required = KubeadmRules(version: version).controlPlaneTaints
    nodes("it lacks the taint \(required.joined(separator: " or ")), and Easel gives all control planes the same") {
      $0.isControlPlane && watch.spec.controlPlane.schedulable != true
        && !Set(required).isSubset(of: WatchProposal.roleTaints(of: $0))
    }
    return obstacles
  }

  private mutating func takeSettings() {
    var settings = ClusterConfiguration(found.configuration ?? .null).settings
    for part in ClusterConfiguration.components {
      for name in Set(planes.flatMap { ($0.host.flags[part.rawValue] ?? [:]).keys }).sorted() {
        let values = Set(planes.map { $0.host.flags[part.rawValue]?[name] })
        if values.count > 1 {
          let edited = planes.filter { $0.host.flags[part.rawValue]?[name] != nil }.map(\.node.name)
          obstacles.append(
            "--\(name) of \(Self.name(of: part)) is not the same on all control planes; it was edited on \(edited.joined(separator: ", "))"
          )
        }
        settings[flagsOf: part][name] = values.first ?? nil
      }
    }
    let volumes = Set(planes.map { Set($0.host.volumes) })
    if volumes.count > 1 { obstacles.append("the API server has other volumes on some control planes") }
    settings.apiServer.extraVolumes += planes.first?.host.volumes ?? []
    for index in settings.apiServer.extraVolumes.indices where !settings.apiServer.extraVolumes[index].readOnly {
      // Without a type, Easel would demand a directory.
      settings.apiServer.extraVolumes[index].pathType = settings.apiServer.extraVolumes[index].pathType ?? ""
    }
    let known = settings.apiServer.certSANs + [Endpoint(found.endpoint)?.host ?? ""]
    settings.apiServer.certSANs += (planes.first?.host.certificateNames ?? []).filter { name in
      !known.contains(name) && planes.allSatisfy { $0.host.certificateNames.contains(name) } && !name.contains(":")
    }
    settings.kubelet.extraArgs = (members.first?.host.kubeletFlags ?? [:]).filter { name, value in
      members.allSatisfy { $0.host.kubeletFlags[name] == value }
    }
    spec.settings = settings
    obstacles += SettingsValidation.check(NodeSettings(spec)).map { "\($0.field ?? "a setting"): \($0.message)" }
  }

  private static func name(of part: NodeSettings.Part) -> String {
    StaticPod.all.first { $0.part == part }?.name ?? "the kubelet"
  }

  /// Each sentence once, after the nodes that have it.
  private func grouped(_ sentences: (FoundHost) -> [String]) -> [String] {
    var order: [String] = []
    for sentence in members.flatMap({ sentences($0.host) }) where !order.contains(sentence) { order.append(sentence) }
    return order.map { sentence in
      "\(abridged(members.filter { sentences($0.host).contains(sentence) }.map(\.node.name), limit: 8)): \(sentence)"
    }
  }

  /// The names whose digests are empty, or not the same on all members of a role.
  private func differing(_ digests: (FoundHost) -> [String: String]) -> [String] {
    let roles = Dictionary(grouping: members, by: \.node.isControlPlane).values
    let names = roles.flatMap { group in
      group.flatMap { digests($0.host).keys }.filter { name in
        let values = Set(group.map { digests($0.host)[name] })
        return values.count > 1 || values == [""]
      }
    }
    return Set(names).sorted()
  }

  // MARK: The plan

  package var sections: [PlanSection] {
    [
      PlanSection("Kept", kept), PlanSection("Easel will own", owned), PlanSection("Stays yours", yours),
      PlanSection("Limits", limits),
    ].map { PlanSection($0.title, $0.lines.map { ProbeOutput.plain($0[...]) }) }
  }

  private var kept: [String] {
    let settings = spec.settings
    var lines = ["the endpoint \(found.endpoint), and the rest of the ConfigMaps kubeadm-config and kubelet-config"]
    for part in ClusterConfiguration.components + [.kubelet] where !settings[flagsOf: part].isEmpty {
      lines.append("flags of \(Self.name(of: part)): \(settings[flagsOf: part].keys.sorted().joined(separator: ", "))")
    }
    if !settings.apiServer.extraVolumes.isEmpty {
      lines.append(
        "volumes of the API server: \(settings.apiServer.extraVolumes.map(\.hostPath).joined(separator: ", "))")
    }
    if !settings.apiServer.certSANs.isEmpty {
      lines.append("names in its certificate: \(settings.apiServer.certSANs.joined(separator: ", "))")
    }
    lines += grouped { $0.patchDirectory.map { ["the patches in \($0), as copies in \(Paths.patches)"] } ?? [] }
    lines += grouped { $0.edits.map { "the edits of \($0), as a patch" } }
    for pool in spec.pools where !pool.labels.isEmpty || !pool.taints.isEmpty {
      let marks = pool.labels.sorted(by: <).map { "\($0)=\($1)" } + pool.taints.map(\.text)
      lines.append("labels and taints, as the pool \(pool.name): \(marks.joined(separator: ", "))")
    }
    let files = Set(members.flatMap { $0.host.files.filter { !$0.value.isEmpty }.keys }).sorted()
    return lines + files.map { "\($0), which new hosts get too" }
  }

  private var owned: [String] {
    let programs = InstallLayout.standard.binaries
    let kubelets = grouped { host in
      guard host.kubeletProgram != "\(programs)/kubelet" else { return [] }
      let rest = host.isPackaged ? "; its package stays, and no longer affects the cluster" : ""
      return ["from its next start on, the kubelet runs as a copy of \(host.kubeletProgram) in \(programs)\(rest)"]
    }
    return [
      "the ConfigMap kubeadm-config, which gets the flags and volumes above, and the namespace easel-system",
      "kubeadm, kubectl, crictl and etcdctl in \(programs): it overwrites programs of these names",
    ] + kubelets + [
      "the kubelet's unit in /etc/systemd/system with a drop-in, and /etc/easel"
        + (found.endpointAddress == nil ? "" : "; a block for the endpoint in /etc/hosts"),
      "the static pods, the certificates and the kubelet's configuration, from the next upgrade or repair on",
      "repairs and renewals, as far as the site's automation allows them",
      "after an abort, the cluster is watched again, and the hosts keep the programs and units that they have got",
    ]
  }

  private var yours: [String] {
    [
      "the pod network (\(found.networkDaemonSet ?? "")), and the ConfigMaps of CoreDNS and kube-proxy",
      "containerd's configuration with its registries, /etc/default/kubelet, and the labels of the control planes",
    ]
  }

  private var limits: [String] {
    var lines = [
      "members cannot change their addresses; replace them instead",
      "a new or replaced member gets only what is listed as kept: no other files, packages, mounts, kernel parameters or firewall rules, "
        + "no annotations of a node, and no labels or taints of a control plane",
      "upgrades and new members do not get later edits of the manifests or of the kubelet's configuration: make those in \(Paths.patches) too, "
        + "in files with 0a after the target, such as kube-apiserver0a-audit.yaml",
      "as with kubeadm by hand, an upgrade writes the Deployment coredns and the DaemonSet kube-proxy again, without your changes",
    ]
    if spec.origin?.lacksEndpoint == true {
      lines.append("kubeadm joins no further control plane, as the cluster has no controlPlaneEndpoint")
    }
    if let holder = planes.first(where: { $0.node.address == Endpoint(found.endpoint)?.host }) {
      lines.append("the endpoint is the address of \(holder.node.name), which therefore cannot be removed or replaced")
    }
    if spec.origin?.endpointFollowsMembers == true {
      lines.append(
        "only on the members does the endpoint's name follow the control planes: change your DNS before you remove the one that it names"
      )
    }
    let repository = found.configuration?.imageRepository.string ?? ""
    if !["", "registry.k8s.io", "k8s.gcr.io"].contains(repository) {
      lines.append("upgrades and new hosts pull Kubernetes' images from \(repository), which must have them")
    }
    if members.contains(where: \.host.requestsServingCertificate) {
      lines.append("new kubelets ask the cluster for their serving certificates, which Easel does not approve")
    }
    lines += (spec.origin?.unsharedPatches ?? []).map {
      "the patch \($0) is for single hosts, so new ones do not get it"
    }
    lines += differing { $0.files.filter { !$0.value.isEmpty } }.map {
      "\($0) differs between members; a new host gets that of the first one of its role"
    }
    lines += grouped { host in
      host.files.filter(\.value.isEmpty).keys.sorted().map { "\($0) describes one node, so new hosts do not get it" }
    }
    let shared = spec.settings.kubelet.extraArgs
    return lines
      + grouped { host in
        let own = host.kubeletFlags.keys.filter { shared[$0] == nil }.sorted()
        return own.isEmpty ? [] : ["new hosts do not get these flags of its kubelet: \(own.joined(separator: ", "))"]
      }
  }
}
