import EaselModel
import EaselSimulation
import FoundationEssentials
import Testing

/// Time zones and windows, against the C library's conversions through `date`.
@Suite struct WindowTests {
  private func local(_ times: [Int64], _ format: String, in zone: String) throws -> [Substring] {
    try Shell.sh(
      #"printf '@%s\n' $3 | TZ=$1 date -f - "+$2""#, zone, format, times.map(String.init).joined(separator: " ")
    ).split(separator: "\n")
  }

  /// The files list transitions until 2037, so later times test the rule at their end.
  @Test func everyZoneOfTheSystemAgrees() throws {
    let zones = try Shell.sh("grep -v '^#' /usr/share/zoneinfo/zone1970.tab | cut -f 3").split(separator: "\n").map(
      String.init)
    #expect(zones.count > 300)
    var random = RandomSource(seed: 1)
    for zone in zones {
      let rules = try #require(TimeZoneRules.named(zone), "\(zone)")
      let times = (0..<100).map { _ in 1_767_225_600 + Int64(random.below(900_000_000)) }
      let expected = try local(times, "%z", in: zone).compactMap { Int64($0) }.map { $0 / 100 * 3600 + $0 % 100 * 60 }
      #expect(times.map(rules.offset) == expected, "\(zone)")
    }
  }

  @Test func aDamagedZoneFileIsRefusedOrReadWithoutACrash() throws {
    let bytes = Array(try Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/Europe/Berlin")))
    var random = RandomSource(seed: 2)
    for _ in 0..<300 {
      #expect(TimeZoneRules(Array(bytes.prefix(random.below(bytes.count - 40)))) == nil)
      var changed = bytes
      changed[random.below(bytes.count)] = UInt8(random.below(256))
      _ = TimeZoneRules(changed)?.offset(at: 4_000_000_000)
    }
  }

  /// Each half hour of the three days around a change of summer time.
  @Test(arguments: [
    ("Europe/Berlin", "2026-03-28"), ("Europe/Berlin", "2026-10-24"), ("America/New_York", "2040-03-10"),
    ("Australia/Sydney", "2040-03-30"),
    ("America/Santiago", "2040-09-01"),
  ])
  func aWindowIsOpenWhileTheWallClockIsInIt(zone: String, day: String) throws {
    let start = try #require(Timestamp("\(day)T00:00:00Z")).milliseconds / 1000
    let times = (0..<144).map { start + $0 * 1800 }
    let hours = try local(times, "%u %k", in: zone).map { $0.split(separator: " ").compactMap { Int($0) } }.map {
      ($0[0] - 1) * 24 + $0[1]
    }
    var random = RandomSource(seed: 3, for: zone)
    for _ in 0..<20 {
      let (first, length) = (140 + random.below(10), 1 + random.below(5))
      var maintenance = Cluster.Maintenance()
      maintenance.timeZone = zone
      maintenance.windows = [
        try #require(MaintenanceWindow("\(first < 144 ? "Sat" : "Sun") \(first % 24):00-\((first + length) % 24):00"))
      ]
      let open = times.map { Timestamp(milliseconds: $0 * 1000) }.map {
        maintenance.nextStart(from: $0, lasting: 1800) == $0
      }
      #expect(open == hours.map((first..<first + length).contains), "\(maintenance.windowsText)")
    }
  }

  @Test func workStartsOnlyWhereItFits() throws {
    var maintenance = Cluster.Maintenance()
    maintenance.windows = ["thursday 1:00 \u{2013} 2:00", "Fri-Mon 23:00-24:00", "Sun, Tue 00:00-01:00"].compactMap {
      MaintenanceWindow($0)
    }
    let thursday = try #require(Timestamp("2026-01-01T01:45:00Z"))
    let starts = [900.0, 901, 7200, 7201].map {
      maintenance.nextStart(from: thursday, lasting: $0)?.description.prefix(16)
    }
    #expect(starts == ["2026-01-01T01:45", "2026-01-02T23:00", "2026-01-03T23:00", nil])
  }

  @Test(arguments: [
    "", "Sat", "02:00-05:00", "Sa 02:00-05:00", "Sat 02:00-02:10", "Sat 2-5", "Sat 02:00-25:00", "Sat, 02:00-05:00",
    "Sat 02:00-05:00 UTC",
  ])
  func aMalformedWindowIsRefused(text: String) { #expect(MaintenanceWindow(text) == nil) }
}
