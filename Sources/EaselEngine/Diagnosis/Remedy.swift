package import EaselModel

/// What repairs a finding.
package struct Remedy: Sendable {
  /// What following a remedy does. Its rank and its page in the console derive from this, and not from its texts.
  package enum Action: Sendable, Hashable {
    case submit(Intent)
    /// A person removes the cause, and the site observes again.
    case checkAgain
    /// The same for hosts that are off or cut off.
    case switchOn(hosts: [String])
    case setAddress(host: String)
    /// Makes a restore or a replacement possible.
    case addHost
    case startEngine
    /// Ends the operation that is in the way of the repair.
    case abort(operation: String)
    case readPods(namespace: String)
    /// Any other command of Easel's.
    case runEasel
    case runKubectl
    case runInShell
  }

  enum Cost: Comparable {
    case nothing, inspection, change, dataLoss
  }

  var action: Action
  var command: String
  /// What the command does, or when to use it.
  var advice: Advice
  var cost: Cost
  /// Cheaper remedies, which make this one needless if they apply.
  var alternatives: [Remedy] = []
  /// The advice without the mention of those; nil if it has none.
  var brief: String?

  var intent: Intent? { action.intent }

  init(_ action: Action, _ command: String, _ advice: Advice, cost: Cost? = nil) {
    self.action = action
    self.command = command
    self.advice = advice
    self.cost = cost ?? action.cost
  }

  init(easel arguments: String, _ advice: Advice, intent: Intent? = nil) {
    self.init(intent.map(Action.submit) ?? .runEasel, "easel \(arguments)", advice)
  }

  init(shell command: String, _ advice: Advice) { self.init(.runInShell, command, advice) }

  init(kubectl arguments: String, _ advice: Advice, cost: Cost? = nil) {
    self.init(.runKubectl, "kubectl \(arguments)", advice, cost: cost)
  }

  /// - Parameter name: of a cluster or a host.
  init(diagnose name: String, _ advice: Advice) { self.init(.checkAgain, "easel diagnose \(name)", advice) }

  init(check cluster: String, _ advice: Advice) {
    self.init(.checkAgain, "easel check cluster \(cluster)", advice, cost: .inspection)
  }

  init(_ verb: Operation.Verb, on cluster: String, machine: String? = nil, _ advice: Advice) {
    self.init(
      easel: "\(verb.commandPath) \(machine ?? cluster)", advice, intent: .run(verb, cluster: cluster, machine: machine)
    )
  }

  init(_ verb: Operation.Verb, on cluster: String, choosing choice: ItemChoice, _ advice: Advice) {
    self.init(
      easel: "\(verb.commandPath) \(cluster)\(choice.options)", advice,
      intent: .run(verb, cluster: cluster, arguments: choice.arguments))
  }

  static func switchOn(_ hosts: [String], thenDiagnose name: String) -> Remedy {
    Remedy(
      .switchOn(hosts: hosts), "easel diagnose \(name)",
      "switch \(hosts.joined(separator: ", ")) on, or restore the network to \(hosts.count == 1 ? "it" : "them"), then check again"
    )
  }

  static func startEngine(_ advice: Advice) -> Remedy { Remedy(.startEngine, "easel engine --until-idle", advice) }

  /// - Parameter cost: that of the change for which the host is needed.
  static func addHost(_ advice: Advice, cost: Cost) -> Remedy {
    Remedy(.addHost, "easel host add NAME", advice, cost: cost)
  }

  /// The same remedy, with what to try first for hosts that do not respond.
  func unlessAlive(_ hosts: [String]) -> Remedy {
    guard let first = hosts.first else { return self }
    let names = hosts.joined(separator: ", ")
    var remedy = self
    remedy.brief = advice.text
    remedy.alternatives += hosts.prefix(3).map {
      Remedy(
        .setAddress(host: $0), "easel host set \($0) --address IP",
        "if \($0) has a new address: lets the site and its cluster use it")
    }
    remedy.alternatives.append(
      .switchOn(hosts, thenDiagnose: first))
    remedy.advice =
      "\(remedy.advice); not needed if \(names) can be switched on, or \(hosts.count == 1 ? "has" : "have") only moved: \(easel: "host set \(first) --address IP")"
    return remedy
  }

  /// The same remedy, which gives up the members on hosts that do not respond.
  func givingUp(_ hosts: [String]) -> Remedy {
    guard !hosts.isEmpty else { return self }
    var remedy = unlessAlive(hosts)
    let caveat =
      "Easel cannot tell a dead host from one that is cut off: \(hosts.joined(separator: ", ")) may still be running the cluster, so check that first"
    (remedy.advice, remedy.brief) = ("\(remedy.advice). \(caveat)", "\(advice.text). \(caveat)")
    return remedy
  }

  /// Only for a simulated host; admission refuses it for others.
  static func powerOn(_ host: String) -> Remedy {
    Remedy(easel: "host power-on \(host)", "powers the simulated host on", intent: .host(.powerOn, names: [host]))
  }
}

extension Remedy.Action {
  var intent: Intent? { if case .submit(let intent) = self { intent } else { nil } }

  var isCheck: Bool { if case .switchOn = self { true } else { self == .checkAgain } }

  fileprivate var cost: Remedy.Cost {
    switch self {
    case .checkAgain, .switchOn, .submit(.host(.powerOn, _)), .submit(.changeAddresses): .nothing
    case .setAddress, .startEngine, .readPods, .runEasel, .runKubectl, .runInShell: .inspection
    case .submit(.run(_, _, _, let arguments)) where ItemChoice(arguments).isForced: .dataLoss
    case .submit(.run(let verb, _, _, _)) where WorkflowCommand.of(verb)?.confirmation == .typedName: .dataLoss
    case .submit(.removeMachine), .submit(.removeHost): .dataLoss
    case .submit, .addHost, .abort: .change
    }
  }
}

extension Operation.Verb {
  fileprivate var commandPath: String { WorkflowCommand.of(self)?.path.joined(separator: " ") ?? words }
}
