import EaselModel
import Testing

@testable import EaselAgent

@Suite struct ObjectComparisonTests {
  private let object: JSON = [
    "kind": "Deployment",
    "metadata": [
      "uid": "1", "generation": 1, "managedFields": [["manager": "easel-kubeadm", "time": "2026-01-01T00:00:00Z"]],
    ],
    "spec": ["replicas": 2, "containers": [["name": "dns", "image": "coredns:v1.12.0"]]],
  ]
  private let upgraded: JSON = [["name": "dns", "image": "coredns:v1.12.1"]]

  private func compare(_ edit: (inout JSON) -> Void) -> ObjectComparison {
    var current = object
    current.metadata.generation = 2
    edit(&current)
    return ObjectComparison(recorded: ObjectComparison.copy(object), current: current)
  }

  private func write(by manager: String, _ field: String) -> JSON {
    let fields: JSON = ["f:spec": ["f:containers": [#"k:{"name":"dns"}"#: ["f:\(field)": [:]]]]]
    return ["manager": .string(manager), "time": "2026-02-01T00:00:00Z", "fieldsV1": fields]
  }

  @Test func `an object counts as changed only if someone else has changed its content`() {
    #expect(ObjectComparison(recorded: object, current: nil).defect?.kind == .missing)
    #expect(
      compare { $0.spec.nodeSelector = ["never": "true"] }.defect?.difference == ["+ spec.nodeSelector.never: true"])
    #expect(compare { $0.spec.containers = .null }.defect?.kind == .changed)
    #expect(compare { $0.spec.replicas = 5 }.defect == nil)
    #expect(
      compare { $0.spec.template.metadata.annotations["kubectl.kubernetes.io/restartedAt"] = "now" }.defect == nil)
    #expect(compare { ($0.spec.newDefault, $0.metadata.generation) = (true, 1) }.defect == nil)
    #expect(
      compare { ($0.spec.other, $0.metadata.generation, $0.metadata.uid) = (true, 1, "2") }.defect?.kind == .changed)
  }

  @Test(arguments: ["easel-kubeadm", "kubeadm", "helm", "kubectl-set"])
  func `only Easel's own upgrade is recorded`(manager: String) {
    let comparison = compare {
      ($0.spec.containers, $0.metadata.managedFields) = (upgraded, [write(by: manager, "image")])
    }
    #expect(comparison.defect?.mismatch?.kind == (manager == "easel-kubeadm" ? nil : .higherVersion))
    #expect((comparison.expected.spec.containers == upgraded) == (manager == "easel-kubeadm"))
  }

  @Test func `an edit that outlasts Easel's write stays a difference`() {
    let comparison = compare {
      $0.spec.containers = [["name": "dns", "image": "coredns:v1.12.1", "tty": true]]
      $0.metadata.managedFields = [write(by: "easel-kubeadm", "image"), write(by: "kubectl-edit", "tty")]
    }
    #expect(comparison.expected.spec.containers == upgraded)
    let next = ObjectComparison(recorded: comparison.expected, current: comparison.current)
    #expect([comparison, next].allSatisfy { $0.defect?.difference == ["+ spec.containers.tty: true"] })
  }

  /// An object's creator goes on owning a map after its keys have passed to others. That is written like a single value.
  @Test(arguments: ["easel-kubeadm", "kubectl-edit"])
  func `the owner of a map does not own the keys that another has written`(manager: String) {
    var recorded = ObjectComparison.copy(object)
    recorded.data = ["ClusterConfiguration": "old"]
    var current = object
    (current.metadata.generation, current.data) = (2, ["ClusterConfiguration": "new"])
    current.metadata.managedFields = [
      ["manager": "kubeadm", "time": "2026-01-01T00:00:00Z", "fieldsV1": ["f:data": [:]]],
      write(by: "easel-kubeadm", "image"),
      [
        "manager": .string(manager), "time": "2026-02-01T00:00:00Z",
        "fieldsV1": ["f:data": ["f:ClusterConfiguration": [:]]],
      ],
    ]
    let comparison = ObjectComparison(recorded: recorded, current: current)
    #expect((comparison.defect == nil) == (manager == "easel-kubeadm"))
  }
}
