import EaselAgentProtocol
import EaselEngine
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension CheckUpgrade: HandledRequest {
  private typealias Problem = UpgradeCheckup.Problem

  func handle(_ call: Call) throws -> UpgradeCheckup {
    let (site, directory) = (try call.snapshot, call.directory)
    let cluster = try site.require(Cluster.self, cluster)
    var spec = cluster.spec
    spec.kubernetesVersion = version
    let intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    let content = try directory.content(for: intent, in: site)
    var found: [Problem] = []
    do {
      _ = try Admission.admit(intent, as: call.actor, in: site, content: content, now: site.now, newUID: UID.fresh)
    } catch let error as EaselError {
      found.append(Problem(error))
    }
    if let observed = cluster.status.observed, !observed.apiHealthy {
      found.append(Problem(code: "APINotHealthy", message: observed.message))
    }
    let machines = site.machines.filter { $0.spec.cluster.uid == cluster.uid && $0.status.joinedAt != nil }
    let fence = Fence(site: site.site.uid.text, epoch: site.lease.epoch)
    let profile = site.profiles.first(cluster.spec.profile)
    let distribution = try Distributions.named(profile?.spec.distribution ?? "kubeadm")
    var questions: [(Host, [HostPlan])] = []
    for machine in machines {
      guard let host = machine.host.flatMap({ site.hosts.first($0.uid) }) else { continue }
      guard host.takesChanges else {
        found.append(Problem(host: host.name, code: "HostNotReady", message: host.silence))
        continue
      }
      guard let content, host.spec.transport != .simulated else { continue }
      let architecture = ContentIndex.architecture(of: host.status.inventory?.architecture)
      let missing = content.missing(for: version, role: machine.spec.role, arch: architecture)
      if !missing.isEmpty {
        let what = "the content lacks for \(architecture): \(missing.joined(separator: ", "))"
        found.append(
          Problem(host: host.name, code: "ContentMissing", message: "\(what) (easel content pull \(version))"))
      }
      let member = TaskContext.Member(
        nodeName: machine.spec.nodeName, address: machine.address, podCIDR: machine.podCIDR, role: machine.spec.role)
      var context = TaskContext(
        cluster, distribution: distribution.name, member: member, endpointAddress: machine.address)
      context.version = version
      context.settings = NodeSettings(cluster.spec)
      questions.append(
        (
          host,
          try distribution.upgradeChecks(context: context, inventory: host.status.inventory, content: content)
        ))
    }
    if !questions.isEmpty {
      let access = try HostAccess(directory)
      found += try blocking { [questions] in
        await withTaskGroup(of: [Problem].self) { group in
          for (host, plans) in questions { group.addTask { await Self.ask(host, plans, access, fence) } }
          return await group.reduce(into: []) { $0 += $1 }
        }
      }
    }
    return UpgradeCheckup(
      cluster, to: version, problems: found.sorted { ($0.host ?? "", $0.code) < ($1.host ?? "", $1.code) })
  }

  private static func ask(_ host: Host, _ plans: [HostPlan], _ access: HostAccess, _ fence: Fence) async -> [Problem] {
    var found: [Problem] = []
    do {
      let client = try access.client(for: host)
      for plan in plans {
        if let failure = try await client.query(plan, fence: fence).failure {
          found.append(Problem(host: host.name, code: failure.code, message: failure.message))
        }
      }
      await client.close()
    } catch {
      let failure = HostErrorMeaning(error).failure
      found.append(Problem(host: host.name, code: failure.code, message: failure.message))
    }
    return found
  }
}

extension UpgradeCheckup.Problem {
  fileprivate init(_ error: EaselError) {
    self.init(code: error.code, message: error.message + (error.advice.isEmpty ? "" : " (\(error.advice))"))
  }
}
