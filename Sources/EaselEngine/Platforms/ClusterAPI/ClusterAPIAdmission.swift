internal import EaselClusterAPI
internal import EaselModel
internal import EaselPlans

struct ClusterAPIAdmission: PlatformAdmission {
  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    if let cluster, cluster.status.adopted != nil {
      // Its rollouts are in its own objects; the site's copy has a placeholder, which a file may leave out.
      for (index, pool) in spec.pools.enumerated() where pool.rollout == spec.defaultRollout {
        spec.pools[index].rollout = cluster.spec.pools.first { $0.name == pool.name }?.rollout ?? pool.rollout
      }
    }
    if let cluster { try rules.requireAdoptable(spec, insteadOf: cluster) }
    guard cluster?.status.adopted == nil, spec != cluster?.spec else { return }
    try rules.settleInfrastructure(&spec, of: name, insteadOf: cluster?.spec)
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {
    try rules.requireNoDowngrade(spec, of: cluster)
    if spec.kubernetesVersion.minor != cluster.spec.kubernetesVersion.minor,
      var blueprint = Blueprint(of: cluster, in: rules.site)
    {
      blueprint.spec = spec
      try blueprint.requireSupport(by: cluster.status.observed?.controllers ?? [])
    }
    if spec.infrastructure?.paused == true { try rules.requireOnlyPause(spec, of: cluster) }
  }

  /// The environment creates them, from images that contain Kubernetes.
  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {}

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    guard old?.profiles != spec.profiles || old?.variables != spec.variables, let content = rules.content else {
      return nil
    }
    // The engine runs it, and fetches it when it installs the first layer.
    _ = try rules.lacksHelm(for: profile, arch: content.items.first { $0.name == "helm" }?.arch ?? "")
    return nil
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    if [.upgradeAgent, .upgradeProviders, .backupCluster].contains(verb), cluster.status.adopted != nil {
      throw EaselError(
        .refused, .adopted, "Easel did not create \(cluster.name), and installs nothing in it", advice: fallbackAdvice)
    }
    if verb == .backupCluster, !cluster.hasHostPods {
      throw EaselError(
        .refused, .agentMissing, "a backup of \(cluster.name) needs the pods that come with the cluster's agent",
        advice: "install them: \(easel: "upgrade agent \(cluster.name)")")
    }
    guard [.deleteCluster, .renewCertificates, .replaceMachine, .restoreCluster].contains(verb) else { return cluster }
    try rules.requireNotPaused(cluster)
    if verb == .deleteCluster { return try rules.settleDeletion(of: cluster) }
    let blueprint = Blueprint(of: cluster, in: rules.site)
    if verb != .replaceMachine || machine?.isControlPlane == true, let refusal = blueprint?.controlPlaneRefusal {
      throw refusal
    }
    if verb == .restoreCluster { return cluster }
    if verb == .renewCertificates { return withNewControlPlanes(cluster, at: rules.now) }
    guard let observed = cluster.status.observed, observed.machines != nil else {
      throw EaselError(
        .refused, .notSeen, "cluster \(cluster.name) has not been seen yet", advice: "try again in a moment")
    }
    if let machine, let objection = observed.objection(toReplacing: machine.name) { throw objection }
    return cluster
  }

  var fallbackAdvice: Advice { "use kubectl, or the Cluster API objects in the cluster" }

  /// The definition by which Cluster API replaces all control planes.
  private func withNewControlPlanes(_ cluster: Cluster, at now: Timestamp) -> Cluster {
    var cluster = cluster
    // Kubernetes knows only whole seconds.
    cluster.spec.infrastructure?.rolloutAfter = Timestamp(milliseconds: now.milliseconds / 1000 * 1000)
    cluster.metadata.generation += 1
    return cluster
  }
}
