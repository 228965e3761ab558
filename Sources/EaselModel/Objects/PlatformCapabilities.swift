/// What the platform of a cluster offers. Validation, the simulation and the front ends ask this, and never compare modes.
package struct PlatformCapabilities: OptionSet, Sendable {
  package let rawValue: UInt8

  package init(rawValue: UInt8) { self.rawValue = rawValue }

  /// Its machines are the site's hosts, which also resolve the default endpoint.
  package static let hosts = PlatformCapabilities(rawValue: 1 << 0)
  /// Cluster API objects describe it: it has `spec.infrastructure`, and can be paused.
  package static let clusterAPI = PlatformCapabilities(rawValue: 1 << 1)
  /// A pool's size can be a range.
  package static let autoscaling = PlatformCapabilities(rawValue: 1 << 2)
  /// Its hosts are boxes, whose system is replaced whole: it has `spec.image`.
  package static let images = PlatformCapabilities(rawValue: 1 << 3)
}

extension Cluster.Spec {
  /// The model's half of the selector; the engine's is `Platforms.of`.
  package var capabilities: PlatformCapabilities {
    switch mode {
    case .agent: .hosts
    case .appliance: [.hosts, .images]
    case .controller: [.clusterAPI, .autoscaling]
    }
  }

  package func has(_ capability: PlatformCapabilities) -> Bool { capabilities.contains(capability) }
}
