/// Whether a component knows a flag or a field is decided by the component, on the host.
extension SettingsValidation {
  private static let easelSetsIt = "Easel sets it"
  private static let useUpstreams = "use spec.settings.dns.upstreams"

  static func checkKubelet(_ kubelet: Cluster.Settings.Kubelet, _ findings: inout Findings) {
    let own = [
      "config", "kubeconfig", "bootstrap-kubeconfig", "hostname-override", "node-ip", "cgroup-driver", "root-dir",
      "port",
    ]
    checkFlags(
      "spec.settings.kubelet.extraArgs", kubelet.extraArgs,
      reserved: reserved(own).merging(["resolv-conf": useUpstreams]) { $1 }, &findings)
    let field = "spec.settings.kubelet.config"
    checkTree(field, .object(kubelet.config), &findings)
    let fields = reserved(["apiVersion", "kind", "cgroupDriver", "staticPodPath", "port"])
    for (name, reason) in fields.merging(["resolvConf": useUpstreams], uniquingKeysWith: { $1 }).sorted(by: <)
    where kubelet.config[name] != nil {
      refuse("\(field).\(name)", reason, &findings)
    }
  }

  static func checkAPIServer(_ server: Cluster.Settings.APIServer, _ findings: inout Findings) {
    let field = "spec.settings.apiServer"
    let own = [
      "advertise-address", "bind-address", "secure-port", "etcd-servers", "service-cluster-ip-range", "client-ca-file",
      "tls-cert-file", "tls-private-key-file",
    ]
    checkFlags(
      "\(field).extraArgs", server.extraArgs,
      reserved: reserved(own).merging([
        "anonymous-auth": "the kubelet's probes and kubeadm join need anonymous requests"
      ]) { $1 },
      &findings)
    var names: Set<String> = ["ca-certs", "k8s-certs"]
    for (index, volume) in server.extraVolumes.enumerated() {
      let path = "\(field).extraVolumes[\(index)]"
      findings.form(
        "\(path).name", volume.name,
        Syntax.labelProblem(volume.name) ?? (names.insert(volume.name).inserted ? nil : "another volume has it"),
        code: .invalidName, what: "a volume name", advice: "use lower-case letters, digits and \"-\", such as audit")
      let types = ["Directory", "DirectoryOrCreate", "File", "FileOrCreate", "Socket", "CharDevice", "BlockDevice"]
      if let type = volume.pathType, !type.isEmpty, !types.contains(type) {
        findings.add(
          "\(path).pathType", .invalidValue, "\"\(type)\" is not a type of path",
          advice: "use one of: \(types.joined(separator: ", "))")
      }
      for (name, text) in [("hostPath", volume.hostPath), ("mountPath", volume.mountPath)]
      where !text.hasPrefix("/") || text.split(separator: "/").contains("..") || !isOneLine(text) {
        findings.add(
          "\(path).\(name)", .invalidPath, "\"\(text)\" is not an absolute path without \"..\"",
          advice: "use a path such as /var/log/kubernetes")
      }
    }
    for (index, name) in server.certSANs.enumerated() where IPAddress(name) == nil {
      findings.form(
        "\(field).certSANs[\(index)]", name,
        Syntax.subdomainProblem(name.hasPrefix("*.") ? String(name.dropFirst(2)) : name),
        code: .invalidName, what: "a DNS name or an IP address",
        advice: "use a form such as api.example.com, without a port")
    }
  }

  static func checkOtherComponents(_ settings: Cluster.Settings, _ findings: inout Findings) {
    let shared = ["kubeconfig", "authentication-kubeconfig", "authorization-kubeconfig", "secure-port"]
    let etcd = [
      "name", "data-dir", "initial-cluster", "initial-cluster-state", "initial-advertise-peer-urls",
      "advertise-client-urls", "listen-client-urls", "listen-peer-urls", "force-new-cluster", "cert-file", "key-file",
      "trusted-ca-file",
    ]
    for (name, component, own) in [
      (
        "controllerManager", settings.controllerManager,
        shared + ["allocate-node-cidrs", "cluster-cidr", "service-cluster-ip-range"]
      ),
      ("scheduler", settings.scheduler, shared), ("etcd", settings.etcd, etcd),
    ] {
      checkFlags("spec.settings.\(name).extraArgs", component.extraArgs, reserved: reserved(own), &findings)
    }
    let field = "spec.settings.kubeProxy.config"
    checkTree(field, .object(settings.kubeProxy.config), &findings)
    for name in ["apiVersion", "clusterCIDR", "kind"] where settings.kubeProxy.config[name] != nil {
      refuse("\(field).\(name)", easelSetsIt, &findings)
    }
  }

