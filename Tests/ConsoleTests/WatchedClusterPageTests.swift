import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// The pages of a cluster that Easel only watches.
struct WatchedClusterPageTests {
  private func player() async throws -> Player {
    var snapshot = Fixture.site.snapshot
    let index = try #require(snapshot.clusters.firstIndex { $0.name == "edge" })
    snapshot.clusters[index].spec.origin = Cluster.Origin()
    snapshot.clusters[index].status.watch = Cluster.Watch(limits: [])
    snapshot.clusters[index].status.operation = nil
    let player = Player(FrozenSite(SiteView(snapshot)), size: Size(width: 120, height: 60))
    await player.user.settle()
    await player.go("cluster edge")
    return player
  }

  @Test func `the actions name the reason why no change is possible`() async throws {
    let player = try await player()
    await player.press(.c("a"))
    #expect(player.user.app.menu?.items.first?.label == "Manage it")
    for label in ClusterActions.changes.map(\.help) + ["Restore a backup", "Delete the cluster"] {
      #expect(player.shows("\(label)  only watched"), "\(player.screen)")
    }
    #expect(player.shows("Back up etcd") && !player.shows("keys and volumes  only watched"))
    #expect(!player.shows("not in agent mode"))
  }

  @Test(arguments: Array("+u,DTe"))
  func `the key of a change opens no form`(key: Character) async throws {
    let player = try await player()
    await player.press(.c(key))
    #expect(player.shows("Easel only watches edge"), "\(player.screen)")
  }
}
