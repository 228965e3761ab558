/// A server or virtual machine, with or without the agent.
package struct Host: Resource {
  package static let kind = Kind.host
  package static let words = ["host", "hosts", "ho"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  /// The condition that shows whether this site owns the host; not set until the host has been checked.
  package static let owned = "Owned"
  /// The condition that shows that the host has the site's own key. Its message is the key's fingerprint.
  package static let siteKeyInstalled = "SiteKey"
  /// The annotation of a host that did not respond when its cluster was adopted.
  package static let adoptsLater = "easel.dev/adopts-later"
  /// The annotation of a host that was in the site before its cluster was watched. It stays when that is forgotten.
  package static let precedesClusterKey = "easel.dev/precedes-cluster"

  /// Another site has adopted the host.
  package var belongsToAnotherSite: Bool { status.conditions[Host.owned]?.status == .no }

  package enum Transport: String, Codable, Sendable, Hashable, CaseIterable, Spoken { case local, ssh, simulated }

  /// How the agent gets root on the host.
  package enum Privilege: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    /// The login user is root.
    case root
    /// `sudo` works without a password.
    case sudo
    /// `sudo` asks for a password, which is typed once and never stored.
    case sudoPassword
  }

  package struct Tunnel: Codable, Sendable, Hashable {
    /// The host's public Ed25519 key in base64, with which it logs in to the site's gateway.
    package var key: String
    package var gatewayPort: Int

    package init(key: String, gatewayPort: Int) { (self.key, self.gatewayPort) = (key, gatewayPort) }
  }

  package struct Spec: Codable, Sendable, Hashable {
    package var transport: Transport
    /// The IP address at which other cluster members reach the host. Also used for ssh unless `sshHost` is set.
    package var address: String
    /// The name or address for ssh (`~/.ssh/config` applies); nil uses `address`.
    package var sshHost: String?
    package var port: Int?
    package var user: String?
    /// An ssh_config file to use instead of the operator's own.
    package var sshConfig: String?
    /// The confirmed host key as `SHA256:...`.
    package var hostKey: String?
    /// The name of its key in the site's known_hosts, once the site has followed it to another address; nil uses the address.
    package var hostKeyAlias: String?
    package var privilege: Privilege
    /// Whether the host accepts the site's own key to start the agent.
    package var siteKey: Bool?
    /// Whether the host is in maintenance: no new machines are placed on it.
    package var maintenance: Bool
    /// Set for a host that dials the site; `port` is then the tunnel's on the site's machine.
    package var tunnel: Tunnel?

    package init(
      transport: Transport, address: String, sshHost: String? = nil, port: Int? = nil, user: String? = nil,
      sshConfig: String? = nil, hostKey: String? = nil, privilege: Privilege = .root, siteKey: Bool? = nil,
      maintenance: Bool = false
    ) {
      self.transport = transport
      self.address = address
      self.sshHost = sshHost
      self.port = port
      self.user = user
      self.sshConfig = sshConfig
      self.hostKey = hostKey
      self.privilege = privilege
      self.siteKey = siteKey
      self.maintenance = maintenance
    }
  }

  package enum Phase: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case ready = "Ready"
    case notReady = "NotReady"
    /// Not seen yet, or not for a long time.
    case unknown = "Unknown"
  }

  package struct Status: ObjectStatus {
    package var phase: Phase
    package var conditions: [Condition]
    /// The cluster that uses the host; nil if it is free.
    package var cluster: String?
    /// The machine that runs on the host; nil if it is free.
    package var machine: String?
    package var inventory: Inventory? {
      get { boxedInventory?.value }
      set { boxedInventory = newValue.map { Boxed($0) } }
    }
    private var boxedInventory: Boxed<Inventory>?
    /// The version and build that the agent reported.
    package var agentVersion: String?
    /// The capabilities that the agent reported; nil before it has.
    package var agentCapabilities: [String]?
    /// When the host answered last, as far as it was written: see `SiteSnapshot.lastSeen`.
    package var lastSeen: Timestamp?
    /// The epoch of the engine that has seen it then, and goes on looking at it. Nil on a simulated site.
    package var seenBy: Int64?
    /// Changes at every boot of the host.
    package var bootID: String?
    /// Set while the host is offline on request, so that this is not reported as a failure.
    package var absence: Absence? {
      get { boxedAbsence?.value }
      set { boxedAbsence = newValue.map { Boxed($0) } }
    }
    private var boxedAbsence: Boxed<Absence>?
    /// On a free host: the cluster that the host reports as its own, although this site has no machine on it.
    package var leftover: UID?
    /// Set on a host that left a cluster without a reset, until it is clean.
    package var fence: Fence? {
      get { boxedFence?.value }
      set { boxedFence = newValue.map { Boxed($0) } }
    }
    private var boxedFence: Boxed<Fence>?

    private enum CodingKeys: String, CodingKey {
      case phase, conditions, cluster, machine
      case boxedInventory = "inventory"
      case agentVersion, agentCapabilities, lastSeen, seenBy, bootID
      case boxedAbsence = "absence"
      case leftover
      case boxedFence = "fence"
    }

    package init() { self.init(phase: .unknown) }

    package init(phase: Phase, conditions: [Condition] = []) {
      (self.phase, self.conditions) = (phase, conditions)
    }
  }
}

