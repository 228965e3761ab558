package import EaselModel
internal import EaselPlans

/// Defects of running hosts and clusters, and what repairs do to them.
extension SimulatedWorld {
  package mutating func setDefect(_ defect: SimulatedHost.Defect, on uid: UID) {
    edit(host: uid) { $0.defects.insert(defect) }
    pollSoon(hosts[uid]?.owner)
  }

  package mutating func setClockSkew(_ seconds: Double, on uid: UID) {
    edit(host: uid) { $0.clockSkewSeconds = seconds }
    queue.add(.tellHost(uid), at: now.adding(seconds: 10))
  }

  package mutating func edit(cluster uid: UID, _ change: (inout SimulatedCluster) -> Void) {
    guard var cluster = clusters[uid] else { return }
    change(&cluster)
    update(cluster)
    pollSoon(uid)
  }

  mutating func edit(host uid: UID, _ change: (inout SimulatedHost) -> Void) {
    guard var host = hosts[uid] else { return }
    change(&host)
    update(uid, host)
  }

  /// Does nothing for other tasks.
  mutating func repair(_ task: SimulatedHost.Running, on uid: UID, at time: Timestamp) throws(TaskFailure)
    -> DurableTask.Outcome
  {
    var outcome = DurableTask.Outcome()
    let stopped: Set<SimulatedHost.Defect> = [.kubeletStopped, .controlPlaneStopped]
    func cluster(_ change: (inout SimulatedCluster) -> Void) { edit(cluster: task.cluster ?? "", change) }
    switch task.verb {
    case .stopControlPlane:
      edit(host: uid) { $0.defects.formUnion(stopped) }
      let member = task.cluster.flatMap { clusters[$0] }?.members.first { $0.host == uid }
      let isIntact =
        hosts[uid]?.defects.isDisjoint(with: [.etcdDamaged, .etcdEmptied]) == true && hosts[uid]?.owner == task.cluster
      outcome.facts = TaskValue(
        RevisionResult(revision: isIntact ? Quoted(Self.revision - (member.map { $0.lag ?? 0 } ?? 1)) : nil))
      pollSoon(task.cluster)
    case .rebuildEtcd, .initializeFromSnapshot:
      try startMember(task, on: uid, at: time, isSeed: true)
      outcome.secrets["kubeconfig"] = time.adding(seconds: 365 * 86_400)
    case .rejoinEtcd: try startMember(task, on: uid, at: time, isSeed: false)
    case .reconcileObjects:
      if let failure = needsAPI(task) { throw failure }
      cluster { for node in task.others ?? [] { $0.nodes[node] = nil } }
    case .changeAddress:
      edit(host: uid) {
        $0.defects = $0.defects.subtracting([.staleAddress]).union(task.role == .controlPlane ? stopped : [])
      }
      pollSoon(task.cluster)
    case .fence:
      guard !isInFormerQuorum(uid, of: task.cluster) else {
        throw TaskFailure(FenceInput.refusal, "it has kept running as a second cluster", retryable: false)
      }
      edit(host: uid) { $0.defects.formUnion(stopped) }
    case .restartServices:
      edit(host: uid) { $0.defects.subtract(stopped.union([.runtimeStopped, .apiServerHung])) }
      pollSoon(task.cluster)
    case .restoreHost:
      let hasFile = task.others?.contains { $0.hasSuffix("scheduler.yaml") || $0.hasSuffix(".conflist") } ?? true
      edit(host: uid) {
        if hasFile { $0.defects.remove(.fileMissing) }
        if task.keepsRunning != true {
          $0.defects.subtract(stopped.union([.runtimeStopped, .routesMissing, .apiServerHung]))
        }
      }
      pollSoon(task.cluster)
    case .restoreObjects, .acceptObjects:
      cluster {
        $0.objectDefects?.removeAll {
          [.missing, .changed].contains($0.kind) && task.others?.contains($0.subject) != false
        }
        if task.verb == .restoreObjects, $0.failingPart == .service { $0.failingPart = nil }
      }
    case .checkCluster:
      if let failure = needsAPI(task) { throw failure }
      let known = task.cluster.flatMap { clusters[$0] }
      if task.spreadsDNS == true, known?.objectDefects != nil {
        cluster { $0.objectDefects?.removeAll { $0.kind == .onOneNode } }
      }
      let (failing, nodes) = (known?.failingPart ?? known?.dnsProblem.map { _ in .dns }, task.others?.count ?? 0)
      let parts = ClusterCheck.Part.allCases.filter { nodes > 1 || ![.network, .largePackets].contains($0) }
      var check = ClusterCheck(
        checkedAt: time, nodes: nodes, passed: Array(parts.prefix { $0 != failing }),
        failures: failing.map { [.init($0, "a pod on \(task.node) has failed the part \($0.rawValue) (simulated)")] }
          ?? [])
      if let error = known?.checkError {
        check.passed = []
        check.failures = [.init(.pods, "the test pods could not be created: \(error) (simulated)")]
      }
      if let promises = task.promises {
        check.promises = ClusterCheck.Promises(checkedAt: time)
        check.promises?.passed = promises
      }
      outcome.facts = TaskValue(CheckResult(check: check))
    case .renewKubeletCertificate:
      if let failure = needsAPI(task) { throw failure }
      edit(host: uid) { $0.defects.subtract([.kubeletCertificateExpired, .kubeletStopped]) }
    case .connect: edit(host: uid) { $0.defects.remove(.routesMissing) }
    case .freeDisk: edit(host: uid) { $0.diskFull = false }
    case .disarmEtcd: cluster { $0.alarm = nil }
    case .repairDNS: cluster { $0.dnsProblem = nil }
    default: break
    }
    return outcome
  }

