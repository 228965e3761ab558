import EaselFiles
import EaselHosts
import EaselModel
import EaselYAML

/// The orders that are about sites themselves.
extension FleetSession {
  /// Trusts the keys of sites, and takes the definitions of their clusters from their reports, so that accepting changes none of them.
  /// A site of a list that cannot be accepted becomes a problem, and does not stop the others.
  ///
  /// - Returns: how many were accepted.
  package func accept(_ sites: [SiteList.Entry], ssh: String? = nil) throws -> Int {
    var accepted: [String: Newcomer] = [:]
    var failures: [EaselError] = []
    let byName = view.sitesByName
    for given in sites {
      do {
        let report = try report(of: byName[given.name] ?? view.site(given.name), signedWith: given.fingerprint ?? "")
        accepted[given.name] = Newcomer(key: report.key, labels: given.labels, ssh: ssh, report: report)
      } catch let error as EaselError { failures.append(error) }
    }
    if accepted.isEmpty, let all = EaselError.all(Array(failures.prefix(20))) { throw all }
    try commit(files(for: accepted), "Accept \(abridged(accepted.keys.sorted()))")
    problems += failures.prefix(20)
    if failures.count > 20 {
      notes.append("\(failures.count) sites were left out; give the list again when they have reported")
    }
    return accepted.count
  }

  private func report(of site: FleetSite, signedWith fingerprint: String) throws -> SiteReport {
    let key = [site.key, site.claimant].compactMap(\.self).first { Member.fingerprint(of: $0) == fingerprint }
    guard let report = key.flatMap({ fleet.report(of: site, key: $0) }) else {
      throw EaselError(
        .refused, .fingerprintDiffers, "no report of \(site.name) is signed with \(fingerprint)",
        advice: "compare it with what the site itself shows: easel fleet status")
    }
    return report
  }

  /// Accepts sites that do not exist yet, each with a key that is made here. Their invitations are written before anything is committed.
  ///
  /// - Returns: how many were new.
  package func invite(_ sites: [SiteList.Entry], url: String?, to folder: String) throws -> Int {
    let byName = view.sitesByName
    let new = sites.filter { byName[$0.name]?.key == nil }
    if new.count < sites.count {
      notes.append("already in the fleet: \(abridged(sites.map(\.name).filter { byName[$0]?.key != nil }))")
    }
    var invited: [String: Newcomer] = [:]
    var authorized = TextFile.read(folder + "/authorized_keys") ?? ""
    for site in new {
      let seed = Fleet.randomSeed()
      let key = Member.key(from: Secret(seed)).publicKey
      let invitation = ["name": site.name, "id": view.id, "url": url, "key": seed].compactMapValues(\.self)
      try TextFile.write(ManifestWriter.yaml(value: invitation), to: "\(folder)/\(site.name).yaml", mode: 0o600)
      authorized += "ssh-ed25519 \(key) \(site.name)\n"
      invited[site.name] = Newcomer(key: key, labels: site.labels)
    }
    if !new.isEmpty { try TextFile.write(authorized, to: folder + "/authorized_keys") }
    try commit(files(for: invited), "Invite \(abridged(new.map(\.name)))")
    return new.count
  }

  private struct Newcomer {
    let key: String
    let labels: [String: String]
    var ssh: String?
    /// Nil for one that is invited.
    var report: SiteReport?
  }

