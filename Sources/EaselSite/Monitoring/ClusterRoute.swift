import EaselHosts
import EaselKube
import EaselModel
import EaselProcess
import EaselRuntime

/// How the site's machine reaches the API server of a cluster: directly, or else through the agent of a control plane.
struct ClusterRoute: Equatable, Sendable {
  let cluster: UID
  /// The hosts of the control planes that respond; empty in controller mode.
  private let hosts: [UID: Host.Spec]

  init(_ cluster: Cluster, machines: [Machine], in site: SiteSnapshot) {
    self.cluster = cluster.uid
    let planes = machines.filter { $0.isControlPlane && $0.status.joinedAt != nil }.compactMap {
      $0.host.flatMap { site.hosts.first($0.uid) }
    }
    hosts = Dictionary(planes.filter { $0.status.phase == .ready }.map { ($0.uid, $0.spec) }) { first, _ in first }
  }

  func connect(_ site: LocalSite, _ work: @escaping @Sendable (KubeClient) async throws -> Void) async throws {
    guard let cluster = try site.store.read({ try $0.object(Cluster.self, uid: cluster) }),
      let kubeconfig = try site.storedKubeconfig(of: cluster)?.text
    else {
      throw EaselError(.notFound, .noKubeconfig, "the cluster has no kubeconfig yet")
    }
    @Sendable func client(_ text: String) throws -> KubeClient {
      var access = try Access(kubeconfig: text, name: "the kubeconfig of \(cluster.name)")
      if cluster.spec.has(.hosts) { access.bypassProxy() }
      return try KubeClient(access, retry: .never)
    }
    guard cluster.spec.has(.hosts) else { return try await work(client(kubeconfig)) }
    // The address of a host that dials the site is one of its own network, and may be another machine's here.
    let addresses = hosts.values.filter { $0.tunnel == nil }.map(\.address)
    if let address = try await onOwnThread({ OpenPort.first(of: addresses, port: Int(cluster.apiPort)) }) {
      return try await work(client(KubeconfigText.text(kubeconfig, through: address, port: Int(cluster.apiPort))))
    }
    guard
      let host = try hosts.keys.randomElement().flatMap({ uid in
        try site.store.read { try $0.object(Host.self, uid: uid) }
      })
    else {
      throw EaselError(.failed, .hostUnreachable, "no control plane of \(cluster.name) responds")
    }
    let tunnel = try APITunnel(through: HostAccess(site.directory).client(for: host).transport)
    do {
      try await withThrowingTaskGroup(of: Void.self) { group in
        group.addTask { try await tunnel.run() }
        group.addTask {
          try await work(client(KubeconfigText.text(kubeconfig, through: "127.0.0.1", port: tunnel.port)))
        }
        defer { group.cancelAll() }
        try await group.next()
      }
    } catch {
      throw tunnel.failure ?? error
    }
  }
}
