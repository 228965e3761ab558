import EaselHosts
import EaselModel
import EaselRuntime
import EaselSiteAPI

/// The site and the cluster that a host belongs to, as its agent reports them.
struct HostOwnership: Sendable {
  var owner: HostOwner?
  /// The uid of its cluster.
  var member: UID?
}

extension Call {
  func ownership(of host: Host) throws -> HostOwnership {
    try withHosts { access in
      let client = try access.client(for: host)
      let hello = try await client.hello()
      let facts = try await client.inventory()
      await client.close()
      return HostOwnership(owner: hello.hostOwner, member: facts.ownerCluster)
    }
  }

}

extension SurveyHost: HandledRequest {
  /// - Throws: `NotOwned` or `HostInUse` (refused) unless it is a free host of another site.
  func handle(_ call: Call) throws -> HostSurvey {
    let (site, known) = (try call.snapshot.site, try call.snapshot.hosts.first(named: name))
    var host = known ?? Host(candidate: name, spec: spec)
    if known == nil, verifiesKey { host.spec = try ResolveHosts(names: [name], specs: [spec]).handle(call)[0] }
    let ownership = try call.ownership(of: host)
    guard let owner = ownership.owner, owner.site != site.uid else {
      throw EaselError(
        .refused, .notOwned, "\(name) has no other owner", advice: "add it with: \(easel: "host add \(name)")")
    }
    if let member = ownership.member {
      throw EaselError(
        .refused, .hostInUse, "\(name) is a member of a cluster (uid \(member)) of another site",
        advice: "adopt the cluster with its hosts: \(easel: "adopt cluster NAME --via \(name)=\(host.spec.address)")")
    }
    return HostSurvey(spec: host.spec, owner: owner)
  }
}
