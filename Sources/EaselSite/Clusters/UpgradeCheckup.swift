import EaselAgentProtocol
import EaselEngine
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime

/// Whether an upgrade will work, found out without changing anything and without a network beyond the hosts'.
package struct UpgradeCheckup: Codable, Sendable {
  package struct Problem: Codable, Sendable, Hashable {
    /// Nil for what concerns the whole cluster.
    package var host: String?
    package var code: String
    /// What is wrong, and what to do about it.
    package var message: String
  }

  package var kind = "UpgradeCheckup"
  package var cluster: String
  package var from: KubernetesVersion
  package var to: KubernetesVersion
  package var isPossible: Bool
  package var problems: [Problem]

  /// Asks the rules, the content and each host. Blocks; never to be called from a task.
  ///
  /// - Parameter lease: the newest epoch is what hosts answer to.
  package init(
    _ cluster: Cluster, to version: KubernetesVersion, in site: SiteSnapshot, as actor: Actor, lease: Lease,
    directory: StateDirectory
  ) throws {
    var spec = cluster.spec
    spec.kubernetesVersion = version
    let intent = Intent.changeCluster(name: cluster.name, spec: spec, expecting: cluster.metadata.generation)
    let content = try directory.content(for: intent, in: site)
    var found: [Problem] = []
    do {
      _ = try Admission.admit(intent, as: actor, in: site, content: content, now: site.now, newUID: UID.fresh)
    } catch let error as EaselError {
      found.append(Problem(error))
    }
    if let observed = cluster.status.observed, !observed.apiHealthy {
      found.append(Problem(code: "APINotHealthy", message: observed.message))
    }
    let machines = site.machines.filter { $0.spec.cluster.uid == cluster.uid && $0.status.joinedAt != nil }
    let fence = Fence(site: site.site.uid.text, epoch: lease.epoch)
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
      let context = TaskContext(
        clusterName: cluster.name, clusterUID: cluster.uid, distribution: distribution.name, version: version,
        endpoint: cluster.endpointOrDefault,
        clusterPodCIDR: cluster.spec.network.podCIDR, serviceCIDR: cluster.spec.network.serviceCIDR,
        member: TaskContext.Member(
          nodeName: machine.spec.nodeName, address: machine.address, podCIDR: machine.podCIDR,
          role: machine.spec.role), endpointAddress: machine.address)
      questions.append(
        (
          host,
          try distribution.upgradeChecks(context: context, inventory: host.status.inventory, content: content)
        ))
    }
    if !questions.isEmpty {
      let ways = try HostAccess(directory)
      found += try blocking { [questions] in
        await withTaskGroup(of: [Problem].self) { group in
          for (host, plans) in questions { group.addTask { await Self.ask(host, plans, ways, fence) } }
          return await group.reduce(into: []) { $0 += $1 }
        }
      }
    }
    (self.cluster, from, to) = (cluster.name, cluster.spec.kubernetesVersion, version)
    problems = found.sorted { ($0.host ?? "", $0.code) < ($1.host ?? "", $1.code) }
    isPossible = found.isEmpty
  }

  private static func ask(_ host: Host, _ plans: [HostPlan], _ ways: HostAccess, _ fence: Fence) async -> [Problem] {
    var found: [Problem] = []
    do {
      let client = try ways.client(for: host)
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
