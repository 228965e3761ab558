import EaselModel
import EaselYAML

/// What a commit tells one site.
package struct Order: Sendable {
  package let site: String
  package var member: Member
  /// It changes with the site's own folder and with those of its groups.
  package let digest: String
  var files: [(path: String, bytes: [UInt8])]
  /// Symbolic links are not followed.
  private var links: [String]

  /// The file for fields that a rollout finds in no other file of the site. It is read last.
  var versionsPath: String { "sites/\(site)/versions.yaml" }

  /// It has the site's own versions of its groups' files, from a rollout. Release 0.2.0 skips hidden folders.
  static func overlayFolder(of site: String) -> String { "sites/\(site)/.rollout/" }
  var overlayFolder: String { Self.overlayFolder(of: site) }

  /// Leaves out the sites that were not accepted.
  package static func read(of sites: [String], at commit: String, in git: Git, isStrict: Bool = false) throws -> [Order]
  {
    try read(of: sites, at: commit, in: git) { site, bytes in
      try bytes.map { try Member(bytes: $0, of: site, isStrict: isStrict) }
    }
  }

  static func read(of sites: [String], at commit: String, in git: Git, member: (String, [UInt8]?) throws -> Member?)
    throws -> [Order]
  {
    guard !sites.isEmpty else { return [] }
    let own = Set(sites.map { "sites/\($0)" })
    let entries = try git.tree(["-r", "-t", commit, "--", "groups"] + (own.count > 50 ? ["sites"] : own.sorted()))
    let trees = Dictionary(entries.filter(\.isFolder).map { ($0.path, $0.id) }) { first, _ in first }
    let files = entries.filter { entry in
      (isDefinition(entry) || !entry.isFolder && entry.path.contains("/.rollout/groups/"))
        && (entry.path.hasPrefix("groups/") || own.contains(folder(of: entry.path)))
    }
    let byFolder = Dictionary(grouping: zip(files, try git.read(files.map(\.id))), by: { folder(of: $0.0.path) })
    return try sites.compactMap { site in
      let path = Member.path(of: site)
      guard let member = try member(site, byFolder["sites/\(site)"]?.first { $0.0.path == path }?.1) else { return nil }
      let folders = Member.folders(of: site, labels: member.labels ?? [:])
      let overlay = overlayFolder(of: site)
      let replacing = (byFolder["sites/\(site)"] ?? []).filter { $0.0.path.hasPrefix(overlay) }
      func place(_ entry: Git.TreeEntry) -> String { String(entry.path.trimmingPrefix(overlay)) }
      let found = folders.flatMap { name in
        let shared = (byFolder[name] ?? []).filter { $0.0.path != path && !$0.0.path.contains("/.") }
        guard case let own = replacing.filter({ folder(of: place($0.0)) == name }), !own.isEmpty else { return shared }
        return (own + shared.filter { file in !own.contains { place($0.0) == file.0.path } }).sorted {
          place($0.0).utf8.lexicographicallyPrecedes(place($1.0).utf8)
        }
      }
      return Order(
        site: site, member: member, digest: shortDigest(folders.compactMap { trees[$0] }),
        files: found.map { ($0.path, $1 ?? []) },
        links: found.filter(\.0.isLink).map(\.0.path))
    }
  }

  static func isDefinition(_ entry: Git.TreeEntry) -> Bool {
    !entry.isFolder && !entry.path.contains("/.")
      && (entry.isLink || hasExtension(entry.path))
  }

  static func hasExtension(_ path: String) -> Bool {
    [".yaml", ".yml", ".json"].contains(where: path.lowercased().hasSuffix)
  }

  /// That of the site or the group. The key of a label can have a prefix: `groups/example.com/tier=gold`.
  static func folder(of path: String) -> String {
    let parts = path.split(separator: "/")
    let hasPrefix = parts.count > 2 && parts[0] == "groups" && parts[1] != "all" && !parts[1].contains("=")
    return parts.prefix(hasPrefix ? 3 : 2).joined(separator: "/")
  }

  package func layers() throws -> ManifestLayers {
    if let link = links.first {
      throw EaselError(
        .usage, .invalidOrder, "it is a symbolic link", advice: "put shared files into a group", file: link)
    }
    return try ManifestLayers(files.filter { $0.path != versionsPath } + files.filter { $0.path == versionsPath })
  }

  /// Without the clusters that are to be deleted. Clusters come last, as they can use all the others.
  package func manifests() throws -> [Manifest] {
    let all = try layers().manifests()
    return all.filter { $0.record.kind != .cluster }
      + all.filter { $0.record.kind == .cluster && member.deleteClusters?[$0.record.name] == nil }
  }

  /// Those that it defines in full.
  package func clusters() throws -> [Cluster] {
    try manifests().filter { !$0.isPartial }.compactMap { $0.record.as(Cluster.self) }
  }

  /// The last commit that has changed it, with its signer; nil if that is nobody on today's list or on that of its time.
  package func origin(before commit: String, in git: Git) throws -> (commit: String, signer: String)? {
    let folders = Member.folders(of: site, labels: member.labels ?? [:])
    let last = String(decoding: try git.output(["rev-list", "-1", commit, "--"] + folders), as: UTF8.self).trimmed
    let signer = try git.signer(of: last, listedIn: commit) ?? (try? git.signer(of: last, listedIn: last + "^"))
    return signer.map { (last, $0) }
  }
}