  private func files(for sites: [String: Newcomer]) throws -> [String: String?] {
    var files: [String: String?] = [:]
    var formerLabels: [String: [String: String]] = [:]
    let groups = try GroupValues(at: view.commit, in: git)
    let orders = try Order.read(of: sites.keys.sorted(), at: view.commit, in: git) { name, bytes in
      guard let site = sites[name] else { return nil }
      var member = try bytes.map { try Member(bytes: $0, of: name) } ?? Member(key: site.key)
      if bytes != nil, member.key == site.key { formerLabels[name] = member.labels ?? [:] }
      if member.key != site.key {
        member.actions = nil
        if member.sealed.take() != nil {
          notes.append("seal the values again that only \(name) had: they were encrypted to its old key")
        }
      }
      member.key = site.key
      member.ssh = site.ssh ?? member.ssh
      member.labels = site.labels.isEmpty ? member.labels : site.labels
      member.invited = site.report == nil ? true : nil
      return member
    }
    var behind: [String] = []
    for var order in orders {
      let report = sites[order.site]?.report
      for (path, text) in try definitions(in: report, for: &order) { files[path] = text }
      try sealGroupValues(groups, for: &order, formerly: formerLabels[order.site])
      for version in groups.versions ?? []
      where formerLabels[order.site] == nil && version.selector.matches(order.member.labels ?? [:]) {
        let existing = report?.clusters.map(\.name) ?? []
        for (path, text) in try order.move(to: version.target, except: existing) { files[path] = text }
        if try order.clusters().contains(where: { version.target.applied(to: $0.spec) != nil }) {
          behind.append(order.site)
        }
      }
      files[Member.path(of: order.site)] = try ManifestWriter.yaml(value: order.member)
    }
    if !behind.isEmpty {
      notes.append(
        "the clusters of \(abridged(Set(behind).sorted())) stay as they are, behind the last rollouts; start one for them"
      )
    }
    return files
  }

  /// For the reported clusters that the site's own folder does not define.
  private func definitions(in report: SiteReport?, for order: inout Order) throws -> [String: String] {
    // A cluster that was created again under the name of a deleted one.
    for cluster in report?.clusters ?? [] where order.member.deleteClusters?[cluster.name] != cluster.uid {
      order.member.deleteClusters?[cluster.name] = nil
    }
    let own = try ManifestLayers(order.files.filter { $0.path.hasPrefix("sites/") })
    let defined = try order.clusters().map(\.name)
    return try (report?.definitions ?? [:]).filter { name, _ in
      Syntax.labelProblem(name) == nil && (own.root(of: .cluster, named: name) == nil || !defined.contains(name))
    }
    .reduce(into: [:]) { $0.merge(try order.define($1.key, as: $1.value)) { $1 } }
  }

  /// Changes the member.yaml of accepted sites.
  ///
  /// - Parameter change: returns the other files that it has changed.
  package func changeMembers(
    _ names: [String], _ message: String, with others: [String: String] = [:],
    _ change: (inout Order) throws -> [String: String]
  ) throws {
    var files: [String: String?] = others
    let groups = try GroupValues(at: view.commit, in: git)
    for var order in try Order.read(of: names, at: view.commit, in: git, isStrict: true) {
      let labels = order.member.labels ?? [:]
      for (path, text) in try change(&order) { files[path] = text }
      if labels != order.member.labels ?? [:] { try sealGroupValues(groups, for: &order, formerly: labels) }
      files[Member.path(of: order.site)] = try ManifestWriter.yaml(value: order.member)
    }
    if let name = names.first(where: { files[Member.path(of: $0)] == nil }) {
      throw EaselError(
        .notFound, .unknownSite, "the fleet has accepted no site \"\(name)\"",
        advice: "list the sites: \(easel: "fleet status --all")")
    }
    try commit(files, message)
  }

  /// - Returns: how many sites have changed files.
  package func unpin(_ fields: [[String]], at names: [String]) throws -> Int {
    var files: [String: String?] = [:]
    var changed: [String] = []
    for var order in try Order.read(of: names, at: view.commit, in: git) {
      let texts = try order.unpin(fields, keepsOverlay: view.rollout?.isOpen == true)
      files.merge(texts) { $1 }
      if !texts.isEmpty { changed.append(order.site) }
    }
    guard fields.isEmpty || !changed.isEmpty else {
      throw EaselError(
        .notFound, .unknownField, "none of these sites has such a field that one of its groups names too",
        advice: "see which they override: \(easel: "fleet plan")")
    }
    try commit(
      files,
      "Unpin \(fields.isEmpty ? "repeated fields" : abridged(fields.map { $0.joined(separator: ".") })) at \(abridged(changed))"
    )
    return changed.count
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
