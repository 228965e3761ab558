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

  /// What a layer of a profile can promise.
  package enum Promise: String, Codable, Sendable, Hashable, CaseIterable {
    case volumes, ingress, metrics

    /// What it shows when it passes.
    package var claim: String {
      switch self {
      case .volumes: "a pod writes to a new volume of the default class"
      case .ingress: "the ingress serves a new page at the nodes' addresses"
      case .metrics: "kubectl top has the figures of the nodes"
      }
    }
  }

  /// The part of a check that covers those. It is run less often than the rest.
  package struct Promises: Codable, Sendable, Hashable {
    package var checkedAt: Timestamp
    package var passed: [Promise] = []
    package var failures: [String] = []
    /// The addresses at which the site's own machine has got that page, and those at which it has not.
    package var reached: [String]?
    package var unreached: [String]?

    package init(checkedAt: Timestamp) { self.checkedAt = checkedAt }
  }

  /// Of the objects of a check.
  package static let namePrefix = "easel-check-"

  package var checkedAt: Timestamp
  /// How many nodes took part.
  package var nodes: Int
  /// A part that does not apply, such as DNS in a cluster without CoreDNS, neither passes nor fails.
  package var passed: [Part]
  package var failures: [Failure]
  /// What a policy of the cluster has refused. The parts that have not passed are then unknown.
  package var refusal: String?
  /// Nil if the profile promises nothing, or that was not checked yet.
  package var promises: Promises?

  /// All that has failed.
  package var problems: [String] { failures.map(\.message) + (promises?.failures ?? []) }

  package init(checkedAt: Timestamp, nodes: Int, passed: [Part], failures: [Failure] = []) {
    (self.checkedAt, self.nodes, self.passed, self.failures) = (checkedAt, nodes, passed, failures)
  }

  /// Seconds after which a result no longer says whether the cluster works.
  package static let staleSeconds = 900.0
}
