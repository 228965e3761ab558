import EaselModel
import Testing

@Suite struct ObjectPatchTests {
  private let pod: JSON = [
    "kind": "Pod", "metadata": ["name": "web"],
    "spec": [
      "priority": 1, "containers": [["name": "a", "image": "a:1", "args": ["x"]], ["name": "b", "image": "b:1"]],
    ],
  ]

  @Test func `lists are merged by name, replaced or extended, and null removes a field`() {
    let containers: JSON = [["name": "a", "args+": ["y"]], ["name": "b", "$patch": "delete"], ["name": "c"]]
    let patched = ObjectPatch(["kind": "Pod", "spec": ["priority": .null, "containers": containers]]).applied(to: pod)
    #expect(patched.spec == ["containers": [["name": "a", "image": "a:1", "args": ["x", "y"]], ["name": "c"]]])
    let replaced = ObjectPatch(["kind": "Pod", "spec": ["containers": [["name": "a", "args": ["z"]]]]]).applied(to: pod)
    #expect(replaced.spec.containers.array?.first?.args == ["z"])
  }

  @Test func `only objects of its kind and name change`() {
    for other: JSON in [["kind": "Job"], ["kind": "Pod", "metadata": ["name": "db"]], [:], "text"] {
      #expect(!ObjectPatch(other).matches(pod))
    }
    #expect(ObjectPatch(["kind": "Pod", "$patch": "delete"]).applied(to: pod) == .null)
  }

  @Test func `a second application changes nothing, nor does an object as its own patch`() {
    var random = SeededGenerator(state: 22)
    func value(_ depth: Int) -> JSON {
      let names = ["a", "b", "c"].filter { _ in Bool.random(using: &random) }
      switch Int.random(in: 0..<(depth == 0 ? 2 : 4), using: &random) {
      case 0: return .int(names.count)
      case 1: return .array(names.map { .string($0) })
      case 2: return .array(names.map { ["name": .string($0), "value": value(depth - 1)] })
      default: return .object(Dictionary(uniqueKeysWithValues: names.map { ($0, value(depth - 1)) }))
      }
    }
    for _ in 0..<500 {
      let (object, patch): (JSON, JSON) = (["kind": "K", "spec": value(3)], ["kind": "K", "spec": value(3)])
      let once = ObjectPatch(patch).applied(to: object)
      #expect(ObjectPatch(patch).applied(to: once) == once && ObjectPatch(object).applied(to: object) == object)
    }
  }

  @Test func `ports and registries are read as they are written, and nothing else is`() {
    var random = SeededGenerator(state: 23)
    for _ in 0..<300 {
      let (first, last) = (Int.random(in: 0...70_000, using: &random), Int.random(in: 0...70_000, using: &random))
      #expect(
        NodePort("\(first)-\(last)/UDP (VXLAN)")?.range
          == (0 < first && first <= last && last < 65_536 ? first...last : nil))
      let noise = String((0..<8).compactMap { _ in "a1/:.-\" \n@".randomElement(using: &random) })
      #expect(NodePort(noise) == nil)
      #expect(RegistryAddress(noise).map { $0.origin + $0.path }?.contains { "\" \n@".contains($0) } != true)
    }
    #expect(NodePort("IP protocol 4 (IP in IP)")?.transport == "4")
    #expect(RegistryAddress("http://10.0.0.5:5000/k8s/").map { $0.origin + $0.path } == "http://10.0.0.5:5000/k8s")
  }
}
