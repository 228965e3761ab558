import EaselModel
import EaselTerminal
import Testing

@testable import EaselConsole

/// The create wizard applies the engine's rule for hosts.
struct EligibilityScenarios {
  @Test func `a host inside the pod network cannot be selected`() async throws {
    let site = PlaySite(hosts: 3)
    let host = try #require(try site.snapshot().hosts.first)
    let network = try #require(CIDR.canonical(of: host.spec.address + "/16"))
    let player = Player(site)
    await player.user.settle()
    await player.act("cluster.create")
    await player.chooseOwnHosts()
    await player.fill("name", "edge")
    await player.act("form.next")
    await player.fill("podCIDR", network.description)
    await player.act("form.next")
    await player.focus("controlHosts")
    #expect(player.shows("its address is inside \(network)"), "\(player.screen)")
    await player.press(.space)
    #expect(player.open.plainForm?.text(of: "controlHosts") == "")
  }
}
