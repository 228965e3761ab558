extension ClusterObservation {
  /// What the host of a member reports without the help of the cluster's API.
  package struct Probe: Codable, Sendable, Hashable {
    package enum Etcd: String, Codable, Sendable, Hashable, CaseIterable {
      case serving = "Serving"
      /// It responds, but is not in contact with a majority.
      case noLeader = "NoLeader"
      /// It has other data than the rest of the cluster.
      case diverged = "Diverged"
      /// It listens, but does not respond to etcdctl.
      case notResponding = "NotResponding"
      case notRunning = "NotRunning"
    }

    package var node: String
    /// Why the host could not be probed; all other fields but the last known `dataDirectory` are nil then.
    package var error: String?
    /// systemd's word for a unit that is not active; nil for an active one.
    package var kubelet: String?
    package var runtime: String?
    /// `containerd` or `kubelet`, if that is active but has not responded.
    package var silentService: String?
    /// Nil on a worker.
    package var etcd: Etcd?
    package var apiReady: Bool?
    /// True on a control plane that has lost the manifest of etcd or of the API server, or the cluster's CA.
    package var isIncomplete: Bool?
    /// Pod networks of other members to which the host has no route; nil for none.
    package var missingRoutes: [String]?
    /// Nil for none.
    package var fullFilesystems: [Filesystem]?
    /// The last error of each component that does not run, by its name.
    package var logs: [String: String]?
    /// Nil unless etcd or the API was in trouble, and the inspection has found something.
    package var inspection: EtcdInspection?
    /// A process of someone who is logged in; nil if nobody is.
    package var login: String?
    /// A file of the user's own that the running kubelet or containerd has not read yet; nil for none.
    package var unreadFile: String?
    /// A file or a name that a restart would need, and that the poll could not judge; nil for none.
    package var unjudged: String?
    /// Where etcd's manifest keeps its data on the host; nil for /var/lib/etcd.
    package var dataDirectory: String?
    /// Where the other members of etcd are told to reach this one, separated by commas; nil unless it is in order.
    package var peerURLs: String?
    /// The encryption configuration that the API server's manifest names; nil for none.
    package var encryptionFile: String?
    /// Only in a cluster that is watched: the version in the API server's manifest.
    package var version: KubernetesVersion?
    /// Only there too: the name of the runtime's unit, unless it is containerd.
    package var runtimeName: String?
    /// Only there too: true if the API server uses an etcd that does not answer the agent. `etcd` is nil then.
    package var isEtcdHidden: Bool?

    package init(node: String, error: String? = nil) { (self.node, self.error) = (node, error) }

    /// Whether its etcd has left the others, with data of its own.
    package var hasOtherData: Bool {
      inspection?.dataLoss == .foreign || etcd == .diverged && inspection?.dataLoss == nil
    }
    package var hasStoppedService: Bool { kubelet != nil || runtime != nil }
    /// Of a host with a stopped service: the runtime goes before the kubelet, which fails with it.
    package var stoppedUnit: String { runtime == nil ? "kubelet" : runtimeName ?? "containerd" }
    /// An API server whose etcd has failed can still say that it is ready.
    package var isServing: Bool { apiReady == true && (etcd == .serving || isEtcdHidden == true) }
  }

  package struct Filesystem: Codable, Sendable, Hashable {
    /// Below this share of free space or inodes, a kubelet evicts pods by default (`nodefs.available`, `nodefs.inodesFree`).
    package static let minimumFree = (bytes: 0.10, inodes: 0.05)

    package var path: String
    package var totalBytes: Int64
    package var freeBytes: Int64
    /// True if it is inodes that it lacks.
    package var lacksInodes: Bool?

    package init(path: String, totalBytes: Int64, freeBytes: Int64, lacksInodes: Bool? = nil) {
      (self.path, self.totalBytes, self.freeBytes, self.lacksInodes) = (path, totalBytes, freeBytes, lacksInodes)
    }

    package var isFull: Bool {
      lacksInodes == true || Double(freeBytes) < Double(totalBytes) * Self.minimumFree.bytes
    }
  }

  /// The pods of CoreDNS.
  package struct DNS: Codable, Sendable, Hashable {
    package var ready: Int
    /// Why none is ready; nil while they are only starting.
    package var problem: String?

    package init(ready: Int, problem: String? = nil) { (self.ready, self.problem) = (ready, problem) }
  }

  /// An image that pods are waiting for.
  package struct FailedPull: Codable, Sendable, Hashable {
    package var image: String
    /// The first of the pods, as `NAMESPACE/NAME`, and its node.
    package var pod: String
    package var node: String
    package var message: String

    package init(image: String, pod: String, node: String, message: String) {
      (self.image, self.pod, self.node, self.message) = (image, pod, node, message)
    }
  }

  package func probe(of node: String) -> Probe? { probes?.first { $0.node == node } }

  /// Whether no control plane could be asked, so that nothing is known of the API.
  package var isBlind: Bool { !apiHealthy && probes?.contains { $0.apiReady != nil } == false }

  package func nodesWithExpiredCertificates(at now: Timestamp) -> Set<String> {
    Set(certificates.lazy.filter { $0.expiresAt <= now }.map(\.node))
  }

  /// The alarms of all etcd members, sorted.
  package var alarms: [String] { Set(etcd.flatMap { $0.observedAt == nil ? $0.alarms ?? [] : [] }).sorted() }

  /// Completes a poll with the facts of the previous one that it could not observe.
  ///
  /// - Parameter time: of the previous poll.
  package func keeping(_ previous: ClusterObservation, of time: Timestamp) -> ClusterObservation {
    var merged = self
    let old = previous.outdated(since: time)
    if !apiHealthy || probes != nil && nodes.isEmpty { merged.nodes = old.nodes }
    if probes == nil ? !apiHealthy && etcd.isEmpty : hasQuorum != true {
      merged.etcd = (etcd + old.etcd.filter { member in !etcd.contains { $0.name == member.name } })
        .sorted { $0.name < $1.name }
    }
    if let probes {
      let silent = Set(probes.lazy.filter { $0.error != nil }.map(\.node))
      for index in probes.indices where probes[index].error != nil {
        merged.probes?[index].dataDirectory = old.probe(of: probes[index].node)?.dataDirectory
      }
      merged.certificates += old.certificates.filter { silent.contains($0.node) }
    } else if !apiHealthy, certificates.isEmpty {
      merged.certificates = old.certificates
    }
    merged.keepVolumes(of: old)
    merged.services = services ?? old.services
    guard !apiHealthy else { return merged }
    (merged.addOns, merged.definition, merged.wanted) = (old.addOns, old.definition, old.wanted)
    (merged.machines, merged.endpoint) = (machines ?? old.machines, endpoint ?? old.endpoint)
    merged.rollout = old.rollout
    return merged
  }

  private mutating func keepVolumes(of old: ClusterObservation) {
    guard let volumes else {
      self.volumes = old.volumes
      hasOldVolumes = old.volumes.map { _ in true }
      return
    }
    let known = Dictionary((old.volumes ?? []).map { ($0.name, $0) }) { first, _ in first }
    self.volumes = volumes.map { volume in
      guard volume.usedBytes == nil, volume.isMissing == nil, let before = known[volume.name] else { return volume }
      var volume = volume
      volume.usedBytes = before.usedBytes
      return volume
    }
  }

  /// The same facts, marked as no longer current.
  package func outdated(since time: Timestamp) -> ClusterObservation {
    var old = self
    for index in nodes.indices {
      (old.nodes[index].ready, old.nodes[index].observedAt) = (false, nodes[index].observedAt ?? time)
    }
    for index in etcd.indices {
      (old.etcd[index].healthy, old.etcd[index].leader) = (false, false)
      old.etcd[index].observedAt = etcd[index].observedAt ?? time
    }
    for index in certificates.indices { old.certificates[index].observedAt = certificates[index].observedAt ?? time }
    return old
  }
}
