internal import EaselSiteAPI
internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The text tabs of a cluster, from the snapshot only.
enum ClusterPages {
  /// For the pane beside the list of clusters.
  static func overview(_ cluster: Cluster, _ site: SiteView) -> [[Span]] {
    let panes = OverviewPanes(site: site, clusterName: cluster.name)
    let findings = site.attention.filter { $0.subject == cluster.name }.prefix(5).map {
      [$0.severity.mark, Span(Words.prose($0.text), $0.severity.mark.style)]
    }
    let sections = [
      panes.state(of: cluster, width: 1000), panes.maintenance(of: cluster, width: 1000),
      panes.etcd(of: cluster, width: 1000),
      panes.addOns(of: cluster, width: 1000), panes.definition(of: cluster, width: 1000),
    ]
    let lines = sections.compactMap(\.self).flatMap { pane in
      [[], pane.title] + pane.lines.map { [Span("  ")] + $0.spans }
    }
    return findings + lines.dropFirst(findings.isEmpty ? 1 : 0)
  }

  static func state(_ cluster: Cluster, _ site: SiteView) -> [[Span]] {
    var page = PageText(labelWidth: 17)
    let status = site.status(of: cluster)
    page.fact(tr("Status"), status.text, status.style)
    if cluster.isWatched { page.fact(tr("Only watched"), tr("Easel changes nothing in this cluster"), .info) }
    if let operation = cluster.status.operation { page.fact(tr("Operation"), tr("\(operation)  (o opens it)"), .info) }
    let nodes = NodeRow.rows(cluster, site)
    func members(
      _ label: String, _ members: [NodeRow], _ ready: (text: String, style: Style), in range: PoolSize? = nil
    ) {
      let cordoned = members.count { $0.isReady && $0.node?.cordoned == true }
      page.fact(
        label,
        tr("\(ready.text) ready") + (cordoned > 0 ? tr(", \(cordoned) cordoned") : "")
          + (range.map { tr(", autoscaled (\($0.text))") } ?? ""),
        cordoned > 0 && ready.style == .ok ? .info : ready.style)
    }
    members(tr("Control plane"), nodes.filter(\.machine.isControlPlane), cluster.ready(.controlPlane))
    for pool in cluster.spec.pools {
      let own = nodes.filter { $0.machine.spec.pool == pool.name }
      let ready = own.count(where: \.isReady)
      let wanted = cluster.replicas(of: pool)
      let style: Style = ready == wanted ? .ok : cluster.status.operation == nil ? .warning : .info
      members(
        tr("Pool \(pool.name)"), own,
        cluster.status.observed?.apiHealthy == false ? ("?/\(wanted)", .stale) : ("\(ready)/\(wanted)", style),
        in: pool.maxReplicas == nil ? nil : pool.size)
    }
    if let observed = cluster.status.observed {
      let failure = observed.isBlind ? tr("unknown: \(observed.message)") : tr("does not respond: \(observed.message)")
      page.fact(
        tr("API"), observed.apiHealthy ? tr("responds") : failure,
        observed.apiHealthy ? .ok : .critical)
      page.seen(tr("Last seen"), site.snapshot.observedAt(cluster), at: site.now)
    } else {
      page.fact(tr("API"), tr("not seen yet"), .muted)
    }
    let open = cluster.status.conditions.filter { $0.style != .ok }
    let met = cluster.status.conditions.count - open.count
    page.fact(
      tr("Conditions"), tr("\(met) of \(cluster.status.conditions.count) are met"),
      open.isEmpty && met > 0 ? .ok : .plain)
    // "Ready" only sums up the others.
    for condition in open where condition.type != "Ready" || open.count == 1 {
      page.fact(condition.type, "\(condition.word): \(condition.said)", condition.style)
    }
    page.fact(tr("Endpoint"), cluster.endpointOrDefault)
    for (name, places) in site.snapshot.addresses(of: cluster) { page.fact(name, places.joined(separator: ", ")) }
    for limit in cluster.status.watch?.limits ?? [] { page.text(limit, .muted) }
    return page.lines
  }

  static func definition(_ cluster: Cluster) -> [[Span]] {
    var page = PageText(labelWidth: 17)
    page.fact(tr("Mode"), mode(cluster.spec), permanent: true)
    if cluster.spec.origin != nil { page.fact(tr("Origin"), tr("created with kubeadm, and adopted"), permanent: true) }
    if let place = cluster.spec.infrastructure {
      let words =
        cluster.status.adopted.map { tr("\(place.environment), adopted in namespace \($0.namespace)") }
        ?? tr("\(place.environment), account \(place.account)")
      page.fact(tr("Environment"), words, permanent: true)
    }
    if let image = cluster.spec.image { page.fact(tr("Image"), image.description) }
    if let address = cluster.spec.controlPlane.virtualIP { page.fact(tr("Virtual IP"), address) }
    let pods = cluster.spec.network.podCIDR
    page.fact(tr("Pod network"), pods.isEmpty ? tr("not in kubeadm's configuration") : pods, permanent: true)
    page.fact(tr("Service network"), cluster.spec.network.serviceCIDR, permanent: true)
    page.fact(tr("Created"), Words.momentAndZone(cluster.metadata.createdAt))
    return page.lines
  }

