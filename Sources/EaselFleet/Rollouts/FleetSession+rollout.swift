import EaselPlans
import EaselContent
import EaselModel
import EaselProcess
import EaselYAML

extension FleetSession {
  /// As it is in the folder: a rollout commits it.
  var content: ContentDirectory? { try? ContentDirectory(path: fleet.contentFolder) }

  /// The newest of a minor in the fleet's content; without one, upstream is asked.
  package func target(version wish: VersionWish) throws -> Rollout.Target {
    VersionTable.adopt(from: fleet.contentFolder)
    guard wish.minor <= KubernetesMinor.newest.number else {
      throw EaselError(.refused, .versionNotSupported, "Easel knows Kubernetes \(KubernetesMinor.range), not \(wish)")
    }
    let stored = content?.index.kubernetesVersions.compactMap { KubernetesVersion($0) }.filter {
      $0.minor == wish.minor
    }.max()
    if let version = wish.exact ?? stored { return .init(version: version) }
    if view.settings.simulated == true || view.sites.allSatisfy({ fleet.report(of: $0)?.simulated == true }) {
      return .init(version: KubernetesVersion(major: 1, minor: wish.minor, patch: 1))
    }
    let environment = ProcessEnvironment.current()
    return try .init(
      version: Pull(
        versions: [wish], architectures: [], sources: Sources(file: nil, environment: environment),
        environment: environment
      ).exactVersions().last)
  }

  package func target(image name: String) throws -> Rollout.Target {
    guard let image = content?.index.osImages.first(where: { "\($0.reference)" == name }) else {
      throw EaselError(
        .notFound, .imageNotFound, "the fleet's content has no image \(name)",
        advice: "add it: easel content add DIR --to \(fleet.contentFolder)")
    }
    return .init(version: image.kubernetesVersion, image: image.reference)
  }

  package func target(profile name: String) throws -> Rollout.Target {
    let parts = name.split(separator: "@").map(String.init)
    guard parts.count == 2, case let reference = Cluster.ProfileReference(name: parts[0], version: parts[1]),
      try orderContent(at: view.commit).profile(reference)?.record.as(Profile.self)?.reference == reference
    else {
      throw EaselError(
        .notFound, .profileNotFound, "the fleet has no profile \(name)",
        advice: "commit it as profiles/NAME/VERSION, and give NAME@VERSION")
    }
    return .init(profile: reference)
  }

  func requireNoOpenRollout() throws {
    if let open = view.rollout, open.isOpen {
      throw EaselError(
        .conflict, .rolloutRunning, "the rollout of \(open.target) has waves left",
        advice: "wait, or end it: \(easel: "fleet rollout --abort")")
    }
  }

  package func plan(_ target: Rollout.Target, for selector: LabelSelector?, _ options: Rollout.Options) throws
    -> RolloutPlan
  {
    try requireNoOpenRollout()
    let selected = view.sites.filter { $0.key != nil && selector?.matches($0.labels) != false }
    if let release = target.easel { return try plan(release, for: selected, selector, options) }
    var specs: [String: [Cluster.Spec]] = [:]
    for order in try Order.read(of: selected.map(\.name), at: view.commit, in: git) {
      if case let own = try order.clusters().map(\.spec).filter({ target.applied(to: $0) != nil }), !own.isEmpty {
        specs[order.site] = own
      }
    }
    let sites = selected.filter { specs[$0.name] != nil }
    guard !sites.isEmpty else {
      let reason =
        selected.isEmpty
        ? selector.map { "no accepted site has labels that match \($0.text)" } ?? "the fleet has no accepted site"
        : "no selected site has a cluster in its order that can move to \(target)"
      throw EaselError(
        .refused, .invalidRollout, reason,
        advice: selected.isEmpty || target.image != nil ? "" : "boxes get their Kubernetes with --image")
    }
    var (architectures, downloads) = (Set<String>(), [String]())
    if let version = target.version, target.image == nil, view.settings.simulated != true {
      var oldest = version.minor
      for case let report? in sites.lazy.filter({ specs[$0.name]?.contains { $0.has(.hosts) } == true }).map({
        self.fleet.report(of: $0)
      }) where report.simulated != true {
        architectures.formUnion(report.architectures.filter(["amd64", "arm64"].contains))
        oldest = min(oldest, (specs[report.site]?.map(\.kubernetesVersion.minor).min() ?? oldest) + 1)
      }
      let releases = content?.index.releases ?? []
      downloads = ((oldest..<version.minor).map { "v1.\($0)" } + ["\(version)"]).filter { name in
        !architectures.isSubset(of: releases.filter { ($0.version + ".").hasPrefix(name + ".") }.map(\.arch))
      }
    }
    var rollout = try Rollout(to: target, for: sites, options, view.settings, now: .wallClock())
    rollout.selector = selector
    return RolloutPlan(
      rollout: rollout,
      unchanged: selected.map(\.name).filter { specs[$0] == nil }, downloads: downloads,
      architectures: architectures.sorted())
  }

