internal import EaselModel
internal import EaselPlans

struct TaskFailure: Error {
  let value: DurableTask.Failure

  init(_ code: String, _ message: String, retryable: Bool) {
    value = DurableTask.Failure(code: code, message: message, retryable: retryable)
  }
}

/// What each verb does to the simulated world.
extension SimulatedWorld {
  mutating func takeEffect(
    _ task: SimulatedHost.Running, on uid: UID, at time: Timestamp
  ) -> Result<DurableTask.Outcome, TaskFailure> {
    guard var host = hosts[uid] else { return .failure(TaskFailure("HostGone", "the host is gone", retryable: false)) }
    switch task.fault {
    case .crashBefore:
      return .failure(
        TaskFailure(
          "AgentCrashed", "the agent crashed before it started the task, and is running again", retryable: true))
    case .diskFull:
      return .failure(
        TaskFailure("DiskFull", "no space left on / of \(host.name): 0 bytes free, 3.1 GB needed", retryable: false))
    case .secretsExpired:
      return .failure(TaskFailure("SecretsExpired", "the join token has expired", retryable: true))
    case .drainBlocked:
      let budget = task.cluster.flatMap { clusters[$0]?.budgets[task.node] } ?? "default/web"
      return .failure(
        TaskFailure(
          "DrainBlocked", "disruption budget \(budget) allows no further eviction on \(task.node)", retryable: false))
    case .slow, .lostReply, .crashAfter, .reboot, nil: break
    }
    var outcome = DurableTask.Outcome()
    switch task.verb {
    case .adopt, .upgradeHostAgent, .installPackages: outcome.host = host.observation
    case .takeOver:
      if host.running.contains(where: { $0.site != task.site }) {
        return .failure(
          TaskFailure("PlanRunning", "a plan of the former owner of \(host.name) still runs", retryable: true))
      }
      outcome.host = host.observation
    case .prepare, .stage:
      if host.diskFull {
        return .failure(TaskFailure("DiskFull", "no space left on / of \(host.name)", retryable: false))
      }
      if host.prepared != task.version { host.contentBytes += Self.versionBytes }
      host.prepared = task.version
      update(uid, host)
    case .initialize, .join:
      if let failure = join(task, &host, at: time) { return .failure(failure) }
      update(uid, host)
      if task.verb == .initialize {
        outcome.secrets = secrets(at: time)
        outcome.secrets["kubeconfig"] = time.adding(seconds: 365 * 86_400)
      }
    case .readCredentials: outcome.secrets["kubeconfig"] = time.adding(seconds: 365 * 86_400)
    case .mintJoinSecrets:
      if let failure = needsAPI(task) { return .failure(failure) }
      outcome.secrets = secrets(at: time)
      outcome.secrets[SecretName.encryption] = .never
    case .distributeEncryptionKey, .renewKey: outcome.secrets[SecretName.encryption] = .never
    case .upgradeComponents:
      host.components = task.version
      update(uid, host)
      if task.role == .controlPlane, var cluster = task.cluster.flatMap({ clusters[$0] }) {
        cluster.certificatesEnd = time.adding(seconds: 365 * 86_400)
        update(cluster)
      }
    case .upgradeKubelet:
      host.kubelet = task.version
      outcome.facts = TaskValue(
        KubeletResult(kubeletVersion: task.version, freedBytes: prune(&host, keeping: Self.versionBytes)))
      update(uid, host)
      editNode(task) { if let version = task.version { $0.kubelet = version } }
    case .cordon, .uncordon, .drain, .describeNode, .publish, .removeEtcdMember, .deleteNode, .installAgent:
      if let failure = needsAPI(task) ?? refusedByEtcd(task) { return .failure(failure) }
      administer(task, at: time)
    case .reset:
      outcome.facts = TaskValue(ResetResult(freedBytes: prune(&host, keeping: 0)))
      reset(task, host)
    case .reboot, .powerOff:
      if task.bootID == host.bootID, let failure = quorumIsLost(without: host) { return .failure(failure) }
    case .patchHost: outcome.facts = TaskValue(PatchResult(rebootRequired: true))
    case .stageImage: if let failure = stageImage(task, on: host) { return .failure(failure) }
    case .bootImage: if let failure = bootImage(task, on: host) { return .failure(failure) }
    case .backup:
      if host.defects.contains(.keysMissing) {
        return .failure(
          TaskFailure("BackupIncomplete", "missing or damaged: /etc/kubernetes/pki/ca.key", retryable: false))
      }
      outcome.facts = TaskValue(
        BackupResult(backup: BackupResult.name(for: task.item, at: time), backupBytes: Quoted(24 << 20)))
    case .saveVolume, .fetchVolume, .placeVolumes, .bindVolumes:
      do { outcome.facts = try handleVolumes(task, on: host, at: time) } catch { return .failure(error) }
    case .renewCertificates:
      guard var cluster = task.cluster.flatMap({ clusters[$0] }) else { break }
      cluster.certificatesEnd = time.adding(seconds: 365 * 86_400)
      update(cluster)
      edit(host: uid) { $0.defects.subtract([.kubeletCertificateExpired, .kubeletStopped, .controlPlaneStopped]) }
      pollSoon(cluster.uid)
      outcome.secrets["kubeconfig"] = cluster.certificatesEnd
    default:
      do { outcome = try repair(task, on: uid, at: time) } catch { return .failure(error) }
    }
    applyToEdits(task, on: uid)
    return .success(outcome)
  }

