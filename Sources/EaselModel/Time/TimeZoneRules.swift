import FoundationEssentials
import Synchronization

/// The offsets of a time zone, from its file in the system's database (RFC 8536).
///
/// libc converts only to the zone of the whole process, and Foundation needs ICU for zones.
package struct TimeZoneRules: Sendable {
  /// In order; times and offsets are in seconds.
  private var transitions: [(at: Int64, offset: Int64)] = []
  /// For times after the last transition.
  private var rule = PosixTimeZone()

  private static let cache = Mutex(["UTC": TimeZoneRules()])

  /// Nil for a zone that the system does not have. A process reads each file once.
  package static func named(_ name: String) -> TimeZoneRules? {
    guard name.allSatisfy({ $0.isLetter || $0.isNumber || "/_+-".contains($0) }) else { return nil }
    return cache.withLock { cache in
      if cache[name] == nil, let data = try? Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/\(name)")) {
        cache[name] = TimeZoneRules(Array(data))
      }
      return cache[name]
    }
  }

  /// The names of the system's zones, in order; empty without its database.
  package static let names: [String] = {
    guard let table = try? Data(contentsOf: URL(filePath: "/usr/share/zoneinfo/zone.tab")) else { return [] }
    let rows = String(decoding: table, as: UTF8.self).split(separator: "\n").filter { !$0.hasPrefix("#") }
    return ["UTC"] + rows.compactMap { $0.split(separator: "\t").dropFirst(2).first.map(String.init) }.sorted()
  }()

  /// The zones that a text such as `Paris` or `new york` may mean.
  package static func names(like text: String) -> [String] {
    guard let city = text.lowercased().replacing(" ", with: "_").split(separator: "/").last else { return [] }
    let exact = names.filter { $0.lowercased().split(separator: "/").last == city }
    return exact.isEmpty ? names.filter { $0.lowercased().contains(city) } : exact
  }

  private init() {}

  /// Skips the block with 32-bit times, which every file begins with.
  package init?(_ bytes: [UInt8]) {
    func number(at start: Int, size: Int) -> Int64 {
      bytes.dropFirst(start).prefix(size).reduce(0) { $0 << 8 | Int64($1) }
    }
    func end(ofBlockAt start: Int, timeSize: Int) -> Int {
      [1, 1, timeSize + 4, timeSize + 1, 6, 1].enumerated().reduce(start + 44) {
        $0 + $1.element * Int(number(at: start + 20 + 4 * $1.offset, size: 4))
      }
    }
    let block = end(ofBlockAt: 0, timeSize: 4)
    let footer = String(decoding: bytes.dropFirst(end(ofBlockAt: block, timeSize: 8)), as: UTF8.self)
    guard bytes.starts(with: "TZif".utf8), let rule = PosixTimeZone(footer.filter { $0 != "\n" }) else { return nil }
    let (count, times) = (Int(number(at: block + 32, size: 4)), block + 44)
    self.rule = rule
    transitions = (0..<count).map { index in
      let type = times + 9 * count + 6 * Int(bytes[times + 8 * count + index])
      return (number(at: times + 8 * index, size: 8), Int64(Int32(truncatingIfNeeded: number(at: type, size: 4))))
    }
  }

  /// Seconds east of UTC, at a time in seconds since 1970.
  package func offset(at time: Int64) -> Int64 {
    guard let next = transitions.firstIndex(where: { $0.at > time }) else { return rule.offset(at: time) }
    return transitions[max(0, next - 1)].offset
  }

  /// The first time at which a clock shows a local time or a later one.
  func time(ofLocal local: Int64) -> Int64 {
    var time = local - max(offset(at: local - 86_400), offset(at: local + 86_400))
    while time + offset(at: time) < local { time += 60 }
    return time
  }
}

/// A rule such as `CET-1CEST,M3.5.0,M10.5.0/3` (tzset(3)).
private struct PosixTimeZone {
  private var standard: Int64 = 0
  private var summer: Int64 = 0
  /// The start and the end of summer time; none if the zone has none.
  private var changes: [(month: Int64, week: Int64, weekday: Int64, seconds: Int64)] = []

  init() {}

  init?(_ text: String) {
    let parts = text.split(separator: ",")
    let offsets = (parts.first ?? "").split(separator: "<").flatMap {
      $0.split(separator: ">", omittingEmptySubsequences: false).last?.split(whereSeparator: \.isLetter) ?? []
    }.map { -Self.seconds($0) }
    guard let first = offsets.first, parts.count == 1 || parts.count == 3 else { return nil }
    (standard, summer) = (first, offsets.dropFirst().first ?? first + 3600)
    for part in parts.dropFirst() {
      let halves = part.dropFirst().split(separator: "/")
      guard let date = halves.first?.split(separator: ".").compactMap({ UInt8($0).map(Int64.init) }), date.count == 3
      else { return nil }
      changes.append((date[0], date[1], date[2], halves.dropFirst().first.map(Self.seconds) ?? 7200))
    }
  }

  private static func seconds(_ text: Substring) -> Int64 {
    let size = zip(text.split(separator: ":"), [3600, 60, 1]).map { abs(Int64(Int16($0) ?? 0)) * $1 }.reduce(0, +)
    return text.hasPrefix("-") ? -size : size
  }

  func offset(at time: Int64) -> Int64 {
    guard !changes.isEmpty else { return standard }
    let year = civil(fromDays: time / 86_400).0
    let times = zip(changes, [standard, summer]).map { change, before -> Int64 in
      let first = days(year: year, month: change.month, day: 1)
      // The first day of 1970 was a Thursday. The fifth week is the last one.
      var day = first + (change.weekday + 7 - (first + 4) % 7) % 7 + 7 * (change.week - 1)
      if civil(fromDays: day).1 != change.month { day -= 7 }
      return day * 86_400 + change.seconds - before
    }
    let isSummer = times[0] < times[1] ? (times[0]..<times[1]).contains(time) : !(times[1]..<times[0]).contains(time)
    return isSummer ? summer : standard
  }
}
