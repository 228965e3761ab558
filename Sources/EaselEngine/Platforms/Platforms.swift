internal import EaselModel

/// The selector: the only code of the engine that reads a cluster's mode.
enum Platforms {
  static let all: [any Platform] = Cluster.Mode.allCases.map(of) + [AdoptedPlatform(isWatched: false)]

  static func of(_ mode: Cluster.Mode) -> any Platform {
    switch mode {
    case .agent: HostPlatform()
    case .appliance: AppliancePlatform()
    case .controller: ClusterAPIPlatform()
    }
  }

  /// - Parameter cluster: nil for a free host.
  static func of(_ cluster: Cluster?) -> any Platform {
    guard let cluster, cluster.spec.origin != nil else { return of(cluster?.spec.mode ?? .agent) }
    return AdoptedPlatform(isWatched: cluster.isWatched)
  }
}
