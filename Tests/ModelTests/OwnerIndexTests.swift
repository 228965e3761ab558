import EaselModel
import Testing

@Suite struct OwnerIndexTests {
  @Test(arguments: 1...10 as ClosedRange<UInt64>)
  func `the objects of an owner are those that a scan finds, after any changes`(seed: UInt64) {
    var (random, operations) = (SeededGenerator(state: seed), Objects<Operation>())
    let targets = (0..<4).map { ObjectReference(kind: .cluster, name: "c\($0)", uid: UID("c\($0)")) }
    for _ in 0..<200 {
      let name = "op-\(Int.random(in: 0..<20, using: &random))"
      let spec = Operation.Spec(
        verb: .init(rawValue: "any"), target: targets[Int.random(in: 0..<4, using: &random)], subject: nil,
        targetGeneration: 1,
        actor: "", requestedAt: .zero, before: nil)
      operations.put(Operation(metadata: Metadata(name: name, uid: UID(name), createdAt: .zero), spec: spec))
      operations.remove(UID("op-\(Int.random(in: 0..<40, using: &random))"))
      for uid in targets.map(\.uid) {
        let scanned = operations.filter { $0.spec.target.uid == uid }.map(\.name)
        #expect(operations.of(uid).map(\.name) == scanned && Objects(operations).of(uid).map(\.name) == scanned)
      }
    }
  }
}
