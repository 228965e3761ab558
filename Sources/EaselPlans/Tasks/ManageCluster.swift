internal import EaselHostPlan
package import EaselModel

/// The tasks with which Easel begins to manage a cluster that it has watched, and lets go of one.
extension TaskVerb {
  /// Write the settings that were found into kubeadm's ConfigMap. Runs on a control-plane host.
  package static let recordSettings = TaskVerb("record-settings")
  package static let manageHost = TaskVerb("manage-host")
  /// Copy the files that new hosts need to the site.
  package static let readMemberFiles = TaskVerb("read-member-files")
  /// Delete Easel's objects. Runs on a control-plane host.
  package static let releaseCluster = TaskVerb("release-cluster")
  package static let reachHost = TaskVerb("reach-host")
  package static let releaseHost = TaskVerb("release-host")
}

package struct MemberFilesInput: TaskInput {
  /// Those for which this member is the model.
  package var roles: [Machine.Role]
  /// True if a control plane is about to join.
  package var joinsControlPlane: Bool?

  package init(roles: [Machine.Role]) { self.roles = roles }
}

package struct ReleaseInput: TaskInput {
  /// Whether a cluster agent runs in Easel's namespace.
  package var hasAgent: Bool

  package init(hasAgent: Bool) { self.hasAgent = hasAgent }
}

extension TaskDefinition<NoInput, NoResult> {
  package static let recordSettings = TaskDefinition(
    .recordSettings, words: "record the settings from", impact: .settingsChange, timeLimitSeconds: 900,
    simulation: Simulation((4, 2)),
    plan: Plan(title: { "record the settings of \($0.clusterName)" }, steps: { try $0.recordSettings() }))

  package static let manageHost = TaskDefinition(
    .manageHost, words: "begin to manage", impact: .softwareInstalled, timeLimitSeconds: 900,
    simulation: Simulation((8, 2)),
    plan: Plan(title: { "begin to manage \($0.here)" }, steps: { try $0.manageHost() }),
    succeeded: { task, site in
      site.updateMachine { machine in
        machine.status.preparedVersion = task.context?.version
        machine.status.settings = task.context?.settings?.digests(for: machine.spec.role)
        machine.status.connectedDigest = task.context?.membersDigest
      }
    })

  package static let reachHost = TaskDefinition(
    .reachHost, words: "reach", impact: .none, isReadOnly: true, timeLimitSeconds: 60,
    plan: Plan(
      title: { "reach \($0.here)" },
      steps: {
        [$0.require("agent", "Check that the agent runs commands", .reading(["true"]), "AgentError", "it runs none")]
      }))

  package static let releaseHost = TaskDefinition(
    .releaseHost, words: "remove Easel's records from", impact: .none, timeLimitSeconds: 120,
    plan: Plan(title: { "remove the records of \($0.clusterName) from \($0.here)" }, steps: { $0.releaseHost() }))
}

extension TaskDefinition<MemberFilesInput, NoResult> {
  package static let readMemberFiles = TaskDefinition(
    .readMemberFiles, words: "read the files for new hosts on", impact: .none, isReadOnly: true, timeLimitSeconds: 120,
    plan: Plan(
      title: { context, _ in "read the files for new hosts on \(context.here)" },
      steps: { plan, input in
        (input.joinsControlPlane == true ? plan.checkStoredSettings() : [])
          + input.roles.map { plan.packMemberFiles(for: $0, isRequired: true) }
      }),
    read: { output in
      output.keepMemberFiles()
      return NoResult()
    })
}

extension TaskDefinition<ReleaseInput, NoResult> {
  package static let releaseCluster = TaskDefinition(
    .releaseCluster, words: "delete Easel's objects in", impact: .none, timeLimitSeconds: 180,
    plan: Plan(
      title: { context, _ in "delete Easel's objects in \(context.clusterName)" }, steps: { $0.releaseCluster($1) }))
}
