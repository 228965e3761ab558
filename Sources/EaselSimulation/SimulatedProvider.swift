internal import EaselClusterAPI
package import EaselModel
internal import EaselPlans

/// Cluster API and the environment of one cluster: they bring about what the objects say that were applied last.
struct SimulatedProvider: Codable, Sendable, Hashable {
  struct Machine: Codable, Sendable, Hashable {
    var name: String
    var role: EaselModel.Machine.Role
    var pool: String?
    var version: KubernetesVersion
    /// What it is made from; empty where that is not known.
    var templates: [String]
    var createdAt: Timestamp
    var readyAt: Timestamp
    /// When it is gone; nil for one that stays.
    var goneAt: Timestamp?
  }

  /// Seconds that a machine takes to become a node, and to go.
  private static let startSeconds = 150.0
  private static let endSeconds = 30.0
  private static let failoverSeconds = 15.0

  let uid: UID
  let name: String
  var machines: [Machine] = []
  var hasNetwork = false
  var endpoint: String?
  var agent: SimulatedAgent?
  /// The nodes that an operator has cordoned.
  var cordoned: Set<String>?
  /// What the environment has of the cluster that Cluster API does not delete, such as volumes of its pods.
  var leftovers: [String] = []
  /// Whether the size of some pool is a range.
  var isAutoscaled: Bool?
  /// Those that it gets with the pivot.
  var controllers: [ClusterObservation.Controller]?

  init(uid: UID, name: String) { (self.uid, self.name) = (uid, name) }

  /// A running cluster as its site knows it.
  ///
  /// - Parameter objects: its Cluster API objects; empty if others wrote them.
  init(of cluster: Cluster, _ machines: [EaselModel.Machine], _ objects: [JSON], at now: Timestamp) {
    self.init(uid: cluster.uid, name: cluster.name)
    (hasNetwork, endpoint) = (true, cluster.status.observed?.endpoint)
    self.machines = machines.sorted { NaturalOrder.precedes($0.name, $1.name) }.map { machine in
      Machine(
        name: machine.name, role: machine.spec.role, pool: machine.spec.pool,
        version: machine.status.kubeletVersion ?? cluster.spec.kubernetesVersion, templates: [],
        createdAt: machine.metadata.createdAt, readyAt: now)
    }
    for object in objects {
      let pool = object.metadata.name.string.map { Cluster.pool(of: $0, in: name) }
      for index in self.machines.indices {
        let isOwner =
          self.machines[index].role == .controlPlane
          ? object.kind == "KubeadmControlPlane"
          : object.kind == "MachineDeployment" && self.machines[index].pool == pool
        // They differ if the account has changed since, or somebody else has changed the objects.
        let observed = cluster.status.observed?.wanted?.templates?[object.metadata.name.string ?? ""]
        if isOwner { self.machines[index].templates = Self.templates(object, names: observed) }
      }
    }
  }

  /// Takes in Cluster API objects. Control planes come and go one by one, and workers of all pools side by side. Workers wait only
  /// for control planes that replace others.
  /// A pool drains the workers that its `maxUnavailable` allows at once.
  mutating func apply(_ objects: [JSON], holdingPools: Bool, at now: Timestamp, seed: UInt64) {
    machines.removeAll { $0.goneAt.map { $0 <= now } ?? false }
    var random = RandomSource(seed: seed, for: "\(name)/\(now.milliseconds)")
    for object in objects {
      if controllers == nil,
        let environment = Environment.all.first(where: { object.kind == .string($0.infrastructureKind.name) })
      {
        controllers = environment.releases.filter { $0.provider != nil }.map {
          .init(name: $0.name, namespace: "simulated", version: $0.version)
        }
      }
      if let host = object.spec.controlPlaneEndpoint.host.string { endpoint = "\(host):6443" }
      if object.kind == "KubeadmControlPlane" { scale(.controlPlane, nil, object, at: now, creatingAt: now, &random) }
    }
    if holdingPools { return }
    let planes = machines.filter { $0.role == .controlPlane }
    let planesReady =
      (planes.contains { $0.goneAt != nil } ? planes.map(\.readyAt).max() : planes.map(\.readyAt).min()) ?? now
    var pools: Set<String> = []
    for object in objects where object.kind == "MachineDeployment" {
      let pool = Cluster.pool(of: object.metadata.name.string ?? "", in: name)
      pools.insert(pool)
      scale(.worker, pool, object, at: now, creatingAt: max(now, planesReady), &random)
    }
    for index in machines.indices where machines[index].goneAt == nil {
      if let pool = machines[index].pool, !pools.contains(pool) { remove(index, at: now) }
    }
  }

