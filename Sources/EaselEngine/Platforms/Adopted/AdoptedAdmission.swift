internal import EaselModel
internal import EaselPlans

struct AdoptedAdmission: PlatformAdmission {
  private let hosts = HostAdmission()

  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    if spec != cluster?.spec { try cluster?.requireManaged(to: "change its definition") }
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {
    let settings = spec.settings
    let onHosts: Advice = "edit that on each host, then run: \(easel: "accept changes \(cluster.name)")"
    let foreign: [(field: String, isGiven: Bool, advice: Advice)] = [
      ("registries", !settings.registries.isEmpty, onHosts),
      ("proxy", settings.proxy != Cluster.Settings.Proxy(), onHosts),
      ("containerd", !settings.containerd.config.isEmpty, onHosts),
      ("kubeProxy", !settings.kubeProxy.config.isEmpty, "edit the ConfigMap kube-system/kube-proxy instead"),
    ]
    if let (field, _, advice) = foreign.first(where: \.isGiven) {
      throw EaselError(
        .refused, .adopted,
        "Easel did not create \(cluster.name), and leaves containerd and kube-proxy as it found them",
        advice: advice, field: "spec.settings.\(field)")
    }
    if spec.controlPlane.virtualIP != nil {
      throw EaselError(
        .refused, .adopted, "Easel did not create \(cluster.name), and leaves its endpoint as it found it",
        advice: "remove it", field: SettingsValidation.virtualIPField)
    }
    if spec.controlPlane.replicas > cluster.spec.controlPlane.replicas { try requireEndpoint(cluster) }
    try hosts.checkChange(to: spec, of: cluster, rules)
  }

  private func requireEndpoint(_ cluster: Cluster) throws {
    guard cluster.spec.origin?.lacksEndpoint == true else { return }
    throw EaselError(
      .refused, .adopted,
      "kubeadm joins no further control plane to \(cluster.name), which was created without a controlPlaneEndpoint",
      advice: "give it one with kubeadm, then forget the cluster and adopt it again")
  }

  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {
    try hosts.requireMachines(for: spec, of: cluster, rules)
  }

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    try hosts.fetches(for: spec, insteadOf: old, cluster, profile, rules)
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    if !WorkflowIndex.has(verb, for: cluster) { try cluster.requireManaged(to: verb.words) }
    if verb == .replaceMachine, let machine {
      if let problem = cluster.endpointProblem(without: machine) { throw EaselError(.refused, .adopted, problem) }
      if machine.isControlPlane { try requireEndpoint(cluster) }
    }
    return cluster
  }

  var fallbackAdvice: Advice { "Easel did not create the cluster, and cannot move its members: replace them instead" }
}

extension Cluster {
  /// Why an adopted cluster cannot do without a machine; nil if it can.
  func endpointProblem(without machine: Machine) -> String? {
    guard spec.origin != nil, machine.status.joinedAt != nil, machine.address == endpointHost else { return nil }
    return "all members reach the API at the address of \(machine.name), so it cannot leave \(name)"
  }
}
