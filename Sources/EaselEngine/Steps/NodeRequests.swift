internal import EaselModel
internal import EaselPlans

/// Tasks about a node. The platform decides where they run.
extension DecisionState {
  /// - Parameter orItself: whether the node's own machine may carry it out if no other can.
  func request<Input>(
    _ task: TaskDefinition<Input, some TaskData>, _ input: Input, about subject: Machine, limit: Int? = nil,
    orItself: Bool = true
  ) -> Act {
    guard let placement = platform.placement(about: subject, orItself: orItself, in: self) else {
      return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
    }
    return .task(TaskRequest(task, input, on: placement, timeLimit: limit))
  }

  func request(_ task: TaskDefinition<NodeInput, some TaskData>, about subject: Machine, orItself: Bool = true) -> Act {
    request(task, NodeInput(subject: member(subject)), about: subject, orItself: orItself)
  }

  func drain(_ machine: Machine) -> Act {
    let timeout = pool(of: machine)?.rollout.drainTimeoutSeconds ?? 300
    return request(
      .drain, DrainInput(subject: member(machine), drainTimeoutSeconds: timeout), about: machine, limit: timeout + 60)
  }

  func describeNode(_ machine: Machine) -> Act {
    guard let marks = marks(of: machine) else { return .done }
    return request(
      .describeNode, DescribeNodeInput(subject: member(machine), labels: marks.labels, taints: marks.taints),
      about: machine)
  }

  func marks(of machine: Machine) -> NodeMarks? {
    cluster.map { cluster in
      NodeMarks(
        role: machine.spec.role, pool: pool(of: machine), isSchedulable: cluster.spec.controlPlane.schedulable == true,
        version: machine.status.componentVersion ?? cluster.spec.kubernetesVersion)
    }
  }
}
