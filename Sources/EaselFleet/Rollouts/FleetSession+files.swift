import EaselModel
import EaselYAML

/// Rollouts of files. The changed files wait in the folder `rollout`. A wave moves those of its sites into place, and gives each of them
/// its own copy of the groups' files. The last wave changes the groups themselves, and removes those copies.
extension FleetSession {
  private var base: String? { git.resolve(Fleet.published) }

  /// A rollout of the commits that are not published.
  package func planChanges(_ options: Rollout.Options) throws -> RolloutPlan {
    try requireNoOpenRollout()
    let head = try fleet.verifiedHead()
    guard let base, base != head else {
      throw EaselError(
        .refused, .invalidRollout, "this clone has no commit that is not published",
        advice: "commit the change, and start the rollout instead of a sync")
    }
    if let carried = git.resolve(Fleet.carried), !git.isAncestor(carried, of: base) {
      throw EaselError(
        .refused, .invalidRollout, "a stick already carries these commits",
        advice: "publish them: \(easel: "fleet sync")")
    }
    let effects = try checkedPlan(of: head, since: base)
    let paths = try stagedPaths(from: base, to: head)
    let names = Set(try fleet.sitesWithNewOrders(at: head, since: base)).intersection(try acceptedSites(at: base))
    let fields = effects.changedFields
    // Those that try most of the change come first.
    let sites = view.sites.filter { names.contains($0.name) }.sorted {
      fields[$0.name]?.count ?? 0 > fields[$1.name]?.count ?? 0
    }
    let idle = Set(effects.outcomes.filter { $0.result == .unchanged }.flatMap(\.sites)).intersection(names)
    guard !paths.isEmpty, !sites.isEmpty else {
      throw EaselError(
        .refused, .invalidRollout, "the commits change the files of no site",
        advice: "publish them: \(easel: "fleet sync")")
    }
    // An earlier release reads only the groups themselves.
    let last =
      paths.contains { $0.hasPrefix("groups/") }
      ? sites.filter { fleet.report(of: $0).map { $0.orderFormat == nil } ?? false }.map(\.name) : []
    var target = Rollout.Target()
    target.change = try git.run("log", "-1", "--no-merges", "--format=%s", head, "^" + base).oneLine(80)
    target.base = base
    var plan = RolloutPlan(
      rollout: try Rollout(
        to: target, for: sites, last: Set(last), idle: idle == names ? [] : idle, options, view.settings,
        now: .wallClock()))
    plan.changes = effects
    let tried = Set(plan.rollout.waves[0].flatMap { fields[$0] ?? [] })
    if case let untried = Set(fields.values.joined()).subtracting(tried), !untried.isEmpty {
      plan.warnings.append("no site of the first wave tries \(abridged(untried.sorted(), limit: 3))")
    }
    return plan
  }

  private func acceptedSites(at commit: String) throws -> [String] {
    try fleet.folders(at: commit).keys.filter { $0.hasPrefix("sites/") }.map { String($0.dropFirst(6)) }
  }

  /// Sites that are accepted or removed by the commits need no waves.
  private func stagedPaths(from base: String, to head: String) throws -> [String] {
    let sites = Set(try acceptedSites(at: base)).intersection(try acceptedSites(at: head)).map { "sites/\($0)" }
    let folders = Set(sites)
    return try git.changedPaths(from: base, to: head).filter { path in
      (path.hasPrefix("groups/") || folders.contains(Order.folder(of: path))) && Order.hasExtension(path)
    }
  }

  /// Replaces the commits by one that has their files in the folder `rollout`. If they stayed, reverting that one would give the change
  /// to all sites at once.
  func stage(_ rollout: Rollout, since base: String) throws {
    let head = try fleet.head()
    let paths = try stagedPaths(from: base, to: head)
    var files: [String: String?] = [Rollout.file: try ManifestWriter.yaml(value: rollout)]
    for (path, (old, new)) in zip(paths, zip(try git.texts(paths, at: base), try git.texts(paths, at: head))) {
      files[path] = .some(old)
      // An empty file defines nothing, and stands for a deletion.
      files[Rollout.folder + path] = new ?? ""
    }
    let messages = try git.run("log", "--reverse", "--no-merges", "--format=%B", head, "^" + base)
    try fleet.replaceCommits(after: base, with: files, "Start the rollout of \(rollout.target)\n\n\(messages)")
    try follow()
  }

