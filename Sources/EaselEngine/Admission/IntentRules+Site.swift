internal import EaselModel
internal import EaselPlans

/// Intents about the site itself.
extension IntentRules {
  func setContent(_ folder: String) throws -> Admitted {
    var site = site.site
    let reference = ObjectReference(site)
    guard site.spec.simulation == nil else {
      throw EaselError(
        .refused, .simulatedSite, "a simulated site needs no content folder",
        field: "spec.contentDirectory")
    }
    guard folder.hasPrefix("/") else {
      throw EaselError(
        .usage, .notAbsolute, "the content folder must be an absolute path, not \"\(folder)\"",
        field: "spec.contentDirectory")
    }
    let before = site.spec.contentDirectory
    if before == folder { return nothing(reference, "site-content", "the content folder is already \(folder)") }
    site.spec.contentDirectory = folder
    site.metadata.generation += 1
    let message = "the content folder is now \(folder)" + (before.map { ", before: \($0)" } ?? "")
    var admitted = nothing(reference, "site-content", message)
    admitted.writes = [Record(site)]
    admitted.events = [Event(at: now, reason: "Content", message: message, object: reference)]
    return admitted
  }

  func setDownloads(_ downloads: Site.Downloads) -> Admitted {
    var site = site.site
    let reference = ObjectReference(site)
    let words =
      switch downloads {
      case .ask: "content is downloaded for confirmed operations"
      case .allow: "content is downloaded for operations, and the console checks for new versions"
      case .forbid: "nothing is downloaded"
      }
    if site.spec.downloads == downloads { return nothing(reference, "site-downloads", "\(words) already") }
    site.spec.downloads = downloads
    site.metadata.generation += 1
    var admitted = nothing(reference, "site-downloads", "\(words) from now on")
    admitted.writes = [Record(site)]
    return admitted
  }

  func setBackupInterval(hours: Int) throws -> Admitted {
    var site = site.site
    let reference = ObjectReference(site)
    guard (0...8760).contains(hours) else {
      throw EaselError(
        .usage, .badInterval, "backups are made every 1 to 8760 hours, or never with 0", field: "spec.backupHours")
    }
    let words =
      hours == 0 ? "scheduled backups are off" : "each cluster is backed up every \(count(hours, "hour"))"
    if site.spec.backupHours == hours { return nothing(reference, "site-backups", "\(words) already") }
    site.spec.backupHours = hours
    site.metadata.generation += 1
    var admitted = nothing(reference, "site-backups", "\(words) from now on")
    admitted.writes = [Record(site)]
    return admitted
  }

  /// What must be fetched first, as items of the step `fetch-content`: what the version lacks that is staged on the hosts, and
  /// `helm` for the charts of the profile. Nil when all is there, or when neither they nor the architectures change.
  ///
  /// - Throws: `ContentMissing` (refused) where nothing may be downloaded.
  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec? = nil, _ cluster: Cluster?, _ profile: Profile? = nil
  ) throws -> [String]? {
    guard let content else { return nil }
    let (needed, version) = (architectures(for: spec, cluster), spec.kubernetesVersion)
    var items: [FetchItem] = []
    for arch in needed.affected(by: old?.kubernetesVersion != version) {
      let missing = content.missing(for: version, role: arch.role, arch: arch.name)
      guard !missing.isEmpty else { continue }
      try requireDownloads(missing, of: version, for: arch, in: content)
      items.append(FetchItem("\(version)", arch: arch.name))
    }
    for arch in needed.affected(by: old?.kubernetesVersion != version || old?.profiles != spec.profiles)
    where try arch.role == .controlPlane && lacksHelm(for: profile, arch: arch.name) {
      items.append(FetchItem("helm", arch: arch.name))
    }
    return items.isEmpty ? nil : items.map(\.description)
  }

  /// - Throws: `ContentMissing` (refused) where it may not be downloaded.
  func lacksHelm(for profile: Profile?, arch: String) throws -> Bool {
    guard let content, let profile, profile.spec.hasCharts, content.helm(arch: arch) == nil else { return false }
    guard site.site.spec.downloads == .forbid else { return true }
    throw EaselError(
      .refused, .contentMissing,
      "the site has no helm, which the charts of profile \(profile.name) need, and downloads are forbidden",
      advice: .carry("--profile PROFILE"), field: "spec.profile.name")
  }

  private func requireDownloads(
    _ missing: [String], of version: KubernetesVersion, for arch: NeededArchitecture, in content: ContentIndex
  ) throws {
    guard site.site.spec.downloads == .forbid else { return }
    let there = content.kubernetesVersions
    throw EaselError(
      .refused, .contentMissing,
      (there.contains(version.description)
        ? "the site's content is missing files for Kubernetes \(version)\(arch.words): \(missing.joined(separator: ", "))"
        : "the site has no content for Kubernetes \(version)\(arch.words)") + ", and downloads are forbidden",
      advice: arch.carry("\(version)").appending(there.isEmpty ? "" : "; there is \(there.joined(separator: ", "))"),
      field: "spec.kubernetesVersion")
  }
}
