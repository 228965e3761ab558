package import EaselModel

/// One cluster of the simulated world, as etcd and the API server would know it.
package struct SimulatedCluster: Codable, Sendable, Hashable {
  package struct Member: Codable, Sendable, Hashable {
    package var node: String
    package var host: UID
    /// A learner until then.
    package var votesFrom: Timestamp
    /// How many revisions it lacks; nil for none.
    package var lag: Int64?
  }

  package struct Node: Codable, Sendable, Hashable {
    package var host: UID
    package var kubelet: KubernetesVersion
    package var cordoned: Bool
    package var joinedAt: Timestamp
  }

  package var uid: UID
  package var members: [Member] = []
  package var nodes: [String: Node] = [:]
  package var certificatesEnd: Timestamp
  /// Disruption budgets that hold a node's pods, by node.
  package var budgets: [String: String] = [:]
  /// How often the definition was written into it.
  package var published = 0
  /// What keeps its add-ons; nil in a cluster without one.
  package var agent: SimulatedAgent?
  /// What keeps a version of a layer from becoming healthy, by `NAME@VERSION`.
  package var defects: [String: String]?
  /// Of etcd; nil for that of a new cluster.
  package var revision: Int64?
  /// `NOSPACE`; nil for none.
  package var alarm: String?
  /// Why CoreDNS fails; nil if it works.
  package var dnsProblem: String?
  /// What a poll finds among its objects; a repair ends those that it can restore.
  package var objectDefects: [ClusterObservation.Defect]?
  /// The part of a check that fails for a reason that no poll shows.
  package var failingPart: ClusterCheck.Part?
  /// The API's error when a check creates its pods.
  package var checkError: String?
  /// An image that a pod cannot pull.
  package var missingImage: String?
  /// Nil for none.
  package var volumes: [ObservedVolume]?
  /// Why no volume can be saved or fetched.
  package var targetError: String?
  /// The node on which etcd last started over.
  package var seed: String?
  /// The hosts of the members before that, with the number of their boot if they were running.
  package var formerBoots: [String: Int]?

  package init(uid: UID, certificatesEnd: Timestamp) { (self.uid, self.certificatesEnd) = (uid, certificatesEnd) }
}

extension SimulatedCluster {
  /// A valid kubeconfig without credentials, whose server cannot exist (RFC 2606).
  package static func dummyKubeconfig(for name: String) -> String {
    """
    # A dummy: the cluster \(name) is simulated, and has no API.
    apiVersion: v1
    kind: Config
    current-context: simulated-\(name)
    clusters: [{name: simulated-\(name), cluster: {server: "https://simulated.invalid:6443"}}]
    contexts: [{name: simulated-\(name), context: {cluster: simulated-\(name)}}]

    """
  }
}

extension SimulatedWorld {
  /// A member works when its host runs and still carries the cluster.
  package func isHealthy(_ member: SimulatedCluster.Member, of cluster: SimulatedCluster) -> Bool {
    guard let host = hosts[member.host] else { return false }
    return host.alive && host.owner == cluster.uid
      && host.defects.isDisjoint(with: [.controlPlaneStopped, .etcdDamaged, .etcdEmptied, .etcdIsolated, .staleAddress])
  }

  package func isReady(_ node: SimulatedCluster.Node, of cluster: SimulatedCluster) -> Bool {
    guard let host = hosts[node.host], host.alive, host.owner == cluster.uid else { return false }
    return host.defects.isDisjoint(with: [.kubeletStopped, .runtimeStopped, .staleAddress, .kubeletCertificateExpired])
  }

  package func servesAPI(_ cluster: SimulatedCluster) -> Bool { hasQuorum(cluster) && cluster.certificatesEnd > now }

  package func voters(of cluster: SimulatedCluster) -> [SimulatedCluster.Member] {
    cluster.members.filter { $0.votesFrom <= now }
  }

  package func hasQuorum(_ cluster: SimulatedCluster) -> Bool {
    let voting = voters(of: cluster)
    return !voting.isEmpty && voting.count { isHealthy($0, of: cluster) } >= voting.count / 2 + 1
  }
}
