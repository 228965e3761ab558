/// The rules for `spec.settings` and for the control plane's `schedulable` and `virtualIP`.
package enum SettingsValidation {
  /// The errors in values that become part of files and commands on hosts.
  package static func check(_ settings: NodeSettings) -> [EaselError] {
    var findings = Findings()
    let values = settings.values
    checkRegistries(values.registries, &findings)
    checkProxy(values.proxy, &findings)
    checkUpstreams(values.dns.upstreams, &findings)
    checkKubelet(values.kubelet, &findings)
    checkAPIServer(values.apiServer, &findings)
    checkContainerd(values.containerd, &findings)
    checkOtherComponents(values, &findings)
    checkFiles(values.files, &findings)
    if settings.encryptsSecrets, values.apiServer.extraArgs[NodeSettings.encryptionFlag] != nil {
      findings.add(
        "spec.settings.apiServer.extraArgs.\(NodeSettings.encryptionFlag)", .reservedSetting,
        "it cannot be set together with encryptSecrets", advice: "remove one of them")
    }
    for (index, image) in values.images.enumerated()
    where !((try? ImageReference(image)).map { WebAddress.isHost($0.registry) } ?? false) {
      findings.add(
        "spec.settings.images[\(index)]", .invalidImage, "\"\(image)\" is not an image reference",
        advice: "use a form such as registry.k8s.io/pause:3.10")
    }
    if let text = settings.virtualIP, !(IPAddress(text).map { $0.family == .v4 && $0.isUnicast } ?? false) {
      findings.add(
        virtualIPField, .invalidAddress, "\"\(text)\" is not an IPv4 address that a host can have",
        advice: "use a free address of the control planes' subnet, without port or prefix length")
    }
    return findings.errors
  }

  package static let virtualIPField = "spec.controlPlane.virtualIP"

  /// The same, and whether they fit the rest of the spec.
  static func check(_ spec: Cluster.Spec, _ findings: inout Findings) {
    if spec.has(.clusterAPI) {
      checkRegistries(spec.settings.registries, &findings)
      return refuseInControllerMode(spec, &findings)
    }
    findings.add(check(NodeSettings(spec)))
    checkVersion(spec.kubernetesVersion, takes: spec.settings, &findings)
    let networks = [spec.network.podCIDR, spec.network.serviceCIDR].compactMap { CIDR($0) }
    let addresses =
      spec.settings.dns.upstreams.enumerated().map { ("spec.settings.dns.upstreams[\($0)]", $1) }
      + [(virtualIPField, spec.controlPlane.virtualIP ?? "")]
    for (field, text) in addresses {
      guard let address = IPAddress(text), let network = networks.first(where: { $0.contains(address) }) else {
        continue
      }
      findings.add(
        field, .overlap, "\(address) is inside the cluster's own network \(network)",
        advice: "use an address outside the pod and service networks")
    }
    if spec.controlPlane.virtualIP != nil, let endpoint = spec.controlPlane.endpoint.flatMap(Endpoint.init),
      endpoint.host == spec.controlPlane.virtualIP, endpoint.port != 6443
    {
      findings.add(
        "spec.controlPlane.endpoint", .invalidEndpoint, "the API servers listen on port 6443 of the virtual IP",
        advice: "use \(endpoint.host):6443, or leave the endpoint out")
    }
  }

  static func checkChange(from old: Cluster.Spec, to new: Cluster.Spec, _ findings: inout Findings) {
    if let address = old.controlPlane.virtualIP, address != new.controlPlane.virtualIP,
      old.controlPlane.endpoint.flatMap(Endpoint.init)?.host == address
    {
      findings.add(
        virtualIPField, .permanent, "\(address) is the cluster's endpoint, which cannot be changed",
        advice: "restore \"\(address)\"")
    }
    if old.settings.containerd.config["root"] != new.settings.containerd.config["root"] {
      findings.add(
        "spec.settings.containerd.config.root", .permanent,
        "it cannot be changed after creation: containerd would lose its images and containers",
        advice: "restore the former value")
    }
    if old.settings.encryptSecrets == true, new.settings.encryptSecrets == false {
      findings.add(
        "spec.settings.encryptSecrets", .permanent,
        "it cannot be turned off: the stored Secrets would become unreadable", advice: "restore true")
    }
    if !new.has(.hosts), old.settings.encryptSecrets != true, new.settings.encryptSecrets == true {
      findings.add(
        "spec.settings.encryptSecrets", .permanent,
        "in controller mode it is set at creation only: the old control planes could not read what the new ones write",
        advice: "remove it")
    }
    // Settings are applied before an upgrade.
    if old.kubernetesVersion != new.kubernetesVersion {
      checkVersion(old.kubernetesVersion, takes: new.settings, &findings)
    }
  }

  /// From 1.31 on, kubeadm applies patches of the kubelet's configuration in init, join and upgrade alike.
  private static func checkVersion(
    _ version: KubernetesVersion, takes settings: Cluster.Settings, _ findings: inout Findings
  ) {
    guard version.knownMinor.configAPI != .v1beta4 else { return }
    if settings.hardened {
      findings.add(
        "spec.settings.hardened", .versionTooOld, "it needs Kubernetes v1.31 or later, not \(version)",
        advice: "upgrade first")
    }
    guard !settings.kubelet.config.isEmpty else { return }
    findings.add(
      "spec.settings.kubelet.config", .versionTooOld, "it needs Kubernetes v1.31 or later, not \(version)",
      advice: "use kubelet.extraArgs, or upgrade first")
  }

  private static func refuseInControllerMode(_ spec: Cluster.Spec, _ findings: inout Findings) {
    var others = spec.settings
    (others.hardened, others.encryptSecrets) = (false, nil)
    others.registries.removeAll { $0.mirrors.isEmpty && $0.ca.isEmpty && !$0.plainHTTP }
    let given = [
      (
        "spec.settings", !others.isEmpty,
        "keep only hardened, encryptSecrets and the logins of registries; use the fields imageRegistry and proxy, or a patch"
      ),
      (
        virtualIPField, spec.controlPlane.virtualIP != nil,
        "remove it; some environments have a field controlPlaneAddress"
      ),
    ]
    for (field, isGiven, advice) in given where isGiven {
      findings.add(
        field, .notApplicable, "it works in agent mode only: in controller mode, Cluster API configures the machines",
        advice: Advice(advice))
    }
  }

  private static func checkUpstreams(_ upstreams: [String], _ findings: inout Findings) {
    for (index, text) in upstreams.enumerated() where IPAddress(text)?.isUnicast != true {
      findings.add(
        "spec.settings.dns.upstreams[\(index)]", .invalidAddress,
        "\"\(text)\" is not an IP address that pods can reach",
        advice: "use the address of a DNS server, without a port, such as 192.0.2.53")
    }
    if upstreams.count > 3 {
      findings.add(
        "spec.settings.dns.upstreams", .tooManyUpstreams, "the kubelet takes at most 3 name servers",
        advice: "list at most 3")
    }
  }
}

extension IPAddress {
  fileprivate var isUnicast: Bool {
    !isLoopback && !isUnspecified && !isMulticast && !(family == .v4 && bits == 0xffff_ffff)
  }
}
