internal import EaselTerminal

/// A verb of the command line for one kind of object. Verbs are derived from the actions of the objects:
/// every key has a word.
struct ObjectVerb: Sendable {
  var word: String
  var action: ActionID
  /// The description from the key map.
  var help: String
  var changes: Bool

  static let cluster = verbs("cluster", of: ClusterActions.bindings)
  static let host = verbs("host", of: HostActions.bindings)
  static let operation = verbs("operation", of: OperationActions.bindings)
  /// Nodes are cordoned and drained by the verbs for hosts, which also accept machine names.
  static let machine = verbs("node", of: NodeActions.bindings).filter { verb in
    !host.contains { $0.word == verb.word && ofNodes.contains($0.action) }
  }

  /// Words that differ from the action's name.
  static let words: [ActionID: String] = [
    "cluster.operation": "latest", "host.operation": "latest", "host.cluster": "serves",
    "cluster.kubeconfig": "import-kubeconfig",
    "cluster.save-kubeconfig": "kubeconfig", "operation.target": "target",
  ]

  /// Verbs for the node on a host.
  static let ofNodes: Set<ActionID> = ["host.cordon", "host.uncordon", "host.drain"]

  /// Keys that belong to the page, not to the object.
  static let ofPages: Set<ActionID> = ["operation.log", "operation.follow", "operation.engine"]

  private static func verbs(_ kind: String, of bindings: [Binding]) -> [ObjectVerb] {
    bindings.filter { $0.action.rawValue.hasPrefix(kind + ".") && !ofPages.contains($0.action) }.map { binding in
      let own = String(binding.action.rawValue.dropFirst(kind.count + 1))
      return ObjectVerb(
        word: words[binding.action] ?? own, action: binding.action, help: binding.help, changes: binding.changes)
    }
  }

  func destination(_ object: String, _ action: Destination.Action) -> Destination {
    Destination(words: "\(word) \(object)", detail: help, action: action, changes: changes)
  }
}
