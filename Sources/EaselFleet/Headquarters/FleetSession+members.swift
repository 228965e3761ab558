import EaselModel
import EaselYAML

/// The orders that are about sites themselves.
extension FleetSession {
  package struct Acceptance {
    let name: String, fingerprint: String
    let labels: [String: String]

    package init(name: String, fingerprint: String, labels: [String: String]) {
      (self.name, self.fingerprint, self.labels) = (name, fingerprint, labels)
    }
  }

  /// Trusts the keys of sites, and takes the definitions of their clusters from their reports, so that accepting changes none of them.
  package func accept(_ sites: [Acceptance], ssh: String? = nil) throws {
    var accepted: [String: (report: SiteReport, labels: [String: String])] = [:]
    let byName = view.sitesByName
    for given in sites {
      let site = try byName[given.name] ?? view.site(given.name)
      guard
        let key = [site.key, site.claimant].compactMap(\.self).first(where: {
          Member.fingerprint(of: $0) == given.fingerprint
        }),
        let report = fleet.report(of: site, key: key)
      else {
        throw EaselError(
          .refused, .fingerprintDiffers, "no report of \(site.name) is signed with \(given.fingerprint)",
          advice: "compare it with what the site itself shows: easel fleet status")
      }
      accepted[site.name] = (report, given.labels)
    }
    var files: [String: String?] = [:]
    let orders = try Order.read(of: accepted.keys.sorted(), at: view.commit, in: git) { name, bytes in
      guard let (report, labels) = accepted[name] else { return nil }
      var member = try bytes.map { try Member(bytes: $0, of: name) } ?? Member(key: report.key)
      if member.key != report.key, member.sealed.take() != nil {
        notes.append("seal the values of \(name) again: they were encrypted to its old key")
      }
      (member.key, member.ssh, member.labels) = (report.key, ssh ?? member.ssh, labels.isEmpty ? member.labels : labels)
      return member
    }
    for var order in orders {
      for (path, text) in try definitions(in: accepted[order.site]?.report, for: &order) { files[path] = text }
      files[Member.path(of: order.site)] = try ManifestWriter.yaml(value: order.member)
    }
    try commit(files, "Accept \(abridged(sites.map(\.name)))")
  }

  /// For the reported clusters that the site's own folder does not define.
  private func definitions(in report: SiteReport?, for order: inout Order) throws -> [String: String] {
    // A cluster that was created again under the name of a deleted one.
    for cluster in report?.clusters ?? [] where order.member.deleteClusters?[cluster.name] != cluster.uid {
      order.member.deleteClusters?[cluster.name] = nil
    }
    let own = try ManifestLayers(order.files.filter { $0.path.hasPrefix("sites/") })
    return try (report?.definitions ?? [:]).filter {
      Syntax.labelProblem($0.key) == nil && own.root(of: .cluster, named: $0.key) == nil
    }
    .reduce(into: [:]) { $0.merge(try order.define($1.key, as: $1.value)) { $1 } }
  }

  /// Changes the member.yaml of accepted sites.
  ///
  /// - Parameter change: returns the other files that it has changed.
  package func changeMembers(_ names: [String], _ message: String, _ change: (inout Order) throws -> [String: String])
    throws
  {
    var files: [String: String?] = [:]
    for var order in try Order.read(of: names, at: view.commit, in: git, isStrict: true) {
      for (path, text) in try change(&order) { files[path] = text }
      files[Member.path(of: order.site)] = try ManifestWriter.yaml(value: order.member)
    }
    if let name = names.first(where: { files[Member.path(of: $0)] == nil }) {
      throw EaselError(
        .notFound, .unknownSite, "the fleet has accepted no site \"\(name)\"",
        advice: "list the sites: \(easel: "fleet status --all")")
    }
    try commit(files, message)
  }

  /// Decides about the differences in a site's report.
  package func resolve(_ report: SiteReport, keep side: Member.Decision.Side) throws {
    try changeMembers([report.site], "Keep the \(side.rawValue)'s definitions at \(report.site)") { order in
      order.member.decision = Member.Decision(
        keep: side, differences: report.order.differencesDigest?.oneLine(40) ?? "")
      return side == .site ? try definitions(in: report, for: &order) : [:]
    }
  }

  /// Deletes its folder and its report. Its clusters are not touched.
  package func remove(_ name: String) throws {
    try commit(["sites/\(view.site(name).name)": nil], "Remove \(name)")
    atRemote {
      for url in Set([$0, view.settings.reportURL(of: name, beside: $0)]) {
        try git.push([":" + Git.reportRefs + name], to: url)
      }
    }
    try git.run("update-ref", "-d", Git.reportRefs + name)
    index.forget(name)
    try save()
  }
}