  /// The files that change with a wave, with nil for those that are deleted.
  func releasedFiles(of rollout: Rollout, wave: [String], since base: String) throws -> [String: String?] {
    let isLast = rollout.released + 1 == rollout.waves.count
    let paths = try git.tree(["-r", view.commit, "--", Rollout.folder]).map {
      String($0.path.dropFirst(Rollout.folder.count))
    }
    let staged = zip(paths, try git.texts(paths.map { Rollout.folder + $0 }, at: view.commit))
    let accepted = Set(view.sites.filter { $0.key != nil }.map(\.name))
    let folders = Set(wave.map { "sites/\($0)" })
    var files: [String: String?] = [:]
    var members: [String] = []
    for case (let path, let text?) in staged {
      let isGroups = path.hasPrefix("groups/")
      guard isLast || isGroups || folders.contains(Order.folder(of: path)) else { continue }
      if isGroups {
        for site in isLast ? accepted : accepted.intersection(wave) {
          files[Order.overlayFolder(of: site) + path] = .some(isLast ? nil : text)
        }
        if !isLast { continue }
      }
      files[Rollout.folder + path] = .some(nil)
      guard isGroups || accepted.contains(String(Order.folder(of: path).dropFirst(6))) else { continue }
      files[path] = .some(text.isEmpty ? nil : text)
      if path == Order.folder(of: path) + "/member.yaml" { members.append(path) }
    }
    // An action or a decision may have been added since.
    for (path, (old, current)) in zip(
      members, zip(try git.texts(members, at: base), try git.texts(members, at: view.commit)))
    where old != current {
      let versions = try [current, old, files[path] ?? nil].map {
        try JSON(encoding: Member(bytes: Array(($0 ?? "").utf8), of: ""))
      }
      let merged: Member = try versions[0].taking(versions[2], where: versions[1], differsFrom: versions[2]).decoded()
      files[path] = try ManifestWriter.yaml(value: merged)
    }
    return files
  }
}

extension Fleet {
  /// A later wave would undo the edit, or get what the first one has not tried.
  func requireUnstaged(at commit: String, changedSince base: String) throws {
    let staged = Set(try git.tree(["-r", commit, "--", Rollout.folder]).map(\.path))
    guard !staged.isEmpty, try Rollout.read(at: base, in: git)?.target == Rollout.read(at: commit, in: git)?.target
    else { return }
    let before = Set(try git.tree(["-r", base, "--", Rollout.folder]).map(\.path)).intersection(staged)
    for path in try git.changedPaths(from: base, to: commit)
    where before.contains(path) || before.contains(Rollout.folder + path) && !path.hasSuffix("/member.yaml") {
      throw EaselError(
        .conflict, .rolloutRunning, "the open rollout changes this file",
        advice: "wait, or end it first: \(easel: "fleet rollout --abort")", file: path)
    }
    try requireSameTrial(at: commit, changedSince: base)
  }

  /// Another label or a value of its own could take the change from a site, whose health would then release the next wave.
  private func requireSameTrial(at commit: String, changedSince base: String) throws {
    guard let rollout = try Rollout.read(at: commit, in: git), rollout.isOpen, rollout.released > 0,
      try Rollout.read(at: base, in: git)?.released == rollout.released
    else { return }
    let changed = Set(try sitesWithNewOrders(at: commit, since: base))
    let names = rollout.waves[rollout.released - 1].filter(changed.contains)
    let earlier = Dictionary(uniqueKeysWithValues: try Order.read(of: names, at: base, in: git).map { ($0.site, $0) })
    for order in try Order.read(of: names, at: commit, in: git) {
      guard let old = earlier[order.site], try old.manifests().map(\.written) != order.manifests().map(\.written) else {
        continue
      }
      throw EaselError(
        .conflict, .rolloutRunning, "\(order.site) is trying the open rollout, so its definitions cannot change now",
        advice: "wait for the next wave, or end it first: \(easel: "fleet rollout --abort")")
    }
  }
}
