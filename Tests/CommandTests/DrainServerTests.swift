import EaselHostPlan
import EaselModel
import EaselPlans
import FoundationEssentials
import Testing

/// What a drain names as its cause, on a real API server.
@Suite(.enabled(if: LocalControlPlane.isAvailable, "make kube-test runs these"))
struct DrainServerTests {
  @Test func `a drain names the finalizer or the budget that holds it, and not a budget of other pods`() throws {
    let kubeconfig = try #require(ProcessInfo.processInfo.environment["EASEL_TEST_KUBECONFIG"])
    func kubectl(_ script: String) throws {
      try Shell.sh(#"k() { kubectl --kubeconfig "$c" -n drained "$@"; }; c=$1; "# + script, kubeconfig)
    }
    try kubectl(
      """
      k create namespace drained
      for name in held budgeted; do
        echo '{"apiVersion":"v1","kind":"Node","metadata":{"name":"'$name'"}}' | k create -f -
        k run $name --image none --overrides '{"spec":{"nodeName":"'$name'"}}'
      done
      k patch pod held -p '{"metadata":{"finalizers":["example.org/keep"]}}'
      k patch pod budgeted --subresource status -p '{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}'
      k create pdb web --selector run=budgeted --min-available 1
      k patch pdb web --subresource status --type merge -p '{"status":{"observedGeneration":1}}'
      """)
    defer { try? kubectl("k delete node held budgeted; k delete pdb web") }
    let plane = try LocalControlPlane("one", address: "4.1.1")
    func member(_ node: String) -> TaskContext.Member {
      TaskContext.Member(nodeName: node, address: "192.0.2.2", podCIDR: "10.244.2.0/24", role: .worker)
    }
    func failure(of node: String) throws -> String {
      try run(plane.plan(.drain, DrainInput(subject: member(node), drainTimeoutSeconds: 3)))
    }
    func run(_ plan: [PlanStep]) throws -> String {
      let steps = plan.map { step in
        guard case .run(var command) = step.action else { return step }
        command.arguments = command.arguments.filter { !$0.hasPrefix("--server=") }.map {
          $0.hasSuffix("/kubectl") ? "kubectl" : $0.hasPrefix("--kubeconfig=") ? "--kubeconfig=\(kubeconfig)" : $0
        }
        return PlanStep(step.name, step.title, .run(command))
      }
      return try plane.run(steps).failure ?? ""
    }
    let held = try failure(of: "held")
    #expect(
      held.contains("pod drained/held is held by the finalizer example.org/keep")
        && !held.lowercased().contains("budget"))
    #expect(try failure(of: "budgeted").contains("PodDisruptionBudget drained/web allows no disruption"))

    // As an abort does it.
    #expect(try run(plane.plan(.uncordon, NodeInput(subject: member("held"))).filter { $0.name == "uncordon" }) == "")
    try kubectl(#"test "$(k get nodes held budgeted -o 'jsonpath={..unschedulable}')" = true"#)
  }
}
