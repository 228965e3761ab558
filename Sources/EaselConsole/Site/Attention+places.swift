internal import EaselTerminal
internal import EaselSiteAPI
internal import EaselModel

extension Attention.Place {
  /// The page of an event: its operation, or its object; nil if there is none.
  init?(_ event: EaselModel.Event) {
    if let operation = event.operation {
      self = .operation(operation)
      return
    }
    switch event.object.kind {
    case .cluster: self = .cluster(event.object.name, tab: "overview")
    case .host: self = .host(event.object.name)
    case .operation: self = .operation(event.object.name)
    default: return nil
    }
  }

  /// The same for a pod whose state has changed.
  var identity: String { if case .pod(let pod, _) = self { pod.id } else { "\(self)" } }

  var subject: Subject? {
    switch self {
    case .finding(_, let target): target.subject
    case .cluster(let name, _), .pod(_, let name): Subject(kind: .cluster, name: name)
    case .host(let name): Subject(kind: .host, name: name)
    case .operation(let name): Subject(kind: .operation, name: name)
    case .settings, .action: nil
    }
  }

  /// The page with its log, if it has one.
  var log: (any ConsoleScreen)? {
    switch self {
    case .pod(let pod, let cluster): PodLogScreen(pod, of: cluster)
    case .host(let name): HostDetailScreen(name, tab: .logs)
    default: nil
    }
  }

  /// The requests that open it.
  func requests(_ surroundings: Surroundings) -> [Request] {
    switch self {
    case .finding(let summary, let target): RemedyPage.open(summary, of: target, surroundings)
    case .cluster(let name, let tab): [.open(ClusterDetailScreen(name, tab: tab))]
    case .host(let name): [.open(HostDetailScreen(name))]
    case .operation(let name): [.open(OperationDetailScreen(name))]
    case .pod(let pod, let cluster): [.open(PodScreen(pod, of: cluster))]
    case .settings: [.root(.settings)]
    case .action(let action, let subject):
      if let refusal = surroundings.refusal(of: action) {
        [.say(refusal, isProblem: true)]
      } else if let subject {
        ObjectActions.requests(action, on: subject, surroundings)
      } else {
        Shortcut.named(action)?.requests(for: nil, surroundings)
          ?? ClusterActions.requests(action, cluster: nil, surroundings)
      }
    }
  }
}
