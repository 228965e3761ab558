import EaselContent
import EaselModel
import EaselSiteAPI
import Testing

/// The simulated site shows what a real one does, without a network.
struct SampleSiteTests {
  @Test func `the sample keeps its shop, agrees about its load, rolls out a profile and restores a volume`()
    async throws
  {
    let site = try TestSite()
    try await site.output(of: "site init --simulated 4 --sample")
    try await site.output(of: "set cluster sample --label a=b")
    let pods = try await site.output(of: "get pods --cluster sample")
    #expect(pods.contains("cart-7d9c8") && pods.contains("2/2") && pods.contains("3/3"))
    try await site.output(of: "rollout profile observability@1.1.0 --yes --wait")
    try await site.output(of: "restore volume sample/shop/data-db-0 --yes --wait")
    try await site.output(of: "engine --until-idle")
    let client = try site.client(.inProcess, as: .administrator)
    let host = try #require(try client.snapshot().machines.first(named: "sample-workers-1")?.host?.name)
    let load = try client.send(GetMonitoring()).nodes["sample-workers-1"]
    #expect(try client.send(GetUsage(host: host)) == load?.usage)
  }

  @Test func `diagnose prints times as people read them, and check upgrade takes a minor`() async throws {
    let site = try TestSite()
    try await site.output(of: "site init --simulated 4 --sample")
    #expect(try await site.easel("check", "upgrade", "sample", "--version", "v1.38").status != 2)
    try await site.output(of: "host power-off host1 --yes --wait")
    let text = try await site.output(of: "diagnose sample")
    #expect(text.contains("HostDown") && text.firstMatch(of: /T\d\d:\d\d:\d\d/) == nil, "\(text)")
  }

  @Test func `a simulated kubeadm cluster is watched, forgotten, watched again and managed`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    #expect(try await site.output(of: "adopt cluster old --via old-cp --dry-run").contains("no real host"))
    for line in [
      "adopt cluster old --via old-cp", "forget cluster old", "adopt cluster old --via host1",
      "adopt cluster old --manage",
    ] {
      try await site.output(of: line + " --yes --wait")
    }
    let cluster = try #require(try site.client(.inProcess, as: .administrator).snapshot().clusters.first)
    #expect(!cluster.isWatched && cluster.status.phase == .running && cluster.status.workersReady == 2)
  }

  @Test func `packs become placeholders without a download, which a real site refuses`() async throws {
    let site = try await TestSite.simulated(hosts: 1)
    let real = try TestSite()
    try await real.output(of: "site init")
    for each in [site, real] { try await each.output(of: "site set --downloads forbid") }
    try await site.output(of: "create profile mine --pack cert-manager --pack local-path --to \(site.path)/mine")
    let imported = try await site.easel("apply", "-f", "\(site.path)/mine", "--yes")
    #expect(imported.status == 0 && imported.errors.contains("uses a placeholder"), "\(imported.errors)")
    #expect(try await real.easel("apply", "-f", "\(site.path)/mine", "--yes").status != 0)
    let stored = try site.client(.inProcess, as: .administrator).send(GetProfile(name: "mine@1.0.0")).profiles[0]
    let profile = Profile(metadata: Metadata(name: "mine@1.0.0", uid: "mine", createdAt: .zero), spec: stored)
    try ProfileDraft(profile, version: "1.0.1", sources: ProfileSources()).write(to: "\(site.path)/copy")
    let refused = try await real.easel("apply", "-f", "\(site.path)/copy", "--yes")
    #expect(refused.status == 3 && refused.errors.contains("placeholder from a simulated site"), "\(refused.errors)")
  }
}