  private static func mode(_ spec: Cluster.Spec) -> String {
    if spec.has(.images) { return tr("\(Words.word(spec.mode)): boxes with one signed image") }
    return spec.has(.hosts) ? tr("\(Words.word(spec.mode)): Easel's agent on each host") : Words.word(spec.mode)
  }

  static func version(_ cluster: Cluster) -> String {
    let wanted = cluster.spec.kubernetesVersion
    guard let standing = cluster.status.kubernetesVersion, standing != wanted else { return wanted.description }
    // Without an operation there is no upgrade: an abort or a skip has left some nodes behind.
    return cluster.status.operation == nil
      ? tr("\(wanted), some nodes at \(standing)") : tr("\(standing), upgrading to \(wanted)")
  }

  static func etcd(_ cluster: Cluster, _ site: SiteView) -> [[Span]] {
    var page = PageText(labelWidth: 16)
    guard let observed = cluster.status.observed, !observed.etcd.isEmpty else {
      page.text(tr("The cluster has not reported its etcd members yet."), .muted)
      return page.lines
    }
    let health = EtcdHealth(observed)
    page.heading(tr("Quorum"))
    page.fact(tr("Voters"), tr("\(health.voters), of which \(health.healthy) healthy; \(health.needed) are needed"))
    page.fact(
      tr("Margin"), health.sentence,
      health.style == .ok && health.margin == 0 && health.voters > 1 ? .warning : health.style)
    page.seen(tr("Seen"), site.snapshot.observedAt(cluster), at: site.now)
    if !health.unhealthy.isEmpty || !observed.alarms.isEmpty {
      page.fact(tr("Remedy"), tr("i diagnoses the cluster"), .info)
    }
    page.heading(tr("Members"))
    let width = CellText.widest(of: observed.etcd.map(\.name), least: 16)
    page.spans([
      .padded(tr("NAME"), width, .muted), Span(" "), .padded(tr("HEALTH"), 9, .muted), .padded(tr("ROLE"), 10, .muted),
      .padded(tr("DATABASE"), 11, .muted), Span(tr("ID"), .muted),
    ])
    for member in observed.etcd.sorted(by: { NaturalOrder.precedes($0.name, $1.name) }) {
      page.spans([
        .padded(member.name, width), Span(" "),
        .padded(member.healthPhrase.text, 9, member.healthPhrase.style),
        .padded(member.roleWord, 10),
        .padded(Words.bytes(member.databaseBytes), 11),
        Span(member.observedAt.map { tr("as of \(Words.age($0, at: site.now)) ago") } ?? member.id, .muted),
      ])
    }
    return page.lines
  }

  static func profile(_ cluster: Cluster, _ site: SiteView) -> [[Span]] {
    var page = PageText()
    let reference = cluster.spec.profile
    page.fact(tr("Profile"), "\(reference.name) \(reference.version)")
    for addOn in cluster.spec.addOnProfiles { page.fact(tr("Add-on profile"), "\(addOn.name) \(addOn.version)") }
    guard let profile = site.profile(of: cluster.spec) else {
      page.text(tr("This profile is no longer in the site."), .warning)
      return page.lines
    }
    page.fact(tr("Distribution"), profile.spec.distribution)
    let minors = site.snapshot.profiles.minors(allowedBy: cluster.spec.profiles)
    page.fact(tr("Allows Kubernetes"), minors?.words ?? KubernetesMinor.range)
    let others = site.snapshot.clusters.filter { $0.spec.profile == reference && $0.uid != cluster.uid }
    page.fact(
      tr("Also used by"), others.isEmpty ? tr("no other cluster") : others.map(\.name).joined(separator: ", "), .muted)
    for (name, value) in cluster.spec.variables.sorted(by: { $0.key < $1.key }) { page.fact(name, value) }
    page.heading(tr("Add-ons"))
    addOns(site.snapshot.addOns(of: cluster), &page)
    return page.lines
  }

  private static func addOns(_ addOns: [AddOn], _ page: inout PageText) {
    if addOns.isEmpty { return page.text(tr("none"), .muted) }
    let name = CellText.widest(of: addOns.map(\.name), least: 16)
    page.spans([
      .padded(tr("NAME"), name, .muted), Span(" "), .padded(tr("STATE"), 11, .muted),
      .padded(tr("VERSION"), 10, .muted),
      Span(tr("MESSAGE"), .muted),
    ])
    for addOn in addOns {
      page.spans([
        .padded(addOn.name, name), Span(" "), .padded(Words.word(addOn.status.phase), 11, addOn.status.phase.style),
        .padded(addOn.status.version.isEmpty ? "-" : addOn.status.version, 10),
        Span(addOn.status.message.isEmpty ? "-" : addOn.status.message, addOn.status.message.isEmpty ? .muted : .plain),
      ])
    }
  }

}

extension AddOn.Phase {
  var style: Style {
    switch self {
    case .healthy: .ok
    case .installing, .removing: .info
    case .pending: .muted
    case .unknown: .stale
    case .degraded: .warning
    case .failed: .critical
    }
  }
}
