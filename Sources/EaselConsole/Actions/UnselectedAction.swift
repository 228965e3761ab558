internal import EaselModel
internal import EaselTerminal

/// An action on a cluster that is not selected. The palette offers these when nothing else matches its filter.
struct UnselectedAction {
  /// More would not fit into the palette; `:` reaches any cluster.
  private static let clusterLimit = 10

  let action: ActionID
  let subject: Subject

  /// Nil unless it is the action of one of `items`.
  init?(_ id: ActionID) {
    let parts = id.rawValue.split(separator: "@").map(String.init)
    guard parts.count == 2, parts[0].hasPrefix("cluster.") else { return nil }
    action = ActionID(rawValue: parts[0])
    subject = Subject(kind: .cluster, name: parts[1])
  }

  /// The actions of the first clusters, each below its cluster's name.
  static func items(_ surroundings: Surroundings) -> [Menu.Item] {
    guard let site = surroundings.site else { return [] }
    let bindings = ClusterActions.bindings.filter { $0.action.kind == .cluster }
    return site.snapshot.clusters.prefix(clusterLimit).flatMap { cluster in
      let subject = Subject(kind: .cluster, name: cluster.name)
      var surroundings = surroundings
      surroundings.subject = subject
      return bindings.filter { ClusterActions.applies($0.action, to: cluster) }.map { binding in
        var item = Menu.Item(
          ActionID(rawValue: "\(binding.action.rawValue)@\(cluster.name)"), binding.help,
          disabledReason: surroundings.blocker(of: binding) ?? ActionRefusal(binding.action, on: subject, site)?.reason)
        item.group = cluster.name
        return item
      }
    }
  }
}
