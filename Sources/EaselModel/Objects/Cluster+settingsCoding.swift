// Every setting is optional in a definition, and is printed only where it differs from its default.

extension KeyedDecodingContainer {
  fileprivate func read<Value: Decodable>(_ key: Key, into value: inout Value) throws {
    value = try decodeIfPresent(Value.self, forKey: key) ?? value
  }
}

extension KeyedEncodingContainer {
  fileprivate mutating func write<Value: Encodable & Equatable>(_ key: Key, _ value: Value, unless standard: Value)
    throws
  {
    if value != standard { try encode(value, forKey: key) }
  }
}

extension JSON {
  /// `1.0` as `1`, which is how it returns from the store.
  fileprivate var withWholeNumbers: JSON {
    switch self {
    case .double(let number): Int(exactly: number).map { .int($0) } ?? self
    case .array(let elements): .array(elements.map(\.withWholeNumbers))
    case .object(let fields): .object(fields.mapValues(\.withWholeNumbers))
    default: self
    }
  }
}

extension Cluster.Settings: Codable {
  private enum CodingKeys: String, CodingKey {
    case registries, proxy, dns, kubelet, apiServer, containerd, images, controllerManager, scheduler, etcd, kubeProxy,
      files, encryptSecrets, hardened
  }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.registries, into: &registries)
    try fields.read(.proxy, into: &proxy)
    try fields.read(.dns, into: &dns)
    try fields.read(.kubelet, into: &kubelet)
    try fields.read(.apiServer, into: &apiServer)
    try fields.read(.containerd, into: &containerd)
    try fields.read(.controllerManager, into: &controllerManager)
    try fields.read(.scheduler, into: &scheduler)
    try fields.read(.etcd, into: &etcd)
    try fields.read(.kubeProxy, into: &kubeProxy)
    try fields.read(.files, into: &files)
    try fields.read(.encryptSecrets, into: &encryptSecrets)
    try fields.read(.hardened, into: &hardened)
    try fields.read(.images, into: &images)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.registries, registries, unless: [])
    try fields.write(.proxy, proxy, unless: Proxy())
    try fields.write(.dns, dns, unless: DNS())
    try fields.write(.kubelet, kubelet, unless: Kubelet())
    try fields.write(.apiServer, apiServer, unless: APIServer())
    try fields.write(.containerd, containerd, unless: Containerd())
    try fields.write(.controllerManager, controllerManager, unless: Component())
    try fields.write(.scheduler, scheduler, unless: Component())
    try fields.write(.etcd, etcd, unless: Component())
    try fields.write(.kubeProxy, kubeProxy, unless: KubeProxy())
    try fields.write(.files, files, unless: [])
    try fields.write(.encryptSecrets, encryptSecrets, unless: nil)
    try fields.write(.hardened, hardened, unless: false)
    try fields.write(.images, images, unless: [])
  }
}

extension Cluster.Settings.Registry: Codable {
  private enum CodingKeys: String, CodingKey { case host, mirrors, ca, plainHTTP, login, loginRevision }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init(host: try fields.decode(String.self, forKey: .host))
    try fields.read(.mirrors, into: &mirrors)
    try fields.read(.ca, into: &ca)
    try fields.read(.plainHTTP, into: &plainHTTP)
    try fields.read(.login, into: &login)
    try fields.read(.loginRevision, into: &loginRevision)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.encode(host, forKey: .host)
    try fields.write(.mirrors, mirrors, unless: [])
    try fields.write(.ca, ca, unless: "")
    try fields.write(.plainHTTP, plainHTTP, unless: false)
    try fields.write(.login, login, unless: false)
    try fields.write(.loginRevision, loginRevision, unless: 0)
  }
}

extension Cluster.Settings.Proxy: Codable {
  private enum CodingKeys: String, CodingKey { case http, https, noProxy, login, loginRevision }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.http, into: &http)
    try fields.read(.https, into: &https)
    try fields.read(.noProxy, into: &noProxy)
    try fields.read(.login, into: &login)
    try fields.read(.loginRevision, into: &loginRevision)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.http, http, unless: "")
    try fields.write(.https, https, unless: "")
    try fields.write(.noProxy, noProxy, unless: [])
    try fields.write(.login, login, unless: false)
    try fields.write(.loginRevision, loginRevision, unless: 0)
  }
}

extension Cluster.Settings.DNS: Codable {
  private enum CodingKeys: String, CodingKey { case upstreams }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.upstreams, into: &upstreams)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.upstreams, upstreams, unless: [])
  }
}

extension Cluster.Settings.Kubelet: Codable {
  private enum CodingKeys: String, CodingKey { case config, extraArgs }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.config, into: &config)
    config = config.mapValues(\.withWholeNumbers)
    try fields.read(.extraArgs, into: &extraArgs)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.config, config, unless: [:])
    try fields.write(.extraArgs, extraArgs, unless: [:])
  }
}

extension Cluster.Settings.APIServer: Codable {
  private enum CodingKeys: String, CodingKey { case extraArgs, extraVolumes, certSANs }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.extraArgs, into: &extraArgs)
    try fields.read(.extraVolumes, into: &extraVolumes)
    try fields.read(.certSANs, into: &certSANs)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.extraArgs, extraArgs, unless: [:])
    try fields.write(.extraVolumes, extraVolumes, unless: [])
    try fields.write(.certSANs, certSANs, unless: [])
  }
}

extension Cluster.Settings.Volume: Codable {
  private enum CodingKeys: String, CodingKey { case name, hostPath, mountPath, readOnly, pathType }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init(
      name: try fields.decode(String.self, forKey: .name), hostPath: try fields.decode(String.self, forKey: .hostPath),
      mountPath: try fields.decode(String.self, forKey: .mountPath))
    try fields.read(.readOnly, into: &readOnly)
    pathType = try fields.decodeIfPresent(String.self, forKey: .pathType)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.encode(name, forKey: .name)
    try fields.encode(hostPath, forKey: .hostPath)
    try fields.encode(mountPath, forKey: .mountPath)
    try fields.write(.readOnly, readOnly, unless: false)
    try fields.encodeIfPresent(pathType, forKey: .pathType)
  }
}

extension Cluster.Settings.Containerd: Codable {
  private enum CodingKeys: String, CodingKey { case config }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.config, into: &config)
    config = config.mapValues(\.withWholeNumbers)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.config, config, unless: [:])
  }
}

extension Cluster.Settings.Component: Codable {
  private enum CodingKeys: String, CodingKey { case extraArgs }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.extraArgs, into: &extraArgs)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.extraArgs, extraArgs, unless: [:])
  }
}

extension Cluster.Settings.KubeProxy: Codable {
  private enum CodingKeys: String, CodingKey { case config }

  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    try fields.read(.config, into: &config)
    config = config.mapValues(\.withWholeNumbers)
  }

  package func encode(to encoder: any Encoder) throws {
    var fields = encoder.container(keyedBy: CodingKeys.self)
    try fields.write(.config, config, unless: [:])
  }
}