  /// Whether most members from before etcd started over have run ever since, this one among them.
  private func isInFormerQuorum(_ uid: UID, of cluster: UID?) -> Bool {
    guard let former = cluster.flatMap({ clusters[$0]?.formerBoots }) else { return false }
    let running = former.filter { key, boots in
      hosts[UID(key)].map { $0.alive && $0.boots == boots && $0.owner == cluster } ?? false
    }
    return running["\(uid)"] != nil && running.count * 2 > former.count
  }

  private mutating func startMember(_ task: SimulatedHost.Running, on uid: UID, at time: Timestamp, isSeed: Bool)
    throws(TaskFailure)
  {
    guard let id = task.cluster, let version = task.version, let host = hosts[uid], host.prepared != nil else {
      throw TaskFailure("NotPrepared", "the host has no kubeadm: it was reinstalled", retryable: true)
    }
    if !isSeed, let failure = needsAPI(task) { throw failure }
    var cluster = clusters[id] ?? SimulatedCluster(uid: id, certificatesEnd: .zero)
    if cluster.certificatesEnd <= time { cluster.certificatesEnd = time.adding(seconds: 365 * 86_400) }
    if isSeed {
      let boots = cluster.members.map { ("\($0.host)", isHealthy($0, of: cluster) ? hosts[$0.host]?.boots ?? 0 : 0) }
      cluster.formerBoots = Dictionary(boots) { first, _ in first }
      (cluster.members, cluster.alarm, cluster.seed) = ([], nil, task.node)
    }
    cluster.members.removeAll { task.others?.contains($0.node) == true }
    cluster.members.append(SimulatedCluster.Member(node: task.node, host: uid, votesFrom: time))
    if cluster.nodes[task.node] == nil {
      cluster.nodes[task.node] = SimulatedCluster.Node(
        host: uid, kubelet: host.kubelet ?? version, cordoned: false, joinedAt: time)
    }
    update(cluster)
    edit(host: uid) {
      ($0.owner, $0.kubelet, $0.components) = (id, $0.kubelet ?? version, $0.components ?? version)
      $0.defects.formIntersection([.routesMissing, .staleAddress])
    }
    pollSoon(id)
  }

  /// For a preview: the defects that the last poll has found.
  mutating func mirrorDefects(of machine: Machine, _ observed: ClusterObservation?) {
    guard let uid = machine.host?.uid else { return }
    let probe = observed?.probe(of: machine.spec.nodeName)
    let isUnhealthy = observed?.etcd.contains { $0.name == machine.spec.nodeName && !$0.healthy } ?? false
    edit(host: uid) { host in
      if probe?.kubelet != nil { host.defects.insert(.kubeletStopped) }
      if probe?.runtime != nil { host.defects.insert(.runtimeStopped) }
      if machine.status.hasStaleEtcd == true || probe?.etcd == .notRunning && probe?.hasStoppedService == true {
        host.defects.insert(.controlPlaneStopped)
      } else if isUnhealthy, probe?.etcd == .notRunning || probe?.etcd == .diverged {
        host.defects.insert(.etcdDamaged)
      }
    }
  }
}
