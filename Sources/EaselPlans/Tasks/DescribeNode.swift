package import EaselModel

extension TaskVerb {
  /// Set a node's labels and taints. Runs on a control-plane host.
  package static let describeNode = TaskVerb("describe-node")
}

package struct DescribeNodeInput: SubjectInput {
  package var subject: TaskContext.Member
  package var labels: [String: String]
  package var taints: [Cluster.Taint]

  package init(subject: TaskContext.Member, labels: [String: String], taints: [Cluster.Taint]) {
    (self.subject, self.labels, self.taints) = (subject, labels, taints)
  }

  package func validate() throws {
    try ContextCheck.check(subject, "subject")
    try ContextCheck.check(labels: labels)
    try ContextCheck.check(taints: taints)
  }
}

extension TaskDefinition<DescribeNodeInput, NoResult> {
  package static let describeNode = TaskDefinition(
    .describeNode, words: "set labels and taints of", impact: .settingsChange, timeLimitSeconds: 60,
    plan: Plan(title: { "label \($1.subject.nodeName)" }, steps: { try $0.describeNode($1) }))
}
