import EaselEngine
import EaselModel
import EaselPlans
import EaselSimulation
import Testing

/// The content that a change fetches follows the hosts that it takes.
@Suite struct ArchitectureTests {
  /// h3 is arm64, and the site has content only for amd64.
  private func fetches(downloads: Site.Downloads? = nil, _ edit: (inout Cluster.Spec) -> Void) throws -> [String] {
    let scene = try Scene(hosts: 4)
    try scene.create(1, 1)
    var records = try scene.site.store.read { try $0.records(.host, scope: nil) }.compactMap { $0.as(Host.self) }
    var site = try scene.site.snapshot()
    for index in records.indices where records[index].name == "h3" {
      records[index].status.inventory = SimulatedHost(uid: "host-3", name: "h3", address: "").observation.inventory
      records[index].status.inventory?.architecture = "aarch64"
    }
    site.hosts = Objects(records)
    site.site.spec.downloads = downloads ?? site.site.spec.downloads
    let admitted = try Admission.admit(
      scene.change("edge", edit), as: Actor(name: "alice"), in: site, content: ContentIndex.synthetic(),
      now: scene.site.now,
      newUID: { "new" })
    return admitted.writes.compactMap { $0.as(Operation.self) }.flatMap { $0.spec.fetches ?? [] }
  }

  @Test func `a first host of another architecture makes the site fetch its content`() throws {
    #expect(try fetches { ($0.pools[0].replicas, $0.pools[0].hosts) = (2, ["h3"]) } == ["v1.31.4-arm64"])
    #expect(try fetches { ($0.controlPlane.replicas, $0.controlPlane.hosts) = (3, ["h3", "h4"]) } == ["v1.31.4-arm64"])
  }

  @Test func `a free host that is not taken needs nothing`() throws {
    #expect(try fetches { $0.pools[0].replicas = 2 } == [])
  }

  @Test func `without downloads, the refusal names the architecture`() throws {
    let error = try #require(throws: EaselError.self) {
      try fetches(downloads: .forbid) { ($0.pools[0].replicas, $0.pools[0].hosts) = (2, ["h3"]) }
    }
    #expect(error.message.contains("for arm64") && error.advice.contains("content pull v1.31.4 --arch arm64"))
  }
}
