/// The versions of a chart that a dependency allows, in Helm's notation: `1.2.3`, `1.x`, `~1.2`, `^1.2.3`, `>=1.2 <2`, `1.2 - 1.4`,
/// and alternatives with `||`.
struct VersionRange {
  /// With the numbers that are given: `1.x` has one.
  private struct Version {
    var numbers: [Int]
    var prerelease: [Substring]

    init?(_ text: Substring) {
      let parts = text.drop { $0 == "v" }.prefix { $0 != "+" }.split(separator: "-", maxSplits: 1)
      guard let core = parts.first?.split(separator: ".", omittingEmptySubsequences: false), core.count <= 3 else {
        return nil
      }
      let given = core.prefix { !["x", "X", "*"].contains($0) }
      numbers = given.compactMap { Int($0) }
      prerelease = parts.count > 1 ? parts[1].split(separator: ".") : []
      guard numbers.count == given.count else { return nil }
    }

    var padded: [Int] { numbers + Array(repeating: 0, count: 3 - numbers.count) }

    func precedes(_ other: Version) -> Bool {
      if padded != other.padded { return padded.lexicographicallyPrecedes(other.padded) }
      if prerelease.isEmpty || other.prerelease.isEmpty { return !prerelease.isEmpty }
      return prerelease.lexicographicallyPrecedes(other.prerelease) { a, b in
        switch (Int(a), Int(b)) {
        case (let a?, let b?): a < b
        case (nil, nil): a < b
        case (let number, _): number != nil
        }
      }
    }
  }

  private let text: String
  private var alternatives: [[(operation: Substring, version: Version)]] = []

  init(_ text: String) {
    self.text = text
    for alternative in (text.isEmpty ? "*" : text).split(separator: "||") {
      var words = alternative.split { $0 == " " || $0 == "," }
      if words.count == 3, words[1] == "-" { words = [">=", words[0], "<=", words[2]] }
      var (terms, operation) = ([(operation: Substring, version: Version)?](), Substring())
      for word in words {
        let sign = word.prefix { "<>=!~^".contains($0) }
        operation += sign
        if sign.count == word.count { continue }
        terms.append(Version(word.dropFirst(sign.count)).map { (operation, $0) })
        operation = ""
      }
      if !terms.contains(where: { $0 == nil }) { alternatives.append(terms.compactMap(\.self)) }
    }
  }

  /// Whether it is one full version.
  var isExact: Bool { Version(text[...])?.numbers.count == 3 && !text.contains(" ") }

  func newest(of versions: [String]) -> String? {
    if versions.contains(text) { return text }
    let allowed = versions.compactMap { text in Version(text[...]).flatMap { allows($0) ? (text, $0) : nil } }
    return allowed.max { $0.1.precedes($1.1) }?.0
  }

  private func allows(_ version: Version) -> Bool {
    alternatives.contains { terms in
      (version.prerelease.isEmpty || terms.contains { !$0.version.prerelease.isEmpty })
        && terms.allSatisfy { Self.satisfies(version, $0.operation, $0.version) }
    }
  }

  private static func satisfies(_ version: Version, _ operation: Substring, _ bound: Version) -> Bool {
    func shares(_ count: Int) -> Bool { version.padded.starts(with: bound.numbers.prefix(count)) }
    let isEqual = shares(3) && (bound.numbers.count < 3 || version.prerelease == bound.prerelease)
    let isBelow = version.precedes(bound)
    switch operation {
    case "", "=": return isEqual
    case "!=": return !isEqual
    case ">": return !isBelow && !isEqual
    case ">=", "=>": return !isBelow
    case "<": return isBelow
    case "<=", "=<": return isBelow || isEqual
    case "~", "~>": return !isBelow && shares(2)
    case "^": return !isBelow && shares((bound.numbers.firstIndex { $0 != 0 } ?? 2) + 1)
    default: return false
    }
  }
}
