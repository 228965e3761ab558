import EaselModel
import EaselSiteAPI
import EaselSimulation
import Testing

/// Properties of the version rule, on random sites.
struct VersionCatalogTests {
  private struct Sample {
    var site = Site.Spec()
    let local: [KubernetesVersion]
    let published: [KubernetesVersion]
    let allowed: KubernetesMinors?
    let current: KubernetesVersion

    init(seed: UInt64) {
      var random = RandomSource(seed: seed)
      let newest = KubernetesMinor.newest.number
      func number(_ range: ClosedRange<Int>) -> Int { Int.random(in: range, using: &random) }
      func version() -> KubernetesVersion {
        KubernetesVersion(major: 1, minor: newest + number(-5...1), patch: number(0...3))
      }
      local = (0..<number(0...5)).map { _ in version() }
      published = (0..<number(0...8)).map { _ in version() }
      let first = newest - number(0...5)
      allowed = number(0...3) == 0 ? nil : KubernetesMinors("v1.\(first)-v1.\(first + number(0...3))")
      current = version()
      site.downloads = Site.Downloads.allCases[number(0...2)]
    }

    var catalog: VersionCatalog {
      var catalog = VersionCatalog(local: local, site: site)
      catalog.record(published: published)
      return catalog
    }

    var downloadable: [KubernetesVersion] { site.downloads == .forbid ? [] : published }

    func fits(_ version: KubernetesVersion) -> Bool { version.isSupported && allowed?.contains(version) != false }
  }

  private func spec(at version: KubernetesVersion) -> Cluster.Spec {
    Cluster.Spec(profile: Cluster.ProfileReference(name: "kubeadm", version: "1"), kubernetesVersion: version)
  }

  @Test func `a new cluster gets the newest local version that fits, otherwise the minor nearest to the default`()
    throws
  {
    for seed in UInt64(1)...1000 {
      let sample = Sample(seed: seed)
      let minors = (0...99).filter { sample.fits(KubernetesVersion(major: 1, minor: $0, patch: 0)) }
      let minor = try #require(minors.last { $0 <= VersionTable.current.defaultMinor } ?? minors.first)
      let version = sample.local.filter(sample.fits).max() ?? sample.downloadable.filter { $0.minor == minor }.max()
      let expected: VersionCatalog.Selection = version.map { .version($0) } ?? .lookup(minor: minor)
      try #require(sample.catalog.proposal(allowed: sample.allowed) == expected, "seed \(seed)")
    }
  }

  @Test func `an upgrade fits, skips no minor, and downloads only if it must`() throws {
    for seed in UInt64(1)...1000 {
      let sample = Sample(seed: seed)
      func isReachable(_ version: KubernetesVersion) -> Bool {
        sample.fits(version) && version > sample.current && version.minor <= sample.current.minor + 1
      }
      let (local, remote) = (sample.local.filter(isReachable), sample.downloadable.filter(isReachable))
      let spec = spec(at: sample.current)
      let (all, best) = (Set(local + remote).sorted(), local.max() ?? remote.max())
      try #require(sample.catalog.upgrades(of: spec, allowed: sample.allowed) == all, "seed \(seed)")
      try #require(sample.catalog.upgradeProposal(for: spec, allowed: sample.allowed) == best, "seed \(seed)")
    }
  }

  @Test func `a simulated site has an upgrade for the version that it proposes`() throws {
    let catalog = VersionCatalog(
      local: VersionCatalog.simulatedVersions, site: Site.Spec(simulation: Site.Simulation()))
    let version = try #require(catalog.proposal(allowed: nil).version)
    #expect(catalog.upgradeProposal(for: spec(at: version), allowed: nil)?.minor == version.minor + 1)
  }
}
