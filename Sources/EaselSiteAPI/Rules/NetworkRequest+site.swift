package import EaselAgentProtocol
package import EaselModel

extension NetworkRequest {
  /// What a host must reach: the proxy or the registries of its cluster, and the other members.
  package init(for host: Host, in site: SiteSnapshot) {
    let cluster = host.status.cluster.flatMap { site.clusters.first(named: $0) }
    let settings = cluster?.spec.settings ?? Cluster.Settings()
    let proxies = Set([settings.proxy.https, settings.proxy.http]).filter { !$0.isEmpty }.sorted()
    var targets = proxies.map { Target("proxy", url: $0) }
    for registry in settings.registries {
      // A registry with mirrors is needed only if they fail; with a proxy, only those on its list of exceptions are reached directly.
      let urls = registry.mirrors.isEmpty ? [(registry.plainHTTP ? "http://" : "") + registry.host] : registry.mirrors
      targets += urls.map { Target("registry \(registry.host)", url: $0) }.filter { target in
        proxies.isEmpty || settings.proxy.noProxy.contains { target.host.hasSuffix($0) }
      }
    }
    let others = site.machines.filter {
      $0.spec.cluster.uid == cluster?.uid && $0.host?.uid != host.uid && $0.status.joinedAt != nil
    }
    targets += (others.filter(\.isControlPlane) + others.filter { !$0.isControlPlane }).map {
      Target("member \($0.spec.nodeName)", host: $0.address, port: $0.isControlPlane ? cluster?.apiPort ?? 6443 : 10250)
    }
    self.init(targets: Array(targets.prefix(Self.targetLimit)), clockMilliseconds: site.now.milliseconds)
  }
}

extension NetworkRequest.Target {
  /// - Parameter url: without a scheme, one with TLS. A login in it is left out.
  package init(_ subject: String, url: String) {
    let authority = (url.split(separator: "://").last ?? "").prefix { $0 != "/" }.split(separator: "@").last ?? ""
    let parts = authority.split(separator: ":")
    self.init(
      subject, host: String(parts.first ?? ""),
      port: parts.dropFirst().first.flatMap { UInt16($0) } ?? (url.hasPrefix("http://") ? 80 : 443))
  }
}
