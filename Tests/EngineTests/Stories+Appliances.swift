import EaselEngine
import EaselModel
import EaselSimulation
import Testing

extension OSImage {
  /// `shop-os@VERSION` with Kubernetes 1.MINOR.
  static func shop(_ version: Int, minor: Int = 31) -> OSImage {
    OSImage(
      Reference(name: "shop-os", version: version),
      kubernetesVersion: KubernetesVersion(major: 1, minor: minor, patch: 4))
  }
}

extension Scene {
  @discardableResult
  func upgrade(to image: OSImage) throws -> Operation { try run(change { $0.use(image) }) }

  func box(_ number: Int) throws -> SimulatedBox { try #require(site.world.hosts[UID("host-\(number)")]?.box) }
}

extension Story {
  static let appliances: [Story] = [
    Story("boxes get an image with a new kubernetes", hosts: 4, image: .shop(1)) { scene in
      try scene.create(3, 1)
      #expect(try scene.upgrade(to: .shop(2, minor: 32)).status.phase == .succeeded)
      #expect(
        scene.site.world.hosts.values.allSatisfy { $0.boots == 2 && $0.box?.status.running == .shop(2, minor: 32) })
    },
    Story("a box falls back and the rollout stops", hosts: 3, image: .shop(1)) { scene in
      try scene.create(1, 2)
      scene.site.world.breakImage(2, on: "host-2")
      let operation = try scene.upgrade(to: .shop(2))
      try scene.site.settle(seconds: 900)
      #expect(try scene.operation(operation.name).status.phase == .stopped)
      #expect(try scene.box(2).trials.count == 1 && scene.box(3).trials.isEmpty)
      try scene.run(.abort(operation: operation.name))
      #expect(try scene.cluster().spec.image == OSImage.shop(1).reference)
      #expect(try scene.upgrade(to: .shop(3)).status.phase == .succeeded)
    },
  ]
}
