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
    for (name, keys) in [
      ("clusters", [Key.c("2")]), ("cluster", [.c("2"), .enter]), ("hosts", [.c("3")]), ("profiles", [.c("5")]),
    ] {
      for key in [.escape] + keys { await player.press(key) }
      for binding in try #require(KeyBook.screens.first { $0.name == name }).bindings
      where ActionRoles.role(of: binding.action) > role {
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
          player.shows("this \(ActionRoles.role(of: binding.action).requirement); you are alice"), "\(binding.action)")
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
