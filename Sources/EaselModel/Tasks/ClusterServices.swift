/// How a cluster's applications are reached from outside, and what they have asked for in vain.
package struct ClusterServices: Codable, Sendable, Hashable {
  /// On a Service of the type LoadBalancer that leads to the ingress controller.
  package static let ingressLabel = "easel.dev/ingress"
  /// Of each list.
  package static let limit = 200

  package enum Kind: String, Codable, Sendable, Hashable, CaseIterable {
    case claim = "PersistentVolumeClaim"
    case ingress = "Ingress"
    case loadBalancer = "LoadBalancer"
    case nodePort = "NodePort"
  }

  /// An Ingress, or a Service that is reached from outside.
  package struct Entrance: Codable, Sendable, Hashable {
    package var kind: Kind
    /// `NAMESPACE/NAME`.
    package var name: String
    /// Those in its status. Without any, it is at the nodes' addresses.
    package var addresses: [String] = []
    /// For an Ingress, its hosts with their paths; otherwise its ports.
    package var routes: [String] = []
    package var isIngress: Bool?

    package init(_ kind: Kind, _ name: String) {
      self.kind = kind
      self.name = name
    }

    /// - Parameter node: the address of a node.
    package func places(node: String) -> [String] {
      let address = addresses.first ?? node
      guard kind == .ingress else { return routes.map { "\(address):\($0)" } }
      return routes.map { $0.hasPrefix("/") ? "http://\(address)\($0)" : "http://\($0) at \(address)" }
    }
  }

  package struct Unserved: Codable, Sendable, Hashable {
    package var kind: Kind
    package var name: String
    package var reason: String
    /// True for an Ingress that has a controller, and leads to no Service.
    package var lacksBackend: Bool?

    package init(_ kind: Kind, _ name: String, _ reason: String) {
      self.kind = kind
      self.name = name
      self.reason = reason
    }
  }

  package var entrances: [Entrance] = []
  package var unserved: [Unserved] = []

  package init() {}
}

extension SiteSnapshot {
  /// Where each application of a cluster is reached.
  package func addresses(of cluster: Cluster) -> [(name: String, places: [String])] {
    let entrances = cluster.status.observed?.services?.entrances ?? []
    let ready = cluster.status.observed?.nodes.filter(\.ready).map(\.name) ?? []
    let node = machines.of(cluster.uid).first { ready.contains($0.spec.nodeName) }?.address ?? "NODE"
    let ingress = entrances.first { $0.isIngress == true }?.addresses.first ?? node
    return entrances.map { ($0.name, $0.places(node: $0.kind == .ingress ? ingress : node)) }
  }
}
