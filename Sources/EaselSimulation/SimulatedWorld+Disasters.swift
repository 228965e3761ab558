internal import EaselClusterAPI
package import EaselModel
internal import EaselPlans

/// What tests and the seed do to the world from outside.
extension SimulatedWorld {
  /// The host loses power. Its tasks stand still; the site hears of it ten seconds later.
  package mutating func kill(_ uid: UID) { takeDown(uid, saying: "power lost") }

  mutating func takeDown(_ uid: UID, saying text: String) {
    guard var host = hosts[uid], host.alive else { return }
    host.alive = false
    host.isDownByRequest = false
    host.upAt = nil
    host.say(text, unit: "systemd", at: now)
    for index in host.running.indices {
      host.running[index].remaining = max(1, host.running[index].endsAt.milliseconds - now.milliseconds)
    }
    update(uid, host)
    queue.add(.tellHost(uid), at: now.adding(seconds: 10))
  }

  /// The host boots again after some seconds and its agent resumes what ran.
  package mutating func revive(_ uid: UID, after seconds: Double = 0) {
    guard var host = hosts[uid], !host.alive else { return }
    let up = now.adding(seconds: seconds)
    host.alive = true
    host.isDownByRequest = false
    host.upAt = nil
    host.boots += 1
    sayStarted(at: up, &host)
    for index in host.running.indices {
      host.running[index].endsAt = Timestamp(
        milliseconds: up.milliseconds + (host.running[index].remaining ?? 1))
      host.running[index].remaining = nil
    }
    update(uid, host)
    for task in host.running { queue.add(.end(host: uid, task: task.uid), at: task.endsAt) }
    queue.add(.tellHost(uid), at: up.adding(seconds: 1))
    hearAgain(uid, at: up.adding(seconds: 2))
  }

  /// Cuts the host off from the site, or joins it again; it goes on working meanwhile.
  package mutating func partition(_ uid: UID, _ cut: Bool) {
    guard var host = hosts[uid] else { return }
    host.partitioned = cut
    update(uid, host)
    queue.add(.tellHost(uid), at: now.adding(seconds: 10))
    if !cut { hearAgain(uid, at: now.adding(seconds: 11)) }
  }

  /// The host gets another address, and nobody is told. The only node of a cluster keeps working.
  package mutating func lease(_ address: String, to uid: UID) {
    edit(host: uid) { $0.newLease = address }
    if hosts[uid]?.owner.flatMap({ clusters[$0] })?.nodes.count ?? 0 > 1 { setDefect(.staleAddress, on: uid) }
    queue.add(.tellHost(uid), at: now.adding(seconds: 10))
  }

  /// The host is installed anew: disk, journal and membership are gone.
  package mutating func reimage(_ uid: UID) {
    guard let old = hosts[uid] else { return }
    var host = SimulatedHost(uid: uid, name: old.name, address: old.address)
    host.boots = old.boots + 1
    host.box = old.box.map { SimulatedBox($0.status) }
    update(uid, host)
    for task in old.running.map(\.uid) + old.unheard.values.sorted() {
      queue.add(.refuse(task: task, lost(by: host)), at: now.adding(seconds: 15))
    }
    queue.add(.tellHost(uid), at: now.adding(seconds: 10))
  }

  func lost(by host: SimulatedHost) -> DurableTask.Failure {
    DurableTask.Failure(
      code: "TaskLost", message: "\(host.name) was reinstalled and has no record of it", retryable: true)
  }

  package mutating func fillDisk(_ uid: UID, _ full: Bool) {
    guard var host = hosts[uid] else { return }
    host.diskFull = full
    update(uid, host)
    pollSoon(host.owner)
  }

  /// A disruption budget holds the pods of a node, until it is nil again.
  package mutating func setBudget(_ budget: String?, on node: String, of uid: UID) {
    guard var cluster = clusters[uid] else { return }
    cluster.budgets[node] = budget
    update(cluster)
  }

  package mutating func setCertificatesEnd(_ end: Timestamp, of uid: UID) {
    edit(cluster: uid) { $0.certificatesEnd = end }
  }

  /// Makes the world what a site says it is: for a preview, or for a site that was loaded and not grown.
  ///
  /// - Parameter target: the cluster that is about to change, of whose machines it must be known what they are made from.
  package mutating func mirror(_ site: SiteSnapshot, target: UID? = nil) {
    for host in site.hosts {
      ensureHost(host)
      if var known = hosts[host.uid] {
        if host.status.phase == .notReady { known.alive = false }
        (known.seenBootID, known.boots) = (host.status.bootID, 1)
        known.owner = host.status.leftover
        update(host.uid, known)
      }
    }
    for cluster in site.clusters where cluster.status.initializedAt != nil {
      if cluster.spec.has(.clusterAPI) {
        let isDefinedHere = cluster.uid == target && cluster.status.adopted == nil
        update(
          SimulatedProvider(
            of: cluster, site.machines.filter { $0.spec.cluster.uid == cluster.uid },
            isDefinedHere ? Blueprint(of: cluster, in: site)?.objects ?? [] : [], at: now))
        continue
      }
      var world = SimulatedCluster(
        uid: cluster.uid,
        certificatesEnd: cluster.status.observed?.certificates.map(\.expiresAt).min()
          ?? now.adding(seconds: 365 * 86_400))
      for machine in site.machines where machine.spec.cluster.uid == cluster.uid && machine.status.joinedAt != nil {
        guard let uid = machine.host?.uid, var host = hosts[uid] else { continue }
        let version = machine.status.kubeletVersion ?? cluster.spec.kubernetesVersion
        host.owner = nil
        if machine.status.conditions["HostOwned"]?.status != .no { host.owner = cluster.uid }
        host.prepared = machine.status.preparedVersion
        host.components = machine.status.componentVersion
        host.kubelet = version
        update(uid, host)
        mirrorDefects(of: machine, cluster.status.observed)
        let node = cluster.status.observed?.nodes.first { $0.name == machine.spec.nodeName }
        if !machine.status.nodeDeleted {
          world.nodes[machine.spec.nodeName] = SimulatedCluster.Node(
            host: uid, kubelet: version, cordoned: node?.cordoned ?? false, joinedAt: now)
        }
        if machine.isControlPlane, !machine.status.leftEtcd {
          world.members.append(
            SimulatedCluster.Member(node: machine.spec.nodeName, host: uid, votesFrom: .zero))
        }
      }
      world.revision = cluster.status.observed?.lastRevision
      world.volumes = cluster.status.observed?.volumes
      world.alarm = cluster.status.observed?.alarms.first
      if let agent = cluster.status.agent {
        var copy = SimulatedAgent(
          image: agent.image, definition: cluster.status.observed?.definition ?? ClusterResource.Spec(cluster.spec))
        copy.stand(
          cluster.status.observed?.addOns ?? [],
          site.profiles.composed(agent.profile, agent.definition?.addOnProfiles ?? [])?.spec)
        world.agent = copy
      }
      update(world)
    }
  }
}
