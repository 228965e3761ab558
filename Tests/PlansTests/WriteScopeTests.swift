import EaselHostPlan
import EaselModel
import Testing

@testable import EaselPlans

@Suite struct WriteScopeTests {
  /// The steps whose commands name a recorded file or kubeadm, but write nothing that the baseline lacks.
  private static let reading: Set<String> = [
    "accept-files", "accept-objects", "apply-definition", "apply-routes", "apply-sysctls", "create-dns", "free-space",
    "keep-previous", "mint-token", "restore-files", "restore-objects", "save-containerd-config", "save-keys",
    "set-version", "upload-certificates", "upload-config", "write-kube-proxy",
  ]

  private func steps(of verbs: [TaskVerb], _ edit: (inout TaskContext) -> Void = { _ in }) throws -> [PlanStep] {
    try verbs.flatMap { verb in
      var context = context(goldenVersions[4])
      if settingsVerbs.contains(verb) { context.settings = allSettings }
      edit(&context)
      return try KubeadmDistribution().plan(
        for: verb, context: context, inventory: server(), content: fullContent.including(images: allSettings.images())
      )
      .steps
    }
  }

  @Test func `each command on a member that names a recorded file declares what it writes`() throws {
    let whole: [TaskVerb] = [.prepare, .initialize, .initializeFromSnapshot, .join, .reset]
    let files = MemberDeclaration.roots.filter { !$0.contains("/bin/") } + ["/bin/kubeadm", "systemctl enable"]
    let credentials = ["--kubeconfig=", "--cacert=", "--cert=", "--key="]
    let undeclared = try steps(of: plannedVerbs.filter { !whole.contains($0) }).filter { step in
      guard step.action.changesHost, step.action.scope == nil else { return false }
      switch step.action {
      case .run(let command), .capture(let command, _, _):
        let text = command.arguments.filter { !credentials.contains(where: $0.hasPrefix) }.joined(separator: " ")
        return files.contains(where: text.contains)
      default: return false
      }
    }
    #expect(Set(undeclared.map(\.name)).symmetricDifference(Self.reading).sorted() == [])
  }

  @Test func `no step of an automatic repair overwrites an edit or deletes a pod`() throws {
    let verbs: [TaskVerb] = [
      .freeDisk, .restoreHost, .restartServices, .defragmentEtcd, .disarmEtcd, .connect, .restoreObjects, .repairDNS,
    ]
    for step in try steps(of: verbs, { ($0.keepsEdits, $0.isAutomatic) = (true, true) }) {
      if case .run(let command) = step.action {
        #expect(!command.arguments.joined(separator: " ").contains("delete pod"))
      }
      guard let items = step.action.scope?.items, !items[0].contains(".wants/") else { continue }
      #expect([.command(MemberVerb.edited.command(items)), .exists(items[0])].contains(step.check), "\(step.name)")
    }
  }
}