  static func checkContainerd(_ containerd: Cluster.Settings.Containerd, _ findings: inout Findings) {
    let field = "spec.settings.containerd.config"
    let config = JSON.object(containerd.config)
    checkTree(field, config, &findings)
    let cri = ["plugins", Cluster.Settings.Containerd.criPlugin]
    let own = [
      ["version"], ["state"], ["grpc", "address"], cri + ["sandbox_image"],
      cri + ["containerd", "runtimes", "runc", "options", "SystemdCgroup"],
    ]
    for (path, reason) in own.map({ ($0, easelSetsIt) }) + [(cri + ["registry"], "use spec.settings.registries")] {
      // A value in the place of a table on the way would replace it as well.
      var value = config
      let walked = path.prefix { key in
        guard value.object != nil else { return false }
        value = value[key]
        return true
      }
      let place = ([field] + walked).joined(separator: ".")
      if value != .null, !findings.errors.contains(where: { $0.field == place }) { refuse(place, reason, &findings) }
    }
    for name in (config.plugins.object ?? [:]).keys.sorted() where name.hasPrefix("io.containerd.cri.") || name == "cri"
    {
      refuse("\(field).plugins.\(name)", "the file has version 2, where this table is \(cri[1])", &findings)
    }
  }

  private static func reserved(_ names: [String]) -> [String: String] {
    Dictionary(uniqueKeysWithValues: names.map { ($0, easelSetsIt) })
  }

  private static func refuse(_ field: String, _ reason: String, _ findings: inout Findings) {
    findings.add(field, .reservedSetting, "it cannot be set: \(reason)", advice: "remove it")
  }

  static func isOneLine(_ text: String) -> Bool {
    !text.unicodeScalars.contains { $0.drivesTerminals || [0xfeff, 0xfffe, 0xffff].contains($0.value) }
  }

  private static func checkFlags(
    _ field: String, _ flags: [String: String], reserved: [String: String], _ findings: inout Findings
  ) {
    for (name, value) in flags.sorted(by: <) {
      findings.form(
        "\(field).\(name)", name, Syntax.labelProblem(name, limit: 100), code: .invalidFlag,
        what: "the name of a flag",
        advice: "write it without the leading dashes, such as max-pods")
      if let reason = reserved[name] { refuse("\(field).\(name)", reason, &findings) }
      checkTree("\(field).\(name)", .string(value), &findings)
    }
  }

  /// What JSON, YAML and TOML can all express.
  private static func checkTree(_ field: String, _ value: JSON, _ findings: inout Findings) {
    switch value {
    case .null: findings.add(field, .missingValue, "it has no value", advice: "give it one, or remove it")
    case .double(let number) where !number.isFinite:
      findings.add(field, .invalidValue, "\(number) is not a finite number", advice: "use a number")
    case .string(let text) where !isOneLine(text):
      findings.add(
        field, .invalidValue, "it contains a line break or a control character", advice: "write it in one line")
    case .array(let elements):
      for (index, element) in elements.enumerated() { checkTree("\(field)[\(index)]", element, &findings) }
    case .object(let fields):
      for (key, value) in fields.sorted(by: { $0.key < $1.key }) {
        if key.isEmpty || !key.utf8.allSatisfy({ (33...126).contains($0) && !"\"'\\[]#".utf8.contains($0) }) {
          findings.add(
            field, .invalidName, "\"\(key)\" is not the name of a field",
            advice: "use printable ASCII without blanks, quotes, brackets, \\ or #; nest one mapping for each table")
        }
        checkTree("\(field).\(key)", value, &findings)
      }
    default: break
    }
  }
}
