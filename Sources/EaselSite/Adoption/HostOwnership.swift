import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselRuntime

/// The site and the cluster that a host belongs to, as its agent reports them.
package struct HostOwnership: Sendable {
  package var owner: HostOwner?
  /// The uid of its cluster.
  var member: UID?
}

extension LocalHostService {
  func ownership(of host: Host) throws -> HostOwnership {
    try withAccess { access in
      let client = try access.client(for: host)
      let hello = try await client.hello()
      let facts = try await client.inventory()
      await client.close()
      return HostOwnership(owner: hello.hostOwner, member: facts.ownerCluster)
    }
  }

  /// The site from which a single host would be adopted.
  ///
  /// - Throws: `NotOwned` or `HostInUse` (refused) unless it is a free host of another site.
  package func formerOwner(of host: Host, adoptedBy site: Site) throws -> HostOwner {
    let (name, ownership) = (host.name, try ownership(of: host))
    guard let owner = ownership.owner, owner.site != site.uid else {
      throw EaselError(
        .refused, .notOwned, "\(name) has no other owner", advice: "add it with: \(easel: "host add \(name)")")
    }
    if let member = ownership.member {
      throw EaselError(
        .refused, .hostInUse, "\(name) is a member of a cluster (uid \(member)) of another site",
        advice: "adopt the cluster with its hosts: \(easel: "adopt cluster NAME --via \(name)=\(host.spec.address)")")
    }
    return owner
  }
}
