import EaselAgentProtocol
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension SurveyCluster: HandledRequest {
  func handle(_ call: Call) throws -> ClusterSurvey {
    let site = try call.snapshot
    guard site.site.spec.simulation == nil else {
      return try KubeadmSurvey(request: self, site: site, call: call).simulate()
    }
    return try Surveyor(request: self, site: site, call: call).run()
  }
}

private struct Surveyor {
  let request: SurveyCluster
  let site: SiteSnapshot
  let call: Call

  /// - Throws: `NoAddress` (usage), `OtherCluster`, `NotAMember`, or the errors of the connections.
  func run() throws -> ClusterSurvey {
    let watched = site.clusters.first(named: request.cluster).flatMap { $0.isWatched ? $0 : nil }
    var read: ReadDefinition?
    var keptBy: String?
    var reasons: [EaselError] = []
    for reach in sources(of: watched) where read == nil || keptBy != nil {
      do {
        let host = try reach()
        guard watched == nil, let found = try definition(through: host) else {
          return try KubeadmSurvey(request: request, site: site, call: call).run(via: host)
        }
        // Of the copies that hosts keep the newest counts: epochs grow with owners, generations with changes.
        if found.isKept, let known = read?.cluster, Self.age(known) >= Self.age(found.cluster) { continue }
        (read, keptBy) = (found, found.isKept ? host.name : nil)
      } catch let error as EaselError {
        if error.category == .usage || error.category == .refused { throw error }
        reasons.append(error)
      }
    }
    guard let read else {
      throw EaselError.all(reasons) ?? EaselError(.usage, .noAddress, "easel adopt cluster needs --via HOST")
    }
    var cluster = read.cluster
    let addresses = request.addresses.merging(request.viaAddresses) { given, _ in given }
    for index in cluster.members.indices { setTransport(&cluster.members[index].host, addresses) }
    let dialling = cluster.members.map(\.host).filter { $0.spec.tunnel != nil }
    if !dialling.isEmpty, cluster.name == request.cluster {
      let (gateway, specs) = (
        call.directory.gateway, Dictionary(dialling.map { ($0.name, $0.spec) }) { first, _ in first }
      )
      try blocking { [site] in try await gateway.expect(specs, beside: Array(site.hosts), now: .wallClock()) }
    }
    var result = ClusterSurvey(
      adoption: Adoption(cluster: cluster, ownerEpoch: 0), owners: [:], unknownNodes: [], keptBy: keptBy)
    for member in cluster.members {
      let host = Host(
        metadata: Metadata(name: member.host.name, uid: member.host.uid, createdAt: .wallClock()),
        spec: member.host.spec)
      do {
        if host.spec.transport == .ssh { _ = try call.verifyKey(of: host) }
        let ownership = try call.ownership(of: host)
        try requireMember(host.name, ownership, of: cluster)
        result.adoption.ownerEpoch = max(result.adoption.ownerEpoch, ownership.owner?.epoch ?? 0)
        result.owners[host.name] = ownership.owner
      } catch let error as EaselError {
        // Only an unreachable host is adopted later; a wrong key is an error.
        guard HostFailure(error)?.passes ?? false else { throw error }
        result.adoption.absent.append(host.name)
      }
    }
    result.adoption.ownerEpoch = max(result.adoption.ownerEpoch, cluster.owner.epoch)
    if request.patchDirectory != nil || request.checkPods != nil || request.siteKey != nil {
      throw EaselError(
        .usage, .notApplicable,
        "--patches, --check-pods and --site-key are for a cluster that Easel does not manage yet",
        advice: "leave them out")
    }
    result.unknownNodes = read.nodes.filter { node in !cluster.members.contains { $0.nodeName == node } }
    guard cluster.name == request.cluster else {
      throw EaselError(
        .notFound, .otherCluster,
        "the hosts given with --via belong to cluster \(cluster.name), not \(request.cluster)",
        advice: "use: \(easel: "adopt cluster \(cluster.name)")")
    }
    return result
  }

