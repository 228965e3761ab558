internal import EaselModel

/// The format of times, sizes and counts on all screens.
enum Words {
  /// A duration in at most two units: `8s`, `4m12s`, `3h05m`, `12d`.
  static func duration(_ seconds: Double) -> String { seconds.asElapsed }

  /// Seconds after which an observation is stale: several were missed.
  static let oldAfter = 180.0

  /// An age; seconds are rounded to tens, so that an idle screen does not change.
  static func age(_ time: Timestamp?, at now: Timestamp) -> String {
    guard let time else { return "-" }
    let seconds = max(0, now.seconds(since: time))
    switch seconds {
    case ..<60: return "\(Int(seconds / 10) * 10)s"
    case ..<3600: return "\(Int(seconds / 60))m"
    case ..<86_400: return "\(Int(seconds / 3600))h\(Int(seconds / 60) % 60)m"
    default: return "\(Int(seconds / 86_400))d"
    }
  }

  /// `09:41:07`, in the chosen time zone.
  static func clock(_ time: Timestamp) -> String { TimeWords.current.clock(time) }

  /// `09:41:07 UTC`.
  static func clockAndZone(_ time: Timestamp) -> String { TimeWords.current.clockAndZone(time) }

  /// `2026-01-31 09:41:07`, in the chosen time zone.
  static func moment(_ time: Timestamp?) -> String { time.map(TimeWords.current.moment) ?? "-" }

  /// `2026-01-31 09:41:07 UTC`.
  static func momentAndZone(_ time: Timestamp?) -> String { time.map(TimeWords.current.momentAndZone) ?? "-" }

  /// A text of the engine, with its times (`2026-01-31T09:41:07.300Z`) in the chosen time zone.
  static func prose(_ text: String) -> String {
    guard text.utf8.contains(UInt8(ascii: "Z")) else { return text }
    return text.split(separator: " ", omittingEmptySubsequences: false).map { word in
      guard let start = word.firstIndex(where: \.isNumber), let end = word.lastIndex(of: "Z"), start < end,
        let time = Timestamp(String(word[start...end]))
      else {
        return String(word)
      }
      return word[..<start] + momentAndZone(time) + word[end...].dropFirst()
    }.joined(separator: " ")
  }

  /// A size in binary units: `512 MiB`, `15.6 GiB`.
  static func bytes(_ count: Int64) -> String { count.asBytes }

  /// Converts identifiers to words: `createCluster` to `create cluster`, `DiskFull` to `disk full`.
  static func reason(_ camel: String) -> String {
    var text = ""
    var previousWasUpper = true
    for character in camel {
      if character.isUppercase, !previousWasUpper { text += " " }
      previousWasUpper = character.isUppercase
      text += character.lowercased()
    }
    return text
  }
}