  /// What the machines of a KubeadmControlPlane or a MachineDeployment are made from: other machines follow where it changes.
  private static func templates(_ owner: JSON, names: [String]? = nil) -> [String] {
    let others = [owner.spec.kubeadmConfigSpec, owner.spec.template.spec.failureDomain].filter { $0 != .null }
    return (names ?? owner.templateNames) + others.map(\.contentDigest)
  }

  private mutating func scale(
    _ role: EaselModel.Machine.Role, _ pool: String?, _ object: JSON, at now: Timestamp, creatingAt start: Timestamp,
    _ random: inout RandomSource
  ) {
    let templates = Self.templates(object)
    let rolloutAfter = object.spec.rollout.after.string.flatMap { Timestamp($0) }
    let own = machines.indices.filter {
      machines[$0].role == role && machines[$0].pool == pool && machines[$0].goneAt == nil
    }
    // What the object does not say stays as it is.
    let text = object.spec.version.string ?? object.spec.template.spec.version.string
    guard let version = text.flatMap(KubernetesVersion.init) ?? machines.first(where: { $0.role == role })?.version
    else { return }
    var wanted = object.spec.replicas.int ?? own.count
    if let range = PoolSize(autoscaling: object) {
      wanted = range.nearest(to: own.count)
      isAutoscaled = true
    }
    let outdated = own.filter { index in
      let machine = machines[index]
      if let rolloutAfter, machine.createdAt < rolloutAfter { return true }
      let isKnown = !machine.templates.isEmpty && !templates.isEmpty
      return machine.version != version || isKnown && machine.templates != templates
    }
    let current = own.filter { !outdated.contains($0) }
    var next = start
    for _ in 0..<max(0, wanted - current.count) {
      let readyAt = create(role, pool, version, templates, at: next, &random)
      if role == .controlPlane { next = readyAt }
    }
    // Otherwise a new one is there before an old one goes.
    let unavailable = object.spec.rollout.strategy.rollingUpdate.maxUnavailable.int ?? 0
    let added = machines.suffix(max(0, wanted - current.count)).map(\.readyAt)
    for (position, index) in (outdated + current.dropFirst(wanted).reversed()).enumerated() {
      let end = position < added.count ? added[position] : role == .controlPlane ? next : start
      remove(index, at: position < unavailable ? now : end)
      if role == .controlPlane, position >= added.count { next = next.adding(seconds: Self.endSeconds) }
    }
  }

  /// - Returns: when it is a node.
  private mutating func create(
    _ role: EaselModel.Machine.Role, _ pool: String?, _ version: KubernetesVersion, _ templates: [String],
    at time: Timestamp, _ random: inout RandomSource
  ) -> Timestamp {
    let readyAt = time.adding(seconds: Self.startSeconds + Double(random.below(30)))
    let letters = Array("bcdfghjklmnpqrstvwxz2456789")
    let suffix = String((0..<5).map { _ in letters[random.below(letters.count)] })
    machines.append(
      Machine(
        name: "\(name)-\(pool ?? "control-plane")-\(suffix)", role: role, pool: pool, version: version,
        templates: templates, createdAt: time, readyAt: readyAt))
    return readyAt
  }

  /// A machine is gone, and its successor begins.
  mutating func replace(_ machine: String, at now: Timestamp, seed: UInt64) {
    guard let index = machines.firstIndex(where: { $0.name == machine }) else { return }
    let old = machines.remove(at: index)
    var random = RandomSource(seed: seed, for: machine)
    _ = create(old.role, old.pool, old.version, old.templates, at: now, &random)
  }

  private mutating func remove(_ index: Int, at time: Timestamp) {
    machines[index].goneAt = time.adding(seconds: Self.endSeconds)
  }

