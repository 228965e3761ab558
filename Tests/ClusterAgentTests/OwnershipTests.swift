import EaselKube
import EaselModel
import Testing

@testable import EaselClusterAgent

@Suite struct OwnershipTests {
  private let claim = Place(.persistentVolumeClaim, "orders", in: "shop")

  private func footprint(_ place: Place, storage: [Dependency] = []) -> Footprint {
    var footprint = Footprint()
    footprint.add(place, storage: storage)
    return footprint
  }

  /// Each bit of the number is one circumstance.
  @Test(arguments: 0..<128)
  func `data is deleted only if it is released, and nothing speaks against it`(number: Int) {
    func has(_ bit: Int) -> Bool { number >> bit & 1 == 1 }
    var layer = Ownership.Layer(name: "new", isSettled: has(0))
    if has(1) { layer.installed = footprint(claim) }
    if has(2) {
      layer.planned = footprint(Place(.pod, "a", in: "shop"), storage: [.claim("orders", namespace: "shop")])
    }
    if has(3) { layer.planned = nil }
    let ownership = Ownership(
      layers: [layer], recorded: ["old": footprint(claim), "other": has(4) ? footprint(claim) : Footprint()],
      released: has(5) ? [] : ["old"], isCertain: !has(6))
    #expect(ownership.mayDeleteData(claim, leaving: "old") == (number < 2))
    #expect((ownership.use(of: claim, leaving: "old") == .owned) == (has(0) && has(1)))
  }

  @Test func `a volume is needed by the claim that names it`() {
    let bound = KubeObject(.persistentVolumeClaim, "orders", in: "shop", ["spec": ["volumeName": "disk"]])
    let ownership = Ownership(layers: [
      .init(name: "a", installed: footprint(claim, storage: Dependency.storage(of: bound)))
    ])
    let uses = ["disk", "spare"].map {
      ownership.use(of: Place(KubeKind("v1", "PersistentVolume"), $0), leaving: "old")
    }
    #expect(uses == [.needed, .unused])
  }

  @Test func `the inventory of an older agent is read`() throws {
    var json = try JSON(parsing: JSONWriter.encode(EaselClusterAgent.Inventory(layer: "db", since: .zero)))
    #expect(json.object?.keys.sorted() == ["kept", "layer", "objects", "since", "version", "wasHealthy"])
    json.kept = [.string(claim.rawValue)]
    let read = try Array(json.text.utf8).withUnsafeBytes {
      try JSONReader(texts: 8).decode(EaselClusterAgent.Inventory.self, from: $0)
    }
    #expect(read.kept == [claim] && read.leaving.isEmpty)
  }
}
