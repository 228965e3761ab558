internal import EaselModel
internal import EaselPlans

/// The content that a change needs.
extension IntentRules {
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