  /// A definition may name anybody's hosts: who says that it is another cluster's, or another site's free host, is not taken over.
  private func requireMember(_ name: String, _ ownership: HostOwnership, of cluster: PublishedCluster) throws {
    if ownership.member == cluster.uid { return }
    if ownership.member == nil, [nil, cluster.owner.site, site.site.uid].contains(ownership.owner?.site) { return }
    let whose =
      ownership.member.map { "a member of another cluster (uid \($0))" } ?? "no member of it, and another site's host"
    throw EaselError(
      .refused, .notAMember,
      "the definition of cluster \(cluster.name) names \(name), which reports that it is \(whose)",
      advice:
        "check who can write to the cluster's namespace easel-system, or remove that machine from the cluster first"
    )
  }

  private static func age(_ cluster: PublishedCluster) -> (Int64, Int64) { (cluster.owner.epoch, cluster.generation) }

  private func givenKey(_ name: String) -> String? { request.hostKeys[name] ?? request.hostKey }

  /// The hosts to read from, in order. Each is contacted only when its turn comes.
  private func sources(of watched: Cluster?) -> [() throws -> Host] {
    let local = Host(candidate: ThisMachine.hostName(), spec: Host.Spec(transport: .local, address: ""))
    let planes = site.machines.of(watched?.uid ?? "").filter(\.isControlPlane).compactMap(\.host?.name)
    let names = request.via.isEmpty && request.isLocal != true ? planes.sorted(by: NaturalOrder.precedes) : request.via
    return (request.isLocal == true ? [{ local }] : [])
      + names.map { name in { try host(name, request.viaAddresses[name]) } }
  }

  private func host(_ name: String, _ address: String?) throws -> Host {
    if let known = site.hosts.first(named: name), address == nil || address == known.spec.address { return known }
    return try call.reach(Host(candidate: name, spec: request.spec(of: name, at: address ?? "")), for: request)
  }

  /// A host that this site knows is reached as it always was; any other one as its former owner did, unless told otherwise. The key
  /// that the former owner had confirmed comes with the definition, which was read through a host whose key is confirmed here.
  private func setTransport(_ entry: inout PublishedCluster.HostEntry, _ addresses: [String: String]) {
    if let known = site.hosts.first(where: { $0.uid == entry.uid || $0.spec.address == entry.spec.address }) {
      entry.spec = known.spec
      return
    }
    _ = entry.spec.moveSite(toMachineWith: ThisMachine.addresses())
    entry.spec.maintenance = false
    if request.isLocal == true, ThisMachine.addresses().contains(entry.spec.address) {
      entry.spec = Host.Spec(transport: .local, address: entry.spec.address)
    }
    // It dials this site once it is told to, and takes the key that it gets here.
    guard entry.spec.tunnel == nil else { return }
    // A file of the former owner's machine says nothing here.
    entry.spec.sshConfig = request.sshConfig
    if let user = request.users[entry.name] { entry.spec.setUser(user) }
    if let address = addresses[entry.name] { entry.spec.address = address }
    if let key = givenKey(entry.name) { entry.spec.hostKey = key }
    // The former owner's key is not ours.
    entry.spec.siteKey = nil
  }

  /// Nil if Easel did not create the host's cluster.
  private func definition(through host: Host) throws -> ReadDefinition? {
    try call.withHosts { access in
      let client = try access.client(for: host)
      let facts: HostFacts
      do { facts = try await client.inventory() } catch let error as EaselError
        where HostFailure(error) == .agentMissing
      {
        return nil
      }
      guard facts.ownerCluster != nil else {
        await client.close()
        return nil
      }
      var last: EaselError?
      for distribution in Distributions.all {
        let report = try await client.query(try distribution.definitionPlan(inventory: facts.inventory))
        do {
          let read = try distribution.definition(outputs: report.outputs, host: host.name)
          await client.close()
          return read
        } catch let error as EaselError { last = error }
      }
      await client.close()
      throw last ?? EaselError(.failed, .definitionUnreadable, "no supported distribution can read it", advice: "")
    }
  }
}
