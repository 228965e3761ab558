/// A weekly span of local time: `Sat 02:00-05:00`, `Mon-Fri 22:00-04:00` or `daily 03:00-04:00`. The days are those on which it opens.
package struct MaintenanceWindow: TextCodable, Sendable, Hashable {
  package static let expectedText =
    "a window of at least 30 minutes, such as \"Sat 02:00-05:00\" or \"Mon-Fri 22:00-04:00\""
  static let dayNames = ["Monday", "Tuesday", "Wednesday", "Thursday", "Friday", "Saturday", "Sunday"]

  /// Monday is 0.
  private(set) var days: Set<Int> = []
  /// Minutes after the midnight with which its day begins.
  let minutes: Range<Int>
  package let description: String

  package init?(_ text: String) {
    let plain = text.lowercased().replacing("\u{2013}", with: "-").filter { !$0.isWhitespace }
    let names = plain.prefix { !$0.isNumber }
    let times = plain.dropFirst(names.count).split(separator: "-", omittingEmptySubsequences: false).map(Self.minute)
    guard times.count == 2, let start = times[0], let end = times[1], start < 1440, start != end else { return nil }
    minutes = start..<(end > start ? end : end + 1440)
    guard minutes.count >= 30 else { return nil }
    for span in (names == "daily" ? "mon-sun" : names).split(separator: ",", omittingEmptySubsequences: false) {
      let ends = span.split(separator: "-", omittingEmptySubsequences: false).map { word in
        Self.dayNames.firstIndex { word.count >= 3 && $0.lowercased().hasPrefix(word) }
      }
      guard ends.count <= 2, let first = ends[0], let last = ends[ends.count - 1] else { return nil }
      days.formUnion((first...(last < first ? last + 7 : last)).map { $0 % 7 })
    }
    description = text.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  private static func minute(_ text: Substring) -> Int? {
    let parts = text.split(separator: ":", omittingEmptySubsequences: false)
    guard parts.count == 2, parts[1].count == 2, let hour = UInt8(parts[0]), let minute = UInt8(parts[1]), minute < 60,
      (hour, minute) <= (24, 0)
    else { return nil }
    return Int(hour) * 60 + Int(minute)
  }
}
