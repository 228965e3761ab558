package import EaselModel

/// What one kind of task needs. The names of its fields are stored and public, and must differ from those of `TaskContext`.
package protocol TaskInput: TaskData {
  /// Refuses text that could be misread in a plan.
  func validate() throws
}

extension TaskInput {
  package func validate() throws {}
}

/// The input of a task about a node, which a control plane or the cluster's API carries out.
package protocol SubjectInput: TaskInput {
  var subject: TaskContext.Member { get }
}

package struct NoInput: TaskInput {
  package init() {}
}

/// For tasks that need only the node.
package struct NodeInput: SubjectInput {
  package var subject: TaskContext.Member
  /// True if a user has asked for just this, so that it also undoes what others have done.
  package var isRequested: Bool?

  package init(subject: TaskContext.Member, isRequested: Bool? = nil) {
    (self.subject, self.isRequested) = (subject, isRequested)
  }

  package func validate() throws { try ContextCheck.check(subject, "subject") }
}

/// For tasks that end or begin a boot.
package struct PowerInput: TaskInput {
  /// The boot before the task; nil for a host that has never responded.
  package var bootID: String?

  package init(bootID: String?) { self.bootID = bootID }

  package func validate() throws {
    if let bootID { try ContextCheck.check(Argument.isIdentity(bootID), bootID, "a boot ID", "bootID") }

  }
}

/// For tasks that install a cluster's agent or its add-ons.
package struct AgentInput: TaskInput {
  /// Nil for a cluster without add-ons.
  package var agent: ClusterAgentSpec?

  package init(agent: ClusterAgentSpec?) { self.agent = agent }
}
