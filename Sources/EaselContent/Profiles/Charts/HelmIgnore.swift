internal import EaselModel
internal import Glibc

/// The rules of a `.helmignore`, as Helm applies them (`pkg/ignore`).
struct HelmIgnore {
  private struct Rule {
    var pattern: String
    var isNegated: Bool
    var onlyFolders: Bool
    var matchesName: Bool
  }

  private var rules: [Rule] = []

  init(_ text: String, file: String) throws {
    let lines = (text + "\ntemplates/.?*").drop { $0 == "\u{feff}" }.split(
      omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (index, line) in lines.map(\.trimmed).enumerated() where !line.isEmpty && !line.hasPrefix("#") {
      guard !line.contains("**") else {
        throw EaselError(
          .usage, .invalidChart, "Helm does not support ** here", advice: "use *", file: file, line: index + 1)
      }
      let pattern = line.dropFirst(line.hasPrefix("!") ? 1 : 0).dropLast(line.hasSuffix("/") ? 1 : 0)
      rules.append(
        Rule(
          pattern: String(pattern.dropFirst(pattern.hasPrefix("/") ? 1 : 0)), isNegated: line.hasPrefix("!"),
          onlyFolders: line.hasSuffix("/"), matchesName: !pattern.contains("/")))
    }
  }

  /// - Parameter path: below the chart's folder.
  func ignores(_ path: String, isFolder: Bool) -> Bool {
    let name = String(path.split(separator: "/").last ?? "")
    // Unlike in git, a negated rule ignores everything that it does not match.
    return rules.contains { rule in
      let matches =
        (isFolder || !rule.onlyFolders) && fnmatch(rule.pattern, rule.matchesName ? name : path, FNM_PATHNAME) == 0
      return matches != rule.isNegated
    }
  }
}
