import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselRuntime
import EaselSiteAPI

/// Discovers a cluster that someone has created with kubeadm, and proposes to watch or to manage it. No host changes.
struct KubeadmSurvey {
  /// Hosts that are asked at the same time.
  private static let width = 16

  let request: SurveyCluster
  let site: SiteSnapshot
  let call: Call

  private var isSimulated: Bool { site.site.spec.simulation != nil }
  private var fence: Fence { Fence(site: site.site.uid.text, epoch: site.lease.epoch) }

  func run(via: Host) throws -> ClusterSurvey {
    let found = try discover(through: via)
    let known = site.clusters.first(UID(found.uid))
    if let named = site.clusters.first(named: request.cluster), named.isWatched, named.uid != known?.uid {
      throw EaselError(
        .conflict, .otherCluster,
        "\(via.name) belongs to another cluster than the one that is watched as \(named.name)",
        advice: "choose another name, or first run: \(easel: "forget cluster \(named.name)")")
    }
    guard !found.isMarked || known?.isWatched == true else {
      throw EaselError(
        .failed, .agentMissing, "\(via.name) is a member of a cluster that Easel manages, but has no agent",
        advice: "name another control plane with --via, or first run: \(easel: "host add \(via.name)")")
    }
    let (hosts, reasons) = try NodeAccess(request: request, site: site, call: call, via: via, found: found).hosts()
    return try propose(found, on: hosts, leftOut: reasons)
  }

  /// The hosts, and the reasons why others are left out, are by the names of their nodes.
  func propose(_ found: FoundCluster, on hosts: [String: Host], leftOut reasons: [String: String]) throws
    -> ClusterSurvey
  {
    let known = site.clusters.first(UID(found.uid))
    let watch = try WatchProposal(found, reaching: Set(hosts.keys))
    guard watch.nodes.contains(where: \.isControlPlane) else {
      throw EaselError(
        .refused, .noMajority, "the site reaches no control plane: \(reasons.values.sorted().joined(separator: "; "))")
    }
    var survey = ClusterSurvey(
      adoption: Adoption(cluster: definition(of: watch, hosts, known), ownerEpoch: 0), owners: [:],
      unknownNodes: reasons.keys.sorted(by: NaturalOrder.precedes), keptBy: nil)
    survey.adoption.watch = Cluster.Watch(limits: watch.limits)
    if request.manages == true, known?.isWatched == true {
      let proposal = try management(of: watch, hosts)
      survey.adoption.cluster.spec.settings = proposal.spec.settings
      survey.adoption.cluster.spec.origin = proposal.spec.origin
      (survey.adoption.manages, survey.adoption.sections) = (true, proposal.sections)
      return survey
    }
    for host in hosts.values { survey.owners[host.name] = try owner(of: host, in: survey.adoption.cluster) }
    survey.adoption.ownerEpoch = survey.owners.values.map(\.epoch).max() ?? 0
    survey.adoption.sections = sections(of: survey, watch, reasons)
    return survey
  }

  // MARK: Asking

  private func discover(through host: Host) throws -> FoundCluster {
    let hasAgent =
      host.status.agentCapabilities?.contains(AgentCapability.adoption.rawValue) == true && !host.belongsToAnotherSite
    let (command, fence) = (WatchVerb.discover.command(), fence)
    let output = try call.withHosts { access in
      hasAgent
        ? try await Self.ask(host, command, access, fence)
        : try await access.runAgentOnce(on: host, Array(command.dropFirst()))
    }
    return try Self.read(output, from: host)
  }

  private static func ask(_ host: Host, _ command: [String], _ access: HostAccess, _ fence: Fence) async throws
    -> String
  {
    let step = PlanStep(
      "discover", "Read what kubeadm has set up", .capture(.reading(command), output: "found", secret: false),
      timeLimitSeconds: 120)
    let client = try access.client(for: host)
    let report: RunReport
    do {
      report = try await client.query(HostPlan(title: "discover", readOnly: true, steps: [step]), fence: fence)
    } catch {
      await client.close()
      throw error
    }
    await client.close()
    if let failure = report.failure { throw HostFailure.agentError.error(host.name, failure.message) }
    return report.outputs["found"] ?? ""
  }

  private static func read<Value: Codable & Sendable>(_ output: String, from host: Host) throws -> Value {
    let discovery = try? Discovery<Value>(json: Array(output.utf8))
    if let value = discovery?.value { return value }
    throw EaselError(
      .failed, .notKubeadm, "reading the cluster on \(host.name): \(discovery?.problem ?? "its answer is malformed")",
      advice: Advice(discovery?.advice ?? "repeat the command"))
  }

  /// Nil for a host without an agent.
  private func owner(of host: Host, in cluster: PublishedCluster) throws -> HostOwner? {
    guard !isSimulated, let ownership = try? call.ownership(of: host) else { return nil }
    guard [nil, cluster.uid].contains(ownership.member) else {
      throw EaselError(
        .refused, .notAMember, "\(host.name) has the address of a node, but is a member of another cluster",
        advice: "delete that node if it no longer exists")
    }
    return ownership.owner
  }

