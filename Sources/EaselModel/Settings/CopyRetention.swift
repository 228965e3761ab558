/// How the copies of one site are named, and which of them a target keeps. Other files there are never touched.
package struct CopyRetention: Sendable {
  /// Where control planes keep them.
  package static let hostFolder = "/var/lib/easel-copies"
  private static let suffix = ".backup"

  private let prefix: String

  package init(of site: Site) {
    let name = site.name.prefix(40).map { $0.isASCII && ($0.isLetter || $0.isNumber) ? $0 : "-" }
    prefix = "easel-\(String(name))-\(site.uid.text.prefix(8))-"
  }

  /// `easel-lyon-1a2b3c4d-20260131T093000.000Z.backup`: FAT allows no colon.
  package func name(at time: Timestamp) -> String {
    prefix + time.description.filter { !"-:".contains($0) } + Self.suffix
  }

  private func isCopy(_ name: some StringProtocol) -> Bool {
    let time = name.dropFirst(prefix.count).dropLast(Self.suffix.count)
    return name.hasPrefix(prefix) && name.hasSuffix(Self.suffix) && time.count == 20
      && time.allSatisfy("0123456789T.Z".contains)
  }

  package func isPartial(_ name: String) -> Bool { name.hasSuffix(".partial") && isCopy(name.dropLast(8)) }

  /// Kept are the new copy, the newest 3, and the newest of each of the last 7 days and 6 months that have one. So neither a long time
  /// without copies nor a wrong clock empties a target.
  package func outdated(among names: [String], after new: String) -> [String] {
    let all = Set(names.filter(isCopy) + [new]).sorted(by: >)
    let kept = Self.kept(among: all, prefixLength: prefix.count, until: new)
    return all.filter { !kept.contains($0) }
  }

  /// - Parameters:
  ///   - names: in each, a time follows the prefix.
  ///   - present: a name with the present time.
  static func kept(among names: [String], prefixLength: Int, until present: String) -> Set<String> {
    let all = names.sorted(by: >)
    var kept: Set<String> = []
    // Either they or the new one have a wrong date, so copies from the future take no slots from the others.
    for group in [all.filter { $0 > present }, all.filter { $0 <= present }] {
      for (digits, count) in [(20, 3), (8, 7), (6, 6)] {
        var periods: Set<Substring> = []
        kept.formUnion(group.filter { periods.insert($0.prefix(prefixLength + digits)).inserted }.prefix(count))
      }
    }
    return kept
  }

  /// The folder with a repository of restic for each cluster.
  package var volumeFolder: String { prefix + "volumes" }
}
