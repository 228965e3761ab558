import EaselModel
import Testing

@testable import EaselAgent

@Suite struct DNSPlacementTests {
  /// With kubeadm's selector and tolerations, and one that the API server adds.
  private func pod(_ name: String, on node: String?, isReady: Bool = true) -> JSON {
    var pod: JSON = ["metadata": ["name": .string(name)]]
    pod.spec.nodeName = node.map(JSON.string) ?? .null
    pod.spec.nodeSelector = ["kubernetes.io/os": "linux"]
    pod.spec.tolerations = [
      ["key": "CriticalAddonsOnly", "operator": "Exists"],
      ["key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"],
      ["key": "node.kubernetes.io/not-ready", "operator": "Exists", "effect": "NoExecute"],
    ]
    pod.status.conditions = [["type": "Ready", "status": isReady ? "True" : "False"]]
    return pod
  }

  private func node(_ name: String) -> JSON {
    [
      "metadata": ["name": .string(name), "labels": ["kubernetes.io/os": "linux"]],
      "status": ["conditions": [["type": "Ready", "status": "True"]]],
    ]
  }

  private func podToMove(_ pods: [JSON], _ change: (inout JSON) -> Void = { _ in }) -> String? {
    var other = node("n2")
    change(&other)
    return DNSPlacement(pods: pods) { [node("n1"), other] }?.podToMove
  }

  @Test func `of pods that share a node, one that is not ready moves first`() {
    #expect(podToMove([pod("a", on: "n1"), pod("b", on: "n1")]) == "b")
    #expect(podToMove([pod("a", on: "n1", isReady: false), pod("b", on: "n1")]) == "a")
  }

  @Test func `the last pod stays, and so do pods that are apart or on their way`() {
    var leaving = pod("b", on: "n1")
    leaving.metadata.deletionTimestamp = "2026-01-01T00:00:00Z"
    for second in [[], [leaving], [pod("b", on: "n2")], [pod("b", on: nil, isReady: false)]] {
      #expect(podToMove([pod("a", on: "n1")] + second) == nil)
    }
  }

  @Test(arguments: [
    ("node-role.kubernetes.io/control-plane", "NoSchedule", true), ("CriticalAddonsOnly", "NoExecute", true),
    ("node.kubernetes.io/not-ready", "NoSchedule", false), ("shop", "PreferNoSchedule", false),
  ])
  func `a node counts only if the pod tolerates its taints`(key: String, effect: String, counts: Bool) {
    let moved = podToMove([pod("a", on: "n1"), pod("b", on: "n1")]) {
      $0.spec.taints = [["key": .string(key), "effect": .string(effect)]]
    }
    #expect((moved != nil) == counts)
  }

  @Test func `a node that is cordoned, down or not selected does not count`() {
    let pods = [pod("a", on: "n1"), pod("b", on: "n1")]
    #expect(podToMove(pods) { $0.spec.unschedulable = true } == nil)
    #expect(podToMove(pods) { $0.status.conditions = [["type": "Ready", "status": "Unknown"]] } == nil)
    #expect(podToMove(pods) { $0.metadata.labels = ["kubernetes.io/os": "windows"] } == nil)
  }
}
