package import EaselModel

/// How users start a workflow. Its command, its console action and form, the command that the console shows, and the admission of
/// its arguments are derived from this.
package struct WorkflowCommand: Sendable {
  /// What the first argument names.
  package enum Subject: Sendable {
    case cluster
    case machine
    /// A machine that has joined.
    case node
    case volume
  }

  /// What a user does to go ahead.
  package enum Confirmation: Sendable { case none, yes, typedName }

  package let verb: Operation.Verb
  /// What follows `easel`.
  package let path: [String]
  package let summary: String
  package let subject: Subject
  package let arguments: [WorkflowArgument]
  package let flags: [WorkflowFlag]
  package let confirmation: Confirmation
  package let action: WorkflowAction?
  /// Whether it ends an operation that has stopped or is blocked, whose abort could need the broken cluster.
  package let supersedes: Bool
  /// Who may start it.
  package let role: UserRole
  /// Whether admission decides on the observed state of the cluster, which should be current then.
  package internal(set) var isRepair = false

  /// Whether it takes an `ItemChoice`.
  package var choosesItems: Bool { verb == .repairCluster || verb == .acceptChanges }

  /// - Parameter path: nil for the parts of the verb.
  init(
    _ verb: Operation.Verb, path: [String]? = nil, summary: String, role: UserRole = .administrator,
    subject: Subject = .cluster,
    arguments: [WorkflowArgument] = [], flags: [WorkflowFlag] = [], confirmation: Confirmation = .yes,
    action: WorkflowAction? = nil,
    supersedes: Bool = false
  ) {
    self.path = path ?? verb.rawValue.split(separator: "-").map(String.init)
    (self.verb, self.summary, self.subject, self.arguments) = (verb, summary, subject, arguments)
    self.flags = flags
    (self.confirmation, self.action, self.supersedes, self.role) = (confirmation, action, supersedes, role)
  }

  /// The commands of all platforms.
  package static let all: [WorkflowCommand] = {
    var verbs: Set<Operation.Verb> = []
    return Platforms.all.flatMap { $0.workflows }.compactMap(\.command).filter { verbs.insert($0.verb).inserted }
  }()

  package static func of(_ verb: Operation.Verb) -> WorkflowCommand? { all.first { $0.verb == verb } }
}

/// An option of a workflow that names an object of the site. A stage reads it with `state[argument]`.
package struct WorkflowArgument: Sendable {
  /// `--name` on the command line, and the key in `spec.arguments`.
  package let name: String
  package let kind: Kind
  package let label: String
  package let help: String
  /// What the console offers. Admission refuses everything else; a repair checks its arguments itself, to say why.
  package let choices: @Sendable (Cluster, SiteSnapshot) -> [ObjectReference]
}

/// An option of a repair without a value. In an intent, its argument is `true`.
package struct WorkflowFlag: Sendable {
  package let name: String
  package let label: String
  package let help: String
  /// Whether the console offers it.
  package let applies: @Sendable (Cluster) -> Bool
}

/// A workflow in the console. Its texts are in the catalogue of translations; `{1}` stands for the subject's name.
package struct WorkflowAction: Sendable {
  /// Its key on the page of a cluster; nil if it is only in the menu, or a screen opens it by another action.
  package var key: Character?
  /// In the menu and in help.
  package let label: String
  /// Of the form and the plan.
  package let title: String
  /// The button.
  package let confirm: String
}

extension DecisionState {
  /// Nil if the user has not given it.
  subscript(argument: WorkflowArgument) -> ObjectReference? { operation?.spec.arguments?[argument.name] }
}
