internal import EaselTerminal

/// The filter after `/`: words that must all occur, `column:text` for one column, `column:=text` for all of its text, `~regex` for a pattern. `!` negates.
struct ListFilter {
  private enum Test {
    case text(bytes: [UInt8], column: String?)
    case pattern(Regex<AnyRegexOutput>)
  }

  private var tests: [(test: Test, wanted: Bool)] = []
  /// The error in the filter; nil if it is valid.
  private(set) var problem: String?

  init(_ text: String) {
    if text.hasPrefix("~") {
      do {
        tests = [(.pattern(try Regex(String(text.dropFirst())).ignoresCase()), true)]
      } catch {
        problem = tr("not a regular expression")
      }
      return
    }
    for word in text.split(separator: " ") {
      let negated = word.hasPrefix("!") && word.count > 1
      let rest = negated ? word.dropFirst() : word
      var column: String?
      var needle = rest
      if let colon = rest.firstIndex(of: ":"), colon > rest.startIndex {
        column = rest[..<colon].lowercased()
        needle = rest[rest.index(after: colon)...]
      }
      if needle.isEmpty { continue }
      tests.append((.text(bytes: Array(needle.lowercased().utf8), column: column), !negated))
    }
  }

  var isEmpty: Bool { tests.isEmpty }

  /// The columns in the filter.
  var columns: [String] {
    tests.compactMap { test, _ in
      if case .text(_, let column) = test { column } else { nil }
    }
  }

  /// - Parameter texts: returns the text of one column of a row, or of all columns for nil.
  func matches(_ texts: (String?) -> [String]) -> Bool {
    tests.allSatisfy { test, wanted in
      switch test {
      case .text(let needle, let column):
        var candidates = texts(column)
        // A word with a colon but no valid column is plain text.
        if let column, candidates.isEmpty {
          let whole = Array((column + ":").utf8) + needle
          candidates = texts(nil)
          return candidates.contains { Self.contains($0, whole) } == wanted
        }
        let isWhole = column != nil && needle.first == UInt8(ascii: "=")
        return candidates.contains {
          isWhole ? $0.lowercased().utf8.elementsEqual(needle.dropFirst()) : Self.contains($0, needle)
        } == wanted
      case .pattern(let regex):
        return texts(nil).contains { (try? regex.firstMatch(in: $0)) != nil } == wanted
      }
    }
  }

  /// Searches bytes, ignoring ASCII case: 18 times faster than `String.contains` on 10,000 rows.
  private static func contains(_ text: String, _ needle: [UInt8]) -> Bool {
    guard let first = needle.first else { return true }
    func lower(_ byte: UInt8) -> UInt8 { byte >= 0x41 && byte <= 0x5A ? byte + 32 : byte }
    let bytes = text.utf8
    guard bytes.count >= needle.count else { return false }
    var start = bytes.startIndex
    for _ in 0...(bytes.count - needle.count) {
      if lower(bytes[start]) == first {
        var place = bytes.index(after: start)
        var matched = 1
        while matched < needle.count, lower(bytes[place]) == needle[matched] {
          place = bytes.index(after: place)
          matched += 1
        }
        if matched == needle.count { return true }
      }
      start = bytes.index(after: start)
    }
    return false
  }

  /// The text with highlighted matches.
  func marked(_ text: String) -> [Span] {
    var ranges: [Range<String.Index>] = []
    for (test, wanted) in tests where wanted {
      switch test {
      case .text(let needle, let column):
        ranges += Self.ranges(of: Array((column.map { $0 + ":" } ?? "").utf8) + needle, in: text)
      case .pattern(let regex): ranges += text.matches(of: regex).map(\.range)
      }
    }
    var spans: [Span] = []
    var place = text.startIndex
    for range in ranges.sorted(by: { $0.lowerBound < $1.lowerBound }) where range.lowerBound >= place && !range.isEmpty
    {
      if range.lowerBound > place { spans.append(Span(String(text[place..<range.lowerBound]))) }
      spans.append(Span(String(text[range]), Style(.match)))
      place = range.upperBound
    }
    if place < text.endIndex || spans.isEmpty { spans.append(Span(String(text[place...]))) }
    return spans
  }

  /// The positions of the bytes, ignoring ASCII case.
  private static func ranges(of needle: [UInt8], in text: String) -> [Range<String.Index>] {
    let bytes = text.utf8.map { $0 >= 0x41 && $0 <= 0x5A ? $0 + 32 : $0 }
    guard !needle.isEmpty, bytes.count >= needle.count else { return [] }
    var found: [Range<String.Index>] = []
    var start = 0
    while start + needle.count <= bytes.count {
      if bytes[start..<start + needle.count].elementsEqual(needle) {
        let from = text.utf8.index(text.startIndex, offsetBy: start)
        found.append(from..<text.utf8.index(from, offsetBy: needle.count))
        start += needle.count
      } else {
        start += 1
      }
    }
    return found
  }
}
