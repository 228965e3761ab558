import EaselAppliance
import EaselFiles
import EaselHosts
import EaselModel
import EaselSimulation
import Testing

@testable import EaselFleet

struct FleetRuleTests {
  private let now = Timestamp(milliseconds: 1_800_000_000_000)

  private func value(_ random: inout RandomSource, depth: Int = 2) -> JSON {
    var object: JSON = ["fixed": 0]
    for key in ["a", "b"] where random.chance() < 0.7 { object[key] = .int(random.below(2)) }
    guard depth > 0 else { return object }
    if random.chance() < 0.7 { object.inner = value(&random, depth: depth - 1) }
    object.pools = .array(
      ["x", "y"].filter { _ in random.chance() < 0.8 }.map { ["name": .string($0), "size": .int(random.below(2))] })
    return object
  }

  @Test func `a merge takes what the order has changed, and keeps all else`() {
    var random = RandomSource(seed: 1)
    for _ in 0..<500 {
      let (own, old, new) = (value(&random), value(&random), value(&random))
      let merged = own.taking(new, where: old, differsFrom: new)
      #expect(
        old.taking(new, where: old, differsFrom: new) == new
          && merged.taking(new, where: old, differsFrom: new) == merged)
      #expect(old.differences(to: new).isEmpty == (old == new))
      let fields: [(JSON) -> JSON] = [
        { $0.a }, { $0.inner.inner.b }, { $0.pools.array?.first { $0.name == "y" } ?? .null },
      ]
      for field in fields { #expect(field(merged) == field(field(old) == field(new) ? own : new)) }
    }
  }

  @Test func `no damaged report is believed, and a large one is cut to the limit`() throws {
    let key = Ed25519Key(from: [1], purpose: "test")
    var (report, random) = (SiteReport(fleet: "f", site: "lyon", key: key.publicKey, at: now), RandomSource(seed: 1))
    let commit = try SignedReport(report, key: key).commit
    #expect(try SignedReport(commit: commit).report == report)
    for index in commit.indices {
      var damaged = commit
      damaged[index] ^= UInt8(1 + random.below(255))
      for bytes in [damaged, Array(commit[..<index])] {
        #expect((try? SignedReport(commit: bytes).report) ?? report == report)
      }
    }
    report.content = (0..<5000).map { String(repeating: "\($0)", count: 50) }
    #expect(try !SignedReport(commit: SignedReport(report, key: key).commit).report.content.isEmpty)
    let sealed = try #require(Ed25519Key.seal([7], for: key.publicKey))
    #expect(key.open(sealed) == [7] && Ed25519Key(from: [2], purpose: "test").open(sealed) == nil)
  }

  @Test func `waves have each site once`() throws {
    #expect(try Rollout.sizes("1, 10%,100%", total: 200) == [1, 19, 180])
    for text in ["", "0", "1,,2", "101%", "-1", "1.5%", "100%,1", "50%,10%", "20,5"] {
      #expect(throws: EaselError.self) { try Rollout.sizes(text, total: 9) }
    }
    var random = RandomSource(seed: 1)
    for total in 1...300 {
      let numbers = (0...random.below(4)).map { _ in 1 + random.below(99) }.sorted()
      let steps = numbers.map { "\($0)\(random.chance() < 0.5 ? "%" : "")" }
      let sizes = try Rollout.sizes(steps.joined(separator: ","), total: total)
      #expect(sizes.reduce(0, +) == total && !sizes.contains(0))
    }
  }

  /// A letter for each site of the released waves: healthy, waiting, silent, by stick, on hold, refused, unhealthy after it, or dead in it.
  private func status(_ waves: String, budget: Int) throws -> RolloutStatus {
    var view = FleetView(id: "f", settings: FleetSettings(name: "shops"))
    let names = (waves + " w").split(separator: " ").map { wave in
      wave.map { letter in
        var report = SiteReport(
          fleet: "f", site: "s\(view.sites.count)", key: "k", at: "sd".contains(letter) ? .zero : now)
        (report.order.digest, report.byStick) = ("wsb".contains(letter) ? "old" : "new", letter == "b")
        report.order.state = ["o": .held, "r": .refused, "d": .applying][letter] ?? .applied
        report.clusters = [
          .init(
            name: "edge", uid: "", phase: "", version: KubernetesVersion("hu".contains(letter) ? "v1.36.1" : "v1.35.1"),
            profiles: [])
        ]
        report.findings = letter == "u" ? [.init(cause: "DiskFull", severity: "warning", summary: "")] : []
        view.sites.append(FleetSite(name: report.site, key: "k", digest: "new", report: .init(report, receivedAt: now)))
        return report.site
      }
    }
    view.rollout = Rollout(
      target: .init(version: KubernetesVersion("v1.36.1")), maxFailures: budget, released: names.count - 1, waves: names
    )
    return try #require(RolloutStatus(of: view, now: now))
  }

  @Test func `a rollout counts healthy sites, stops at its budget, and waits for silent ones only in the first wave`()
    throws
  {
    let expected: [RolloutStatus.State: [String]] = [
      .ready: ["h", "h hs", "h s", "h hb", "h ho", "h hr"], .waiting: ["s", "hs", "hb", "o", "r", "h hw", "h b"],
      .stopped: ["h ru", "u hd"],
    ]
    for (state, cases) in expected {
      for waves in cases { #expect(try status(waves, budget: 1).state == state, "\(waves)") }
    }
    var random = RandomSource(seed: 1)
    for _ in 0..<300 {
      let waves = (0...random.below(2)).map { _ in
        String((0...random.below(3)).map { _ in Array("hhhhwsborud")[random.below(11)] })
      }.joined(separator: " ")
      let budget = random.below(3)
      let status = try status(waves, budget: budget)
      #expect((status.state == .stopped) == (waves.count(where: "rud".contains) > budget), "\(waves)")
      #expect(
        status.sites.count { $0.result == .healthy } == waves.count { $0 == "h" }
          && (status.state != .ready || waves.contains("h")), "\(waves)")
    }
  }

  @Test(arguments: ["ext::sh -c id", "--upload-pack=id", "git://host/x", "a\nb", ""])
  func `an address cannot name a program`(url: String) {
    #expect(throws: EaselError.self) { try RemoteAddress(ofRepository: url) }
  }

  @Test func `box.yaml names a fleet only for a site`() throws {
    let folder = try TemporaryFolder()
    func read(_ text: String) throws -> BoxAnswers {
      try BoxAnswers.read(folder.write("box.yaml", Array("password: long enough\n\(text)".utf8)))
    }
    let entry = "fleet: {url: \"git@host:shops\", name: lyon, id: 01234567890123456789}"
    #expect(
      try read("site: true\n" + entry).fleet
        == FleetEntry(url: "git@host:shops", name: "lyon", id: "01234567890123456789"))
    for text in [entry, "site: true\nfleet: {name: Lyon}"] { #expect(throws: EaselError.self) { try read(text) } }
  }
}
