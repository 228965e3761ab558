/// The result of a check, in which test pods use the cluster as workloads do.
package struct ClusterCheck: Codable, Sendable, Hashable {
  /// In the order in which they are checked.
  package enum Part: String, Codable, Sendable, Hashable, CaseIterable {
    case pods = "Pods"
    case network = "PodNetwork"
    case largePackets = "LargePackets"
    case service = "Service"
    case dns = "DNS"

    /// What it shows when it passes.
    package var claim: String {
      switch self {
      case .pods: "a pod starts on each node"
      case .network: "pods reach pods on the other nodes"
      case .largePackets: "full-size packets pass between nodes"
      case .service: "pods reach a new Service"
      case .dns: "pods resolve its name"
      }
    }
  }

  package struct Failure: Codable, Sendable, Hashable {
    package var part: Part
    package var message: String

    package init(_ part: Part, _ message: String) { (self.part, self.message) = (part, message) }
  }

  package var checkedAt: Timestamp
  /// How many nodes took part.
  package var nodes: Int
  /// A part that does not apply, such as DNS in a cluster without CoreDNS, neither passes nor fails.
  package var passed: [Part]
  package var failures: [Failure]
  /// What a policy of the cluster has refused. The parts that have not passed are then unknown.
  package var refusal: String?

  package init(checkedAt: Timestamp, nodes: Int, passed: [Part], failures: [Failure] = []) {
    (self.checkedAt, self.nodes, self.passed, self.failures) = (checkedAt, nodes, passed, failures)
  }

  /// Seconds after which a result no longer says whether the cluster works.
  package static let staleSeconds = 900.0
}