  /// What the API servers say: of the machines the one that has the objects, of the nodes the cluster's own.
  func observation(at now: Timestamp) -> ClusterObservation {
    let present = machines.filter { $0.createdAt <= now && ($0.goneAt.map { now < $0 } ?? true) }
    let nodes = present.filter { $0.readyAt <= now }
    let planes = nodes.filter { $0.role == .controlPlane }
    // The endpoint leads to a control plane for a while after its etcd has stopped.
    if planes.contains(where: { $0.goneAt.map { $0.seconds(since: now) <= Self.failoverSeconds } == true }) {
      return ClusterObservation(apiHealthy: false, message: "the endpoint is moving to another control plane")
    }
    var seen = ClusterObservation(
      apiHealthy: !planes.isEmpty, message: planes.isEmpty ? "there is no control plane yet" : "",
      nodes: nodes.map {
        ClusterObservation.Node(
          name: $0.name, ready: hasNetwork, cordoned: isLeaving($0, now) || cordoned?.contains($0.name) == true,
          kubeletVersion: $0.version.description)
      },
      etcd: planes.enumerated().map { index, machine in
        ClusterObservation.EtcdMember(
          name: machine.name, id: String(0xa000 + index, radix: 16), voting: true, healthy: true, leader: index == 0,
          databaseBytes: 20 << 20)
      })
    seen.certificates = planes.map {
      .init(node: $0.name, name: "apiserver", expiresAt: $0.createdAt.adding(seconds: 365 * 86_400))
    }
    seen.controllers = controllers
    seen.endpoint = endpoint ?? "\(name)-apiserver.example.com:6443"
    if let agent { (seen.addOns, seen.definition) = (agent.report(at: now, defects: [:]), agent.definition) }
    seen.machines = present.map { machine in
      let isNode = machine.readyAt <= now
      return ClusterObservation.Machine(
        name: machine.name, role: machine.role, pool: machine.pool,
        phase: isLeaving(machine, now) ? .deleting : isNode ? .running : .provisioning, version: machine.version,
        isUpToDate: machine.goneAt == nil, providerID: "simulated://\(machine.name)",
        nodeName: isNode ? machine.name : nil)
    }
    if isAutoscaled == true, let version = machines.map(\.version).max() {
      let staying = machines.filter { $0.goneAt == nil }
      seen.wanted = ClusterObservation.Wanted(
        version: version, controlPlane: staying.count { $0.role == .controlPlane },
        deployments: Set(staying.compactMap(\.pool)).sorted().map { pool in
          .init(name: "\(name)-\(pool)", replicas: staying.count { $0.pool == pool })
        })
    }
    return seen
  }

  private func isLeaving(_ machine: Machine, _ now: Timestamp) -> Bool {
    machine.goneAt.map { now >= $0.adding(seconds: -Self.endSeconds) } ?? false
  }
}

extension SimulatedWorld {
  /// A task that is done through an API takes effect.
  mutating func takeEffect(
    _ task: DurableTask, on cluster: ObjectReference
  ) throws(TaskFailure) -> DurableTask.Outcome {
    var random = RandomSource(seed: seed, for: task.name)
    if random.chance() < faultRate {
      throw TaskFailure("Throttled", "the API of \(cluster.name) has too many requests", retryable: true)
    }
    var outcome = DurableTask.Outcome()
    var provider = providers[cluster.uid] ?? SimulatedProvider(uid: cluster.uid, name: cluster.name)
    switch task.spec.verb {
    case .applyObjects:
      // Without a definition, only the credentials are applied.
      guard let input = task.input as? ApplyInput, let definition = input.definition else { return outcome }
      let objects = try? JSON(parsing: Array(definition.utf8)).array
      provider.apply(objects ?? [], holdingPools: input.holdsPools == true, at: now, seed: seed)
    case .installNetwork, .installAddOns, .deliverAgent:
      provider.hasNetwork = true
      if let wanted = (task.input as? AgentInput)?.agent, let definition = wanted.definition {
        var agent = SimulatedAgent(image: wanted.image, definition: ClusterResource.Spec(definition.cluster))
        agent.install(definition)
        provider.agent = agent
      }
      if task.spec.verb == .deliverAgent { outcome.facts = TaskValue(PackResult(image: Self.agentImage)) }
    case .saveSnapshot:
      outcome.facts = TaskValue(
        BackupResult(backup: BackupResult.name(for: cluster.name, at: now), backupBytes: Quoted(24 << 20)))
    case .deleteMachine: provider.replace(task.spec.item, at: now, seed: seed)
    case .cordon: provider.cordoned = (provider.cordoned ?? []).union([task.spec.item])
    case .uncordon: provider.cordoned?.remove(task.spec.item)
    case .deleteObjects, .reclaimMachines:
      provider.machines = []
      outcome.cluster = provider.observation(at: now)
    case .takeInventory:
      let left = provider.machines.map(\.name) + provider.leftovers
      guard left.isEmpty else {
        throw TaskFailure("StillThere", "the environment still has \(left.joined(separator: ", "))", retryable: false)
      }
      forgetProvider(cluster.uid)
      return outcome
    default: return outcome
    }
    update(provider)
    return outcome
  }

  mutating func update(_ provider: SimulatedProvider) {
    providers[provider.uid] = provider
    changed.insert("provider/\(provider.uid)")
  }

  private mutating func forgetProvider(_ uid: UID) {
    providers[uid] = nil
    changed.insert("provider/\(uid)")
  }
}

extension SimulatedWorld {
  /// No node of the cluster is Ready from now on.
  package mutating func stallMachines(of cluster: UID) {
    guard var provider = providers[cluster] else { return }
    provider.hasNetwork = false
    update(provider)
  }

  /// Makes the environment keep something that Cluster API does not delete; nil for nothing.
  package mutating func keepInEnvironment(_ leftover: String?, of cluster: UID) {
    guard var provider = providers[cluster] else { return }
    provider.leftovers = leftover.map { [$0] } ?? []
    update(provider)
  }
}
