internal import EaselEngine
internal import EaselModel
internal import EaselTerminal

/// The actions of each kind of object. Every screen has those of its `subject`, with the same keys.
enum ObjectActions {
  static let kinds: [Kind] = [.cluster, .machine, .host, .operation, .profile]

  /// One for each of `kinds`. A node also has the actions of its cluster.
  static let keyMaps = [
    map("cluster", ClusterActions.bindings), map("node", NodeActions.bindings + ClusterActions.bindings),
    map("host", HostActions.bindings),
    map("operation", OperationActions.bindings + shortcuts("cluster.save-kubeconfig")),
    map("profile", ProfileActions.bindings),
  ]

  static let all = Set(keyMaps.flatMap(\.bindings).map(\.action))

  /// With the default keys.
  static func keyMap(of kind: Kind?) -> KeyMap? { kind.flatMap(kinds.firstIndex).map { keyMaps[$0] } }

  static func shortcuts(_ actions: ActionID...) -> [Binding] { actions.compactMap { Shortcut.named($0)?.binding } }

  /// Help shows the same groups as the palette.
  private static func map(_ name: String, _ bindings: [Binding]) -> KeyMap {
    KeyMap(
      "selected-\(name)",
      bindings.map { binding in
        var binding = binding
        binding.group = ActionGroup(of: binding).title
        return binding
      })
  }

  /// Whether an action has a meaning for the object as it is. The palette leaves the others out.
  static func applies(_ action: ActionID, to subject: Subject, _ site: SiteView) -> Bool {
    switch action.kind {
    case .cluster where subject.kind == .operation: subject.operation(in: site)?.hasCreatedCluster == true
    case .cluster: subject.cluster(in: site).map { ClusterActions.applies(action, to: $0) } ?? false
    case .machine: site.machine(subject.name).map { NodeActions.applies(action, to: $0, site) } ?? false
    case .host: HostActions.offers(action, site.host(subject.name))
    case .operation where action == "operation.engine":
      subject.operation(in: site).flatMap { Standstill(of: $0, site) } != nil
    case .operation: OperationActions.offers(action, subject.operation(in: site))
    default: true
    }
  }

  /// The hint for a key, if it depends on the object's state.
  static func hint(_ action: ActionID, for subject: Subject, _ site: SiteView) -> String? {
    switch action {
    case "host.shutdown": HostActions.hint(action, site.host(subject.name))
    case "node.remove" where subject.cluster(in: site)?.spec.has(.clusterAPI) == true: tr("replace")
    case "profile.rollout":
      site.snapshot.profiles.first(named: subject.name).flatMap { ProfileActions.rolloutHint(for: $0, site) }
    case "operation.target": subject.operation(in: site)?.spec.target.kind == .host ? tr("host") : tr("cluster")
    default: nil
    }
  }

  /// - Parameter marked: the names of the marked rows. An action that takes several objects prefers them to the subject.
  static func requests(
    _ action: ActionID, on subject: Subject, marked: Set<String> = [], _ surroundings: Surroundings
  ) -> [Request] {
    guard let site = surroundings.site else { return [] }
    func chosen<Object>(_ find: (String) -> Object?) -> [Object] {
      let objects = marked.sorted(by: NaturalOrder.precedes).compactMap(find)
      return objects.isEmpty ? [subject.name].compactMap(find) : objects
    }
    switch action.kind {
    case .cluster: return ClusterActions.requests(action, cluster: subject.cluster(in: site), surroundings)
    case .machine: return NodeActions.requests(action, machines: chosen(site.machine), surroundings)
    case .host:
      let hosts = chosen { site.host($0).map(site.snapshot.current) }
      let refusal = hosts.first.flatMap { ActionRefusal(action, on: Subject(kind: .host, name: $0.name), site) }
      return refusal?.requests ?? HostActions.requests(action, hosts: hosts, surroundings)
    case .operation where subject.kind == .operation:
      return OperationActions.requests(action, operations: chosen(site.operation), surroundings)
    case .operation:
      guard let operation = subject.operation(in: site) else {
        return [.say(tr("no operation is changing \(subject.name)"), isProblem: false)]
      }
      return OperationActions.requests(action, operation: operation, line: nil, surroundings)
    case .profile:
      return site.snapshot.profiles.first(named: subject.name).map { ProfileActions.requests(action, $0, surroundings) }
        ?? []
    default: return Shortcut.named(action)?.requests(for: subject, surroundings) ?? []
    }
  }
}
