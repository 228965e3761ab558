import EaselModel
import EaselYAML

/// The files of a commit that look like orders, and that no site reads.
struct UnreadFiles {
  private let git: Git
  private let commit: String
  private let entries: [Git.TreeEntry]
  /// Of accepted sites, and of their groups.
  private let folders: Set<String>

  /// - Parameters:
  ///   - labels: of the sites as they are known.
  ///   - changed: the sites that may have others in this commit.
  init(at commit: String, in git: Git, labels: [[String: String]], changed: [String]) throws {
    self.git = git
    self.commit = commit
    entries = try git.tree(["-r", commit])
    let members = entries.map(\.path).filter { $0 == Order.folder(of: $0) + "/member.yaml" && $0.hasPrefix("sites/") }
    let current = try git.read(changed.map { "\(commit):\(Member.path(of: $0))" }).compactMap { bytes in
      bytes.flatMap { try? Member(bytes: $0, of: "").labels }
    }
    let groups = Set(labels + current).flatMap { Member.folders(of: "", labels: $0).dropLast() }
    folders = Set(members.map(Order.folder) + groups + ["groups/all"])
  }

  func warnings(changedSince base: String?) throws -> [String] {
    let changed = try base.map { Set(try git.changedPaths(from: $0, to: commit)) }
    var warnings: [String] = []
    var elsewhere: [Git.TreeEntry] = []
    for entry in entries where changed?.contains(entry.path) != false {
      let (path, folder) = (entry.path, Order.folder(of: entry.path))
      if path.hasPrefix(".") || path.contains("/.") || path.lowercased().hasSuffix(".md") { continue }
      if !path.hasPrefix("sites/"), !path.hasPrefix("groups/") {
        if !["profiles/", "content/", Rollout.folder].contains(where: path.hasPrefix) { elsewhere.append(entry) }
      } else if !folders.contains(folder) {
        let hint = suggestion(folder, among: folders.sorted()).map { " (\($0.text))" } ?? ""
        let reason = path.hasPrefix("sites/") ? "no such site is accepted" : "no site has that label"
        warnings.append("\(path) reaches no site: \(reason)\(hint)")
      } else if !Order.isDefinition(entry) {
        warnings.append("\(path) reaches no site: only files that end in .yaml, .yml or .json are read")
      }
    }
    for (entry, bytes) in zip(elsewhere, try git.read(elsewhere.prefix(1000).map(\.id)))
    where bytes.flatMap({ TextEncoding.text($0) })?.contains(Manifest.apiVersion) == true {
      warnings.append("\(entry.path) reaches no site: definitions belong in groups/all, groups/KEY=VALUE or sites/NAME")
    }
    return warnings.map { $0.oneLine(500) }
  }
}
