internal import EaselEngine
internal import EaselModel
internal import EaselPlans

extension Preview {
  /// What a plan means for the layers of the cluster's profile, and for its nodes; nothing where the profile stays the same.
  static func layers(
    _ operation: Operation, _ plan: PlanPreview, from site: SiteSnapshot, to after: SiteSnapshot
  ) -> (layers: [LayerChange], nodes: [NodeChange]) {
    // An operation that could not end may have returned to the old definition.
    guard let cluster = after.clusters.first(operation.spec.target.uid), operation.spec.verb != .deleteCluster,
      let profile = after.profiles.composed(for: cluster.spec)
    else { return ([], []) }
    let old = operation.spec.verb == .createCluster ? nil : operation.spec.before
    let variables = cluster.spec.variables.changes(since: old?.variables ?? [:])
    let isNew = operation.spec.verb == .createCluster
    guard isNew || old?.profiles != cluster.spec.profiles || !variables.isEmpty else { return ([], []) }
    let layers = LayerChange.between(
      old.flatMap(site.profiles.composed), and: profile, variables: isNew ? [] : variables,
      deletingDataOf: operation.spec.deletesData ?? [])
    return (layers, layers.isEmpty ? [] : nodes(of: cluster, layers, plan, after))
  }

  /// What the layers that a plan installs need, and which of their images the hosts do not get.
  static func layerWarnings(_ plan: PlanPreview, of cluster: Cluster?, in site: SiteSnapshot, content: ContentIndex?)
    -> [String]
  {
    guard let cluster, !plan.layers.isEmpty, let profile = site.profiles.composed(for: cluster.spec) else { return [] }
    let needs = profile.spec.addOns.filter { layer in
      plan.layers.contains { $0.name == layer.name && $0.action == .install }
    }
    .compactMap { layer -> String? in
      let unchecked = (cluster.spec.has(.hosts) ? [] : layer.requires ?? []).map(\.description) + (layer.needs ?? [])
      return unchecked.isEmpty ? nil : "\(layer.name) needs, which is not checked: \(unchecked.joined(separator: "; "))"
    }
    guard let content, cluster.spec.has(.hosts), site.site.spec.simulation == nil else { return needs }
    let machine = plan.hosts.lazy.compactMap { site.hosts.first(named: $0)?.status.inventory?.architecture }.first
    let check = AddOnImageCheck(
      profile, for: cluster.spec, content: content, arch: ContentIndex.architecture(of: machine))
    let isFetching = plan.fetches.contains { FetchItem($0).isAddOnImages }
    return check.warnings(isOffline: site.site.spec.downloads == .forbid, isFetching: isFetching) + needs
  }

  /// The add-ons' images that a plan fetches, in a sentence for each architecture.
  static func addOnDownloads(_ plan: PlanPreview, of cluster: Cluster?, in site: SiteSnapshot, content: ContentIndex?)
    -> [String]
  {
    guard let cluster, let content, let profile = site.profiles.composed(for: cluster.spec) else { return [] }
    return plan.fetches.map { FetchItem($0) }.filter(\.isAddOnImages).map { item in
      let images = AddOnImageCheck(profile, for: cluster.spec, content: content, arch: item.arch).toFetch
      return "the add-ons' images for \(item.arch): \(images.joined(separator: ", ")); "
        + "hosts need the registry for those that the site cannot get"
    }
  }

  private static func nodes(
    of cluster: Cluster, _ layers: [LayerChange], _ plan: PlanPreview, _ site: SiteSnapshot
  ) -> [NodeChange] {
    let importing = Set(plan.steps.filter { $0.verb == .importImages }.map(\.host))
    func pods(_ action: LayerChange.Action, _ words: String) -> String? {
      let names = layers.filter { $0.kind.isAddOn && $0.action == action }.map(\.name)
      return names.isEmpty ? nil : "\(words) pods of \(names.joined(separator: ", "))"
    }
    let moves = [pods(.install, "starts"), pods(.change, "restarts"), pods(.remove, "stops")].compactMap(\.self)
    let machines = site.machines.filter { $0.spec.cluster.uid == cluster.uid }
    return machines.sorted { NaturalOrder.precedes($0.name, $1.name) }.compactMap { machine in
      guard let host = machine.host?.name else { return nil }
      let effects = (importing.contains(host) ? ["gets new images"] : []) + moves
      return NodeChange(
        node: machine.spec.nodeName, host: host,
        effect: effects.isEmpty ? "unchanged" : effects.joined(separator: "; "))
    }
  }
}
