internal import EaselModel
internal import EaselPlans

/// The steps that take a host in and let it go.
extension WorkflowStep {
  /// The host that the operation is about.
  static func target(_ state: DecisionState) -> [Item] {
    guard let target = state.operation?.spec.target, state.hosts[target.uid] != nil else { return [] }
    return [Item(name: target.name, host: target.uid)]
  }

  private static func request(_ task: TaskDefinition<NoInput, some TaskData>, _ state: DecisionState, _ item: Item)
    -> Act
  {
    guard let uid = item.host, let host = state.hosts[uid] else { return .done }
    return .task(TaskRequest(task, on: .host(ObjectReference(host))))
  }

  static let adoptHost = WorkflowStep(
    "adopt-host", "Install the agent and read the inventory", items: target,
    [
      Stage(
        name: "adopt", title: "installing the agent",
        isDone: { state, item in state.succeeded(item: item.name, stage: "adopt") },
        act: { state, item in request(.adopt, state, item) })
    ])

  static let dismissHost = WorkflowStep(
    "dismiss-host", "Uninstall the agent", items: target,
    [
      Stage(
        name: "dismiss", title: "uninstalling the agent",
        skip: .stage("the agent stays installed on the host"),
        isDone: { state, item in
          state.succeeded(item: item.name, stage: "dismiss")
            || item.host.flatMap { state.hosts[$0] }?.metadata.annotations["easel.dev/force-removal"] == "true"
              && item.host.flatMap { state.hosts[$0] }?.status.phase != .ready
        },
        act: { state, item in request(.dismiss, state, item) })
    ])

  static let forgetHost = WorkflowStep(
    "forget-host", "Remove the host", items: target,
    [
      Stage(
        name: "forget-host", title: "removing the host",
        isDone: { state, item in item.host.map { state.isDeleted(host: $0) } ?? true },
        act: { state, item in
          if let uid = item.host { state.deleteHost(uid) }
          return .done
        })
    ])
}