  package func start(_ rollout: Rollout) throws {
    if let base = rollout.target.base {
      try stage(rollout, since: base)
      return try release(rollout, with: [:])
    }
    try release(
      rollout, with: content.map { [OrderContent.indexPath: String(decoding: $0.bytes, as: UTF8.self)] } ?? [:])
  }

  package func continueRollout() throws {
    if let rollout = view.rollout, view.isRolloutReverted {
      try changeRollout(maxFailures: nil)
      return notes.append(
        "ended the rollout of \(rollout.target), as a wave was reverted; earlier waves keep their order")
    }
    guard let rollout = view.rollout, let status = RolloutStatus(of: view, now: .wallClock()) else { return }
    if status.state == .ready { return try release(rollout, with: [:]) }
    if rollout.target.base == nil, status.hasSucceeded(rollout) { try giveToNewSites(rollout) }
  }

  private func giveToNewSites(_ rollout: Rollout) throws {
    var groups = try GroupValues(at: view.commit, in: git)
    let selector = rollout.selector ?? .everything
    // A clone without a key leaves it to one that has one.
    guard groups.versions?.contains(where: { $0.selector == selector && $0.target == rollout.target }) != true,
      (try? fleet.signingGit()) != nil
    else { return }
    groups.add(rollout.target, for: selector)
    try commit([GroupValues.file: ManifestWriter.yaml(value: groups)], "Give \(rollout.target) to new sites")
    notes.append("sites that join from now on get \(rollout.target)")
  }

  /// Changes the failure budget, or with nil ends the rollout. Sites that have the order keep it.
  package func changeRollout(maxFailures: Int?) throws {
    guard var rollout = view.rollout else {
      throw EaselError(
        .notFound, .invalidRollout, "there is no rollout",
        advice: "start one with --version, --image, --profile, --easel or --changes")
    }
    guard let maxFailures, !view.isRolloutReverted else {
      return try commit(
        [Rollout.file: nil, String(Rollout.folder.dropLast()): nil], "End the rollout of \(rollout.target)")
    }
    rollout.maxFailures = maxFailures
    try commit(
      [Rollout.file: ManifestWriter.yaml(value: rollout)],
      "Allow \(maxFailures) failures in the rollout of \(rollout.target)")
    try continueRollout()
  }

  /// The files contain no time, so two clones that release the same wave merge without a conflict.
  private func release(_ given: Rollout, with others: [String: String]) throws {
    var rollout = given
    var files: [String: String?] = others
    // A site may have got other labels since the start.
    let (index, sites) = (max(0, rollout.released), view.sitesByName)
    let wave = rollout.waves[index].filter { name in sites[name].flatMap { given.selector?.matches($0.labels) } != false
    }
    rollout.waves[index] = wave
    if let base = rollout.target.base {
      files = try releasedFiles(of: rollout, wave: wave, since: base)
    } else {
      for var order in try Order.read(of: wave, at: view.commit, in: git) {
        for (path, text) in try order.move(to: rollout.target) { files[path] = text }
      }
    }
    rollout.released += 1
    files[Rollout.file] = try ManifestWriter.yaml(value: rollout)
    let text = "wave \(rollout.released) of \(rollout.waves.count) of \(rollout.target) to \(siteCount(wave.count))"
    try commit(files, "Release \(text)")
    notes.append("released \(text)")
  }
}
