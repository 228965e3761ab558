internal import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// One round of the renewal of the key for Secrets, on one control plane.
  package static let renewKey = TaskVerb("renew-key")
}

package struct KeyInput: TaskInput {
  package enum Round: String, Codable, Sendable, CaseIterable { case create, receive, use, rewrite }

  package var name: String
  package var round: Round

  package init(name: String, round: Round) {
    self.name = name
    self.round = round
  }

  package func validate() throws { try ContextCheck.check(Argument.isFileName(name), name, "a key's name", "name") }
}

extension TaskDefinition<KeyInput, NoResult> {
  package static let renewKey = TaskDefinition(
    .renewKey, words: "renew the key for Secrets on", impact: .servicesRestart, timeLimitSeconds: 2700,
    simulation: Simulation((20, 5)),
    plan: Plan(title: { context, _ in "renew the key for Secrets on \(context.here)" }, steps: { $0.renewKey($1) }),
    read: { output in
      output.keepEncryptionKey()
      return NoResult()
    },
    pause: { item, planes in
      planes == 1 ? (20, "the API is unavailable for about 20 s while \(item) changes to the new key") : nil
    },
    succeeded: { task, status in
      status.updateCluster { $0.status.pendingKey = task.input?.round == .rewrite ? nil : task.input?.name }
    })
}
