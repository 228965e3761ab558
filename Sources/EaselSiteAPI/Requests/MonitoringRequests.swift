package import EaselAgentProtocol
package import EaselModel

/// The load and the pods of the monitored clusters. It waits a few seconds for the first results; a console gets the same with its snapshots.
package struct GetMonitoring: SiteRequest {
  package static let kind = RequestKind<Monitoring>.read(.viewer)
  /// It is monitored whatever the size of the site.
  package var cluster: String?

  package init(cluster: String? = nil) { self.cluster = cluster }
}

/// The pods, claims and warning events of a cluster. The site follows the API's watch from the first request on.
package struct ListWorkloads: SiteRequest {
  package static let kind = RequestKind<Workloads>.read(.viewer)
  package var cluster: String

  package init(cluster: String) { self.cluster = cluster }
}

/// Like `GetUnitLog`, for a container of a pod.
package struct GetPodLog: SiteRequest {
  package static let kind = RequestKind<HostLogPage>.read(.viewer)
  package var cluster: String
  package var namespace: String
  package var pod: String
  package var container: String
  /// The log of the container's run before this one.
  package var previous = false
  package var cursor: String?
  package var lines = 200

  package init(cluster: String, pod: Pod, container: String? = nil) {
    (self.cluster, namespace, self.pod) = (cluster, pod.namespace, pod.name)
    self.container = container ?? pod.containers.first ?? ""
  }
}

/// Has a host check its gateway, name servers and clock, the registries of its cluster, and the other members.
package struct CheckNetwork: SiteRequest {
  package static let kind = RequestKind<[NetworkCheck]>.read(.viewer)
  package var host: String

  package init(host: String) { self.host = host }
}
