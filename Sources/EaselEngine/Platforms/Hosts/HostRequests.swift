internal import EaselModel
internal import EaselPlans

/// What members must know of each other, and the requests to their hosts.
extension DecisionState {
  /// Where the endpoint's name points on a machine: a control plane that serves uses itself, all others the first that answers.
  func endpointAddress(for machine: Machine) -> String {
    if machine.isControlPlane, machine.status.joinedAt != nil { return machine.address }
    // Not the speaker, which changes whenever an API server restarts.
    let serving = servingControlPlanes
    if let first = serving.first(where: isReachable) ?? serving.first { return first.address }
    return orderedMachines.first(where: \.isControlPlane)?.address ?? machine.address
  }

  func member(_ machine: Machine) -> TaskContext.Member {
    var member = TaskContext.Member(
      nodeName: machine.spec.nodeName, address: machine.address, podCIDR: machine.podCIDR,
      role: machine.spec.role)
    member.link = machine.status.link
    return member
  }

  /// Every other machine that is or becomes a member, sorted by node name.
  func others(than machine: Machine) -> [TaskContext.Member] {
    // A host that has not followed a move of the site cannot be a gateway.
    let subnet = repair == nil ? nil : host(of: machine)?.subnet
    return machines.values.filter { other in
      let isBehind =
        subnet.map {
          IPAddress(other.address).map($0.contains) == false && isLeftOut(other) && !isTunneled(machine, other)
        } ?? false
      return other.uid != machine.uid && other.status.phase != .deleting && !isBehind
    }.map(member)
      .sorted { $0.nodeName < $1.nodeName }
  }

  private func isTunneled(_ machines: Machine...) -> Bool { machines.contains { $0.status.link?.tunnel == true } }

  /// What a machine should know of the cluster's members now, in one short word.
  func memberDigest(for machine: Machine) -> String {
    TaskContext.membersDigest(others: others(than: machine), endpointAddress: endpointAddress(for: machine))
  }

  /// What connects the pods in place of the built-in network; nil if that does.
  var networkLayer: String? {
    before.profile?.spec.networkLayer?.name ?? (cluster?.spec.origin == nil ? nil : "adopted")
  }

  /// The place of a machine in its cluster, which every plan on its host is made from.
  func context(on machine: Machine) -> TaskContext? {
    guard let cluster, let distribution else { return nil }
    var context = TaskContext(
      cluster, distribution: distribution.name, member: member(machine), endpointAddress: endpointAddress(for: machine))
    context.networkLayer = networkLayer
    context.others = others(than: machine)
    if nodeSettings != NodeSettings() { context.settings = nodeSettings }
    if isAutomatic { context.isAutomatic = true }
    if isAutomatic || repair != nil && operation?.spec.verb == .repairCluster { context.keepsEdits = true }
    return context
  }

  /// For a plan on a machine's host; nil if it has none.
  func placement(on machine: Machine, about subject: Machine? = nil) -> TaskPlacement? {
    machine.host.map { host in
      TaskPlacement(
        target: .host(host), context: context(on: machine),
        releasedFields: ReleasedTaskFields.OnHost(pool: pool(of: subject ?? machine), subject: subject.map(member)))
    }
  }

  /// A request to a machine's own host.
  func request<Input>(
    _ task: TaskDefinition<Input, some TaskData>, _ input: Input, on machine: Machine, secrets: [String] = []
  ) -> Act {
    guard let placement = placement(on: machine) else {
      return .blocked(Block("NoHost", "\(machine.name) is not bound to a host"))
    }
    var secrets = secrets + (task.verb == .prepare ? loginSecrets : [])
    if let cluster, cluster.spec.origin != nil, [.prepare, .join, .initializeFromSnapshot].contains(task.verb) {
      secrets.append(ObjectReference(cluster).secret(SecretName.memberFiles(machine.spec.role)))
    }
    return .task(TaskRequest(task, input, on: placement, secrets: secrets))
  }

  func request(_ task: TaskDefinition<NoInput, some TaskData>, on machine: Machine) -> Act {
    request(task, NoInput(), on: machine)
  }
}