extension Host {
  /// A former member is stopped when it comes back: its etcd, API server and pods must not run beside their successors.
  package struct Fence: Codable, Sendable, Hashable {
    package var cluster: ObjectReference
    /// Nil until that is done.
    package var stoppedAt: Timestamp?
    /// When the member was given up; nil if an earlier release did that.
    package var since: Timestamp?
    /// True if it came back with a quorum of its own that had kept running. Then only a reset stops it.
    package var isServing: Bool?

    package init(cluster: ObjectReference, since: Timestamp? = nil) { (self.cluster, self.since) = (cluster, since) }
  }

  /// A requested absence of a host. It ends when the host is seen after another boot; for a cluster member, when its
  /// node is Ready again.
  package struct Absence: Codable, Sendable, Hashable {
    /// `Rebooting`, `ShuttingDown` or `ShutDown`; `Starting` when the host is back but its node is not Ready yet.
    package var reason: String
    package var actor: String
    package var since: Timestamp
    /// The boot ID before the absence; for a starting host, the current boot ID.
    package var bootID: String
    /// When the absence becomes a failure; nil for a host that is off until it is powered on.
    package var until: Timestamp?

    package init(reason: String, actor: String, since: Timestamp, bootID: String, until: Timestamp?) {
      self.reason = reason
      self.actor = actor
      self.since = since
      self.bootID = bootID
      self.until = until
    }

    /// Whether the host was shut down and stays off until it is powered on.
    package var isOff: Bool { until == nil }

    package var isStarting: Bool { reason == "Starting" }

    /// Whether the absence at that time is as requested.
    package func covers(_ time: Timestamp) -> Bool { until.map { time <= $0 } ?? true }

    package var message: String {
      switch reason {
      case "Rebooting": "it is rebooting (requested by \(actor))"
      case "Starting": "it has just started"
      case "ShuttingDown": "it is shutting down (requested by \(actor))"
      default: "it was shut down by \(actor); power it on to use it again"
      }
    }
  }
}

extension Host {
  /// Why the host does not respond, with advice if the cause is known; otherwise the message of its condition.
  package var silence: String {
    if status.absence?.isOff == true {
      return "host \(name) is shut down: power it on to continue"
    }
    let why = status.conditions["Reachable"]?.message ?? ""
    return "host \(name) does not respond" + (why.isEmpty ? "" : ": \(why)")
  }

  /// The network that its address lies in, as its interfaces have it; nil where that is not known, or where the address stands alone.
  package var subnet: CIDR? {
    let own = status.inventory?.interfaces.lazy.flatMap(\.addresses).first { $0.hasPrefix(spec.address + "/") }
    return own.flatMap { CIDR.canonical(of: $0) }.flatMap { $0.length < $0.address.family.width - 1 ? $0 : nil }
  }

