package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let createCluster = Operation.Verb("create-cluster")
}

extension Workflow {
  /// First control plane, then the others strictly one by one, then workers in parallel.
  static let createCluster = Workflow(
    .createCluster, changes: .members,
    phase: { $0.cluster?.status.initializedAt == nil && $0.machines.isEmpty ? .pending : .provisioning },
    permanent: { _, cluster, _ in
      guard let cluster else { return [] }
      return [
        "endpoint \(cluster.endpointOrDefault)", "pod network \(cluster.spec.network.podCIDR)",
        "service network \(cluster.spec.network.serviceCIDR)", "profile \(cluster.spec.profile.name)",
      ]
    },
    steps: [
      .fetchContent,
      .chooseHosts,
      .preflight,
      .probeNetwork,
      .prepareHosts,
      .initializeControlPlane,
      .joinControlPlanes,
      .joinWorkers,
      .connectMembers,
      .describeNodes,
      .waitReady,
      .publishDefinition,
      .packAgent.beginning(when: \.isNewAndInitialized),
      .provideNeeds,
      .importImages.beginning(when: \.canImportBesideJoins),
      .installAgent,
      .installAddOns,
      .waitForPodNetwork,
      .checkWorkloads,
    ])
}