  /// What one version's binaries and images take in a content store.
  private static let versionBytes: Int64 = 480 << 20

  /// - Returns: the bytes that were freed; nil for none.
  private func prune(_ host: inout SimulatedHost, keeping kept: Int64) -> Quoted<Int64>? {
    guard host.contentBytes > kept else { return nil }
    defer { host.contentBytes = kept }
    return Quoted(host.contentBytes - kept)
  }

  private mutating func join(
    _ task: SimulatedHost.Running, _ host: inout SimulatedHost, at time: Timestamp
  ) -> TaskFailure? {
    guard let uid = task.cluster, let version = task.version else {
      return TaskFailure("BadTask", "the task names no cluster", retryable: false)
    }
    var cluster = clusters[uid] ?? SimulatedCluster(uid: uid, certificatesEnd: time.adding(seconds: 365 * 86_400))
    if task.verb == .join, !hasQuorum(cluster) {
      return TaskFailure("APINotAnswering", "the API does not respond at the endpoint", retryable: true)
    }
    if host.prepared == nil {
      return TaskFailure("NotPrepared", "\(host.name) has no kubeadm: it was reinstalled", retryable: true)
    }
    if host.owner == nil { host.owner = uid }
    guard host.owner == uid else {
      return TaskFailure("OtherCluster", "\(host.name) has data of another cluster", retryable: false)
    }
    host.components = version
    host.kubelet = version
    if task.role == .controlPlane, !cluster.members.contains(where: { $0.node == task.node }) {
      var random = RandomSource(seed: seed, for: task.key + "/vote")
      // Sometimes the member is still a learner when the join says that it is done.
      let lag = task.verb == .join && random.chance() < 0.3 ? 4.0 : 0
      cluster.members.append(
        SimulatedCluster.Member(node: task.node, host: host.uid, votesFrom: time.adding(seconds: lag)))
    }
    let cordoned = cluster.nodes[task.node]?.cordoned ?? false
    cluster.nodes[task.node] = SimulatedCluster.Node(
      host: host.uid, kubelet: version, cordoned: cordoned, joinedAt: time)
    update(cluster)
    return nil
  }

  private mutating func administer(_ task: SimulatedHost.Running, at time: Timestamp) {
    guard let uid = task.cluster, var cluster = clusters[uid] else { return }
    switch task.verb {
    case .cordon, .drain: cluster.nodes[task.node]?.cordoned = true
    case .uncordon: cluster.nodes[task.node]?.cordoned = false
    case .publish: cluster.published += 1
    case .installAgent:
      guard let given = task.agent, let definition = given.definition else { break }
      var agent =
        cluster.agent ?? SimulatedAgent(image: given.image, definition: ClusterResource.Spec(definition.cluster))
      agent.take(given, at: time)
      cluster.agent = agent
    case .removeEtcdMember: cluster.members.removeAll { $0.node == task.node }
    case .deleteNode: cluster.nodes[task.node] = nil
    default: break
    }
    update(cluster)
  }

  private mutating func reset(_ task: SimulatedHost.Running, _ host: SimulatedHost) {
    var host = host
    if let uid = host.owner, var cluster = clusters[uid] {
      // As kubeadm does: a host that is reset takes its own member out where etcd still can.
      if hasQuorum(cluster), cluster.members.count > 1 { cluster.members.removeAll { $0.host == host.uid } }
      if cluster.members.allSatisfy({ $0.host == host.uid }) {
        forgetCluster(uid)
      } else {
        update(cluster)
      }
    }
    host.owner = nil
    host.defects = []
    host.prepared = nil
    host.components = nil
    host.kubelet = nil
    update(host.uid, host)
  }

  mutating func editNode(_ task: SimulatedHost.Running, _ change: (inout SimulatedCluster.Node) -> Void) {
    guard let uid = task.cluster, var cluster = clusters[uid], var node = cluster.nodes[task.node] else { return }
    change(&node)
    cluster.nodes[task.node] = node
    update(cluster)
  }

  /// etcd's own strict reconfiguration check: a removal that would leave too few started members is refused.
  private func refusedByEtcd(_ task: SimulatedHost.Running) -> TaskFailure? {
    guard task.verb == .removeEtcdMember, checksReconfiguration, let cluster = task.cluster.flatMap({ clusters[$0] })
    else { return nil }
    let rest = voters(of: cluster).filter { $0.node != task.node }
    let healthy = rest.count { isHealthy($0, of: cluster) }
    if healthy >= rest.count / 2 + 1 { return nil }
    return TaskFailure(
      "ReconfigurationRefused", "etcd rejected it: too few started members would remain", retryable: true)
  }

  func needsAPI(_ task: SimulatedHost.Running) -> TaskFailure? {
    guard let cluster = task.cluster.flatMap({ clusters[$0] }), servesAPI(cluster) else {
      return TaskFailure("APINotAnswering", "the API does not respond", retryable: true)
    }
    return nil
  }

  private func secrets(at time: Timestamp) -> [String: Timestamp] {
    ["join-token": time.adding(seconds: 86_400), "certificate-key": time.adding(seconds: 7200)]
  }
}
