/// The unit of an option that takes a time. Such an option reads `90`, `30m` and `1h30m`.
enum TimeUnit: String, Sendable, CaseIterable {
  case days, hours, minutes, seconds

  var length: Int {
    switch self {
    case .days: 86_400
    case .hours: 3600
    case .minutes: 60
    case .seconds: 1
    }
  }

  private var symbol: Substring { rawValue.prefix(1) }

  /// The seconds of a time with units, the largest first; nil for any other text.
  static func seconds(in text: String) -> Int? {
    var rest = text[...]
    var total = 0
    for unit in allCases {
      // Twelve digits of days do not overflow.
      let digits = rest.prefix(12).prefix { $0.isASCII && $0.isNumber }
      guard let count = Int(digits), rest.dropFirst(digits.count).hasPrefix(unit.symbol) else { continue }
      total += count * unit.length
      rest = rest.dropFirst(digits.count + 1)
    }
    return rest.isEmpty && !text.isEmpty ? total : nil
  }

  /// How many of this unit a text means. Nil unless that is a whole number: a time is never rounded.
  func count(in text: String) -> Int? {
    Int(text) ?? Self.seconds(in: text).flatMap { $0.isMultiple(of: length) ? $0 / length : nil }
  }

  /// A count of this unit, in the largest unit that keeps it whole.
  func text(_ count: Int) -> String {
    let unit = Self.allCases.first { $0.length >= length && count.isMultiple(of: $0.length / length) } ?? self
    return count == 0 ? "0" : "\(count / (unit.length / length))\(unit.symbol)"
  }
}