  /// It answers, and takes changes from this site.
  package var takesChanges: Bool { status.phase == .ready && !belongsToAnotherSite }

  /// Whether the host itself can join a cluster. Whether it is free or has a running operation is not checked here.
  package var canBeTaken: Bool { status.phase == .ready && !spec.maintenance && status.leftover == nil }
}

extension Host.Spec {
  /// Only the address is required. Defaults: over ssh, as root, not in maintenance.
  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    let transport = try fields.decodeIfPresent(Host.Transport.self, forKey: .transport)
    self.init(transport: transport ?? .ssh, address: try fields.decode(String.self, forKey: .address))
    sshHost = try fields.decodeIfPresent(String.self, forKey: .sshHost)
    port = try fields.decodeIfPresent(Int.self, forKey: .port)
    user = try fields.decodeIfPresent(String.self, forKey: .user)
    sshConfig = try fields.decodeIfPresent(String.self, forKey: .sshConfig)
    hostKey = try fields.decodeIfPresent(String.self, forKey: .hostKey)
    hostKeyAlias = try fields.decodeIfPresent(String.self, forKey: .hostKeyAlias)
    privilege = try fields.decodeIfPresent(Host.Privilege.self, forKey: .privilege) ?? privilege
    siteKey = try fields.decodeIfPresent(Bool.self, forKey: .siteKey)
    tunnel = try fields.decodeIfPresent(Host.Tunnel.self, forKey: .tunnel)
    maintenance = try fields.decodeIfPresent(Bool.self, forKey: .maintenance) ?? maintenance
  }
}

extension Host {
  package static let columns: [PrintedColumn<Host>] = [
    .name, PrintedColumn("PHASE") { host, _ in host.phaseWords },
    PrintedColumn("CLUSTER") { host, _ in host.status.cluster ?? "-" },
    PrintedColumn("MACHINE") { host, _ in host.status.machine ?? "-" },
    PrintedColumn("ADDRESS") { host, _ in host.spec.address }, .age,
    PrintedColumn("TRANSPORT", wide: true) { host, _ in host.spec.transport.rawValue },
    PrintedColumn("CPUS", wide: true) { host, _ in host.status.inventory.map { "\($0.cpuCount)" } ?? "-" },
    PrintedColumn("MEMORY", wide: true) { host, _ in host.status.inventory.map { "\($0.memoryBytes >> 20)Mi" } ?? "-" },
    PrintedColumn("SYSTEM", wide: true) { host, _ in host.system ?? "-" },
    PrintedColumn("AGENT", wide: true) { host, _ in host.status.agentVersion ?? "-" },
    PrintedColumn("SEEN", wide: true) { host, site in site.ago(host.status.lastSeen) },
  ]

  /// The image of a box, otherwise the name of the operating system.
  package var system: String? { appliance?.image.description ?? status.inventory?.operatingSystem }

  /// The phase, and the reason for it.
  private var phaseWords: String {
    var words = [status.phase.words]
    if status.phase != .ready, let absence = status.absence {
      words.append(absence.reason == "Rebooting" ? "rebooting" : absence.isOff ? "shut down" : "shutting down")
    }
    if spec.maintenance { words.append("maintenance") }
    if status.inventory?.rebootRequired == true { words.append("reboot required") }
    return words.joined(separator: ", ")
  }

  package func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent? {
    guard let known = site.hosts.first(named: name) else {
      return .addHost(name: name, spec: spec, labels: metadata.labels)
    }
    if known.spec == spec { return nil }
    throw EaselError(
      .refused, .hostChange, "host \(name) is already in the site, with another definition",
      advice: known.spec.address == spec.address
        ? "remove it and add it again"
        : "change its address with: \(easel: "host set \(name) --address \(spec.address)")")
  }

  package func defects(in site: SiteSnapshot) -> [EaselError] { HostValidation.check(name: name, spec: spec) }
}

extension Kind {
  package static let host = Kind("Host")
}
