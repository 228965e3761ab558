package import EaselModel
internal import EaselPlans

extension Operation.Verb {
  package static let changeProfile = Operation.Verb("change-profile")
}

extension Workflow {
  /// Another version of the profile, or other values of its variables. The cluster's agent changes the add-ons.
  static let changeProfile = Workflow(
    .changeProfile, changes: .definition, phase: { _ in .running }, permanent: lostAddresses,
    steps: [
      .fetchContent,
      .checkCluster,
      .packAgent,
      .provideNeeds,
      .importImages,
      .installAgent,
      .installAddOns,
      .publishDefinition,
      .checkPromises,
    ])

  /// Of the load balancers whose range changes.
  @Sendable private static func lostAddresses(_ operation: Operation, _ cluster: Cluster?) -> [String] {
    func ranges(_ spec: Cluster.Spec?) -> [AddressRange] {
      (spec?.variables ?? [:]).values.compactMap { AddressRange($0) }
    }
    let (old, new) = (ranges(operation.spec.before), ranges(cluster?.spec))
    let balancers = (cluster?.status.observed?.services?.entrances ?? []).filter { $0.kind == .loadBalancer }
    return balancers.flatMap { service in
      service.addresses.filter { address in
        old.contains { $0.contains(address) } && !new.contains { $0.contains(address) }
      }.map { "the Service \(service.name) loses its address \($0), and gets another only if the range has one left" }
    }
  }
}
