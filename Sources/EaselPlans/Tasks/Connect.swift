package import EaselModel

extension TaskVerb {
  /// Write the current member list on a member: routes and the endpoint's address.
  package static let connect = TaskVerb("connect")
}

extension TaskDefinition<NoInput, NoResult> {
  package static let connect = TaskDefinition(
    .connect, words: "update routes on", impact: .settingsChange, timeLimitSeconds: 120,
    plan: Plan(title: { "update the routes of \($0.here) in \($0.clusterName)" }, steps: { $0.connect() }),
    succeeded: { task, site in
      site.updateMachine { $0.status.connectedDigest = task.context?.membersDigest }
    })
}
