package import EaselHostPlan
package import EaselModel

extension TaskVerb {
  /// Let test pods use the cluster. Runs on a control-plane host, and succeeds whatever they find.
  package static let checkCluster = TaskVerb("check-cluster")
}

package struct CheckInput: TaskInput {
  package var nodes: [String]
  /// True if a pod of CoreDNS is first deleted, should all run on one node. The check then shows that names still resolve.
  package var spreadsDNS: Bool?
  /// Nil unless this check covers them.
  package var promises: [ClusterCheck.Promise]?
  /// Where the site's own machine asks for the page of the ingress.
  package var pageAddresses: [String]?

  package init(nodes: [String], spreadsDNS: Bool = false) {
    self.nodes = nodes
    self.spreadsDNS = spreadsDNS ? true : nil
  }

  package func validate() throws { try ContextCheck.check(nodes: nodes, "nodes") }

  /// It runs beside the plan of the task.
  ///
  /// - Parameter name: of its objects, and of its page.
  package func promisePlan(named name: String, on member: TaskContext.Member) throws -> HostPlan? {
    guard let promises else { return nil }
    let command = MemberVerb.checkPromises.command(
      [member.address, name, promises.map(\.rawValue).joined(separator: ",")] + nodes)
    let step = PlanStep(
      "promises", "Check what the profile promises", .capture(.reading(command), output: "promises", secret: false),
      timeLimitSeconds: 200)
    return try HostPlan(title: "check the promises of the profile", readOnly: true, steps: [step])
  }
}

extension ClusterCheck.Promises {
  /// - Parameter output: of `CheckInput.promisePlan`.
  package init(output: String?, at time: Timestamp) {
    self.init(checkedAt: time)
    let reported = EtcdOutput.decode(Self.self, output)
    passed = ClusterCheck.Promise.allCases.filter { reported?.passed.contains($0) == true }
    failures =
      reported?.failures.prefix(10).map { ProbeOutput.plain($0[...]) } ?? [
        "what the profile promises could not be checked"
      ]
  }
}

package struct CheckResult: TaskData {
  package var check: ClusterCheck

  package init(check: ClusterCheck) { self.check = check }
}

extension TaskDefinition<CheckInput, CheckResult> {
  /// It changes no host, so it runs beside other plans.
  package static let checkCluster = TaskDefinition(
    .checkCluster, words: "run test pods in", impact: .none, isReadOnly: true, isCancellable: true,
    timeLimitSeconds: 300,
    simulation: Simulation((4, 2)),
    plan: Plan(
      title: { context, _ in "run test pods in \(context.clusterName)" },
      steps: { plan, input in
        let verb = plan.isWatched ? WatchVerb.check.command : MemberVerb.check.command
        let command = Command.reading(verb([plan.member.address] + input.nodes))
        let check = PlanStep(
          "check", "Start a pod on each node, connect them, and delete them",
          .capture(command, output: "check", secret: false), timeLimitSeconds: 300)
        guard input.spreadsDNS == true else { return [check] }
        // If the API fails, the check says so and is repeated.
        let spread = Script(#""$@" 2>&1 || true"#).reading(MemberVerb.spreadDNS.command([plan.member.address]))
        return [
          PlanStep(
            "spread-dns", "Move a pod of CoreDNS if all run on one node",
            .capture(spread, output: "spread-dns", secret: false), timeLimitSeconds: 60),
          check,
        ]
      }),
    read: { output in
      guard var check = EtcdOutput.decode(ClusterCheck.self, output.outputs["check"]) else {
        throw output.unreadable("the check")
      }
      check.passed = ClusterCheck.Part.allCases.filter(check.passed.contains)
      check.promises = nil
      check.separateRefusals()
      check.failures = check.failures.prefix(10).map { .init($0.part, ProbeOutput.plain($0.message[...])) }
      return CheckResult(check: check)
    },
    succeeded: { task, status in
      var check = task.result?.check
      check?.checkedAt = task.endedAt
      check?.promises?.checkedAt = task.endedAt
      status.updateCluster { cluster in
        let promises = check?.promises ?? cluster.status.check?.promises
        cluster.status.check = check
        cluster.status.check?.promises = promises
      }
    })
}

extension ClusterCheck {
  /// The words of the API server's admission plugins. A webhook that cannot be reached has others, and is a failure.
  private static let refusals = [
    "denied the request", "ValidatingAdmissionPolicy", "PodSecurity", "exceeded quota", "failed quota",
    "usage per Container", "usage per Pod",
  ]

  mutating func separateRefusals() {
    // A refusal comes first, and applies to all pods.
    if let first = failures.first, Self.refusals.contains(where: { first.message.contains($0) }) {
      refusal = first.message
      failures = []
    }
    // The agent leaves out the pods of full nodes, and has then tested nothing.
    if passed.isEmpty, failures.isEmpty, refusal == nil { refusal = "each node has reached its limit of pods" }
    refusal = refusal.map { ProbeOutput.plain($0[...]) }
  }
}
