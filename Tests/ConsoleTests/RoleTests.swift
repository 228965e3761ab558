import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

struct RoleTests {
  private func player(as role: UserRole) async throws -> Player {
    let site = PlaySite(hosts: 3)
    let spec = Cluster.Spec(
      profile: Cluster.ProfileReference(name: "kubeadm", version: "1.0.0"),
      kubernetesVersion: OSImage.demos[0].kubernetesVersion,
      controlPlane: Cluster.ControlPlane(replicas: 1), pools: [Cluster.Pool(name: "workers", replicas: 1)])
    _ = try site.elsewhere(.createCluster(name: "shop", spec: spec, labels: [:]))
    site.finish()
    let player = Player(site) { $0.fake.role = role }
    await player.user.settle()
    return player
  }

  @Test(arguments: [UserRole.viewer, .operator])
  func `each key that the role does not allow says so`(role: UserRole) async throws {
    let player = try await player(as: role)
    #expect(player.shows("alice (\(role.rawValue))"))
    var refused = 0
    for keys in [[Key.c("2")], [.c("2"), .enter], [.c("3")], [.c("5")]] {
      for key in [.escape] + keys { await player.press(key) }
      let site = try #require(player.user.app.surroundings.site)
      for binding in player.user.app.ownKeys.bindings {
        let needed = ActionRoles.role(of: binding.action, on: player.open.subject, site)
        guard needed > role else { continue }
        guard let key = binding.keys.first else {
          await player.act("actions")
          #expect(
            player.user.app.menu?.items.allSatisfy { $0.action != binding.action || $0.disabledReason != nil } == true,
            "\(binding.action)")
          await player.press(.escape)
          continue
        }
        await player.press(key)
        #expect(
          player.shows("this \(needed.requirement); you are alice"), "\(binding.action)")
        refused += 1
      }
    }
    #expect(refused > 10)
  }

  @Test func `an operator can scale, and a viewer can open a cluster`() async throws {
    let (first, second) = (try await player(as: .operator), try await player(as: .viewer))
    await first.press(.c("2"), .c("+"))
    #expect(first.shows("Scale"))
    await second.press(.c("2"), .enter)
    #expect(!second.shows("needs an") && second.shows("Running"))
  }
}