  /// - Throws: `CannotManage` (refused), with all that Easel could not keep.
  private func management(of watch: WatchProposal, _ hosts: [String: Host]) throws -> ManagementProposal {
    var problems: [String] = []
    for host in hosts.values.sorted(by: { NaturalOrder.precedes($0.name, $1.name) }) {
      if host.status.cluster == nil || host.status.inventory == nil || host.belongsToAnotherSite {
        problems.append("\(host.name) is not watched yet: run easel adopt cluster \(request.cluster) --wait")
      } else if !isSimulated, host.status.agentCapabilities?.contains(AgentCapability.adoption.rawValue) != true {
        problems.append("the agent on \(host.name) is too old: run easel host upgrade \(host.name)")
      }
    }
    var found: [String: FoundHost] = [:]
    for (node, result) in problems.isEmpty ? try discoverHosts(hosts) : [] {
      switch result {
      case .success(let host): found[node] = host
      case .failure(let error): problems.append(error.message)
      }
    }
    let proposal = ManagementProposal(watch, hosts: found, patchDirectory: request.patchDirectory)
    problems += proposal.obstacles
    guard problems.isEmpty else {
      throw EaselError(
        .refused, .cannotManage,
        "Easel cannot manage \(request.cluster) as it is:" + problems.map { "\n  - \($0)" }.joined(),
        advice: "nothing was changed, and the cluster is still watched")
    }
    return proposal
  }

  private func discoverHosts(_ hosts: [String: Host]) throws -> [(String, Result<FoundHost, EaselError>)] {
    if isSimulated { return hosts.keys.map { ($0, .success(.simulated)) } }
    let (fence, patches) = (fence, [request.patchDirectory].compactMap(\.self))
    return try call.withHosts { access in
      await withTaskGroup(of: (String, Result<FoundHost, EaselError>).self) { group in
        var results: [(String, Result<FoundHost, EaselError>)] = []
        for (index, (node, host)) in hosts.enumerated() {
          if index >= Self.width, let next = await group.next() { results.append(next) }
          group.addTask {
            do {
              let output = try await Self.ask(host, MemberVerb.discoverHost.command([node] + patches), access, fence)
              return (node, .success(try Self.read(output, from: host)))
            } catch { return (node, .failure(EaselError(wrapping: error))) }
          }
        }
        for await result in group { results.append(result) }
        return results.sorted { NaturalOrder.precedes($0.0, $1.0) }
      }
    }
  }

  // MARK: Proposing

  /// The cluster has the uid of its namespace kube-system, so that its backups still belong to it when it is adopted again.
  private func definition(of watch: WatchProposal, _ hosts: [String: Host], _ known: Cluster?) -> PublishedCluster {
    var cluster = Cluster(
      metadata: Metadata(
        name: request.cluster, uid: UID(watch.found.uid), createdAt: watch.found.createdAt,
        labels: known?.metadata.labels ?? [:]), spec: watch.spec)
    cluster.spec.maintenance = known?.spec.maintenance ?? Cluster.Maintenance()
    if let isOn = request.checkPods { cluster.spec.maintenance.checkPods = isOn ? nil : false }
    let earlier = site.machines.of(cluster.uid)
    var names = Set(earlier.map(\.name))
    let members = watch.nodes.compactMap { node -> PublishedCluster.Member? in
      guard let host = hosts[node.name] else { return nil }
      let stem = "\(cluster.name)-\(watch.pool(of: node) ?? "cp")"
      let name =
        earlier.first { $0.spec.nodeName == node.name }?.name
        ?? (1...).lazy.map { "\(stem)-\($0)" }.first { names.insert($0).inserted } ?? stem
      var machine = Machine(
        metadata: Metadata(name: name, uid: cluster.uid.derived(node.name), createdAt: site.now),
        spec: Machine.Spec(
          cluster: ObjectReference(cluster), role: node.isControlPlane ? .controlPlane : .worker,
          pool: watch.pool(of: node), binding: .host(ObjectReference(host), address: node.address, podCIDR: ""),
          nodeName: node.name))
      machine.status.joinedAt = watch.found.createdAt
      machine.status.kubeletVersion = KubernetesVersion(release: node.kubeletVersion)
      machine.status.componentVersion =
        node.isControlPlane ? watch.spec.kubernetesVersion : machine.status.kubeletVersion
      return PublishedCluster.Member(machine, on: host)
    }
    let owner = PublishedCluster.Owner(site: site.site.uid, name: site.site.name, epoch: site.lease.epoch)
    return PublishedCluster(cluster, initializedAt: watch.found.createdAt, owner: owner, members: members)
  }

  private func sections(of survey: ClusterSurvey, _ watch: WatchProposal, _ reasons: [String: String]) -> [PlanSection]
  {
    let cluster = survey.adoption.cluster
    let members = cluster.members.map { member in
      let other = survey.owners[member.host.name].flatMap { $0.site == site.site.uid ? nil : $0 }
      return "\(member.nodeName) at \(member.address): \(member.role.words)"
        + (other.map { "; site \($0.name.isEmpty ? $0.site.text : $0.name) owns its agent, and is refused from now on" }
          ?? "")
    }
    let pods =
      cluster.spec.runsCheckPods
      ? "the check starts a pod on each node every five minutes, and deletes it; --check-pods off prevents that"
      : "the check's pods are turned off"
    return [
      PlanSection("Found", watch.summary + members),
      PlanSection("Left out", survey.unknownNodes.map { "node \($0): \(reasons[$0] ?? "")" }),
      PlanSection(
        "Easel only watches it",
        [
          "it installs its agent on each host, and changes nothing of Kubernetes; no automation acts", pods,
          "easel forget cluster \(cluster.name) uninstalls the agents again",
        ]),
      PlanSection("Not covered", watch.limits),
    ]
  }
}
