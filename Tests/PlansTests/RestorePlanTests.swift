import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

@Suite struct RestorePlanTests {
  /// A key that was only missing has signed nothing else.
  @Test(arguments: [("sa.key", "0a1b", true), ("sa.key", "", false), ("apiserver.key", "0a1b", false)])
  func `pods get new tokens once another signing key is replaced`(file: String, digest: String, isRenewed: Bool) throws
  {
    let path = "/etc/kubernetes/pki/\(file)"
    let plan = try KubeadmPlan(context: context(goldenVersions[4]), inventory: server(), content: fullContent)
    let steps = try plan.restoreHost(RestoreInput(items: [path], digests: [path: digest], keepsRunning: true))
    #expect(steps.map(\.name).drop { $0 != "pause-for-api" }.contains("renew-tokens") == isRenewed)
  }

  @Test(arguments: [true, false])
  func `only a person's repair overwrites the binding that has locked the poll out`(isAutomatic: Bool) throws {
    let binding = "ClusterRoleBinding kubeadm:cluster-admins"
    var context = context(goldenVersions[4])
    context.isAutomatic = isAutomatic
    let plan = try KubeadmPlan(context: context, inventory: server(), content: fullContent)
    let step = plan.restoreObjects(RestoreInput(items: [binding], digests: [binding: ""]))[1]
    guard case .run(let command) = step.action else { throw EaselError(.failed, .usage, "\(step.name) runs nothing") }
    #expect(command.arguments.contains("{\"\(binding)\":\"\(isAutomatic ? "" : "*")\"}"))
  }
}
