internal import EaselModel
internal import EaselPlans

struct HostAdmission: PlatformAdmission {
  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    // A name that makes no endpoint has an error of its own.
    let endpoint = "api.\(name).easel.internal:6443"
    if cluster == nil, spec.controlPlane.endpoint == nil, Endpoint(endpoint) != nil {
      spec.controlPlane.endpoint = endpoint
    }
    if cluster == nil, spec.settings.encryptSecrets == nil,
      spec.settings.apiServer.extraArgs[NodeSettings.encryptionFlag] == nil
    {
      spec.settings.encryptSecrets = true
    }
    if cluster == nil { spec.applySchedulingDefault() }
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {
    let isUpgrade = spec.kubernetesVersion != cluster.spec.kubernetesVersion
    if !rules.site.isStale(rules.site.observedAt(cluster)), cluster.status.operation == nil,
      let risk = cluster.risk(ofChanging: cluster.spec, to: spec, isUpgrade: isUpgrade)
    {
      throw risk
    }
    guard isUpgrade else { return }
    // A restore needs the version of its backup.
    if cluster.status.initializedAt != nil,
      !rules.site.machines.contains(where: { $0.spec.cluster.uid == cluster.uid && $0.isControlPlane })
    {
      throw EaselError(
        .refused, .quorumLost, "\(cluster.name) has no control plane that could be upgraded",
        advice: "restore it first: \(easel: "restore cluster \(cluster.name)")")
    }
    guard !rules.site.isStale(rules.site.observedAt(cluster)),
      let duplicate = cluster.status.observed?.defects(.duplicateManifest).first
    else { return }
    throw EaselError(
      .refused, .duplicateManifest, "\(duplicate.sentence); the kubelet would keep its old version",
      advice: "move the file away: \(easel: "repair cluster \(cluster.name)")")
  }

  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {
    try rules.requireFreeVirtualIP(spec, of: cluster)
    try rules.requireFreeAddressRanges(spec, of: cluster)
    try rules.requireHosts(spec, for: cluster)
  }

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    var items = try rules.fetches(for: spec, insteadOf: old, cluster, profile) ?? []
    if let profile {
      let isChanged = old?.profiles != spec.profiles || old?.variables != spec.variables
      for arch in rules.architectures(for: spec, cluster).affected(by: isChanged) {
        items += try rules.addOnImageFetches(of: profile, for: spec, on: arch)
      }
    }
    items += try rules.imageFetches(for: spec, insteadOf: old, cluster)
    return items.isEmpty ? nil : items
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    cluster
  }

  var fallbackAdvice: Advice { "nothing is needed: Easel manages its hosts itself, and it has no Cluster API" }
}

extension IntentRules {
  /// The item of the step `fetch-content` for the add-ons' images that the site lacks.
  ///
  /// - Throws: where nothing may be downloaded, as hosts are then taken to have no network either.
  fileprivate func addOnImageFetches(of profile: Profile, for spec: Cluster.Spec, on arch: NeededArchitecture) throws
    -> [String]
  {
    guard let content, site.site.spec.simulation == nil else { return [] }
    let check = AddOnImageCheck(profile, for: spec, content: content, arch: arch.name)
    guard site.site.spec.downloads == .forbid else {
      return check.toFetch.isEmpty ? [] : [FetchItem.addOnImages(arch: arch.name).description]
    }
    if let layer = check.unrendered.first {
      throw EaselError(
        .refused, .imagesUnknown,
        "the images of the layer \(layer.name) are not known (\(layer.content?.renderProblem ?? "")), and downloads are forbidden",
        advice: "apply the profile's folder again now that the site has helm, or list them in the layer's images",
        field: "spec.profile")
    }
    guard !check.missing.isEmpty else { return [] }
    throw EaselError(
      .refused, .contentMissing,
      "the site's content lacks \(check.missing.joined(separator: ", "))\(arch.words), and downloads are forbidden",
      advice: arch.carry("--profile PROFILE").appending(
        "; or name a registry that hosts reach in spec.settings.registries"),
      field: "spec.profile")
  }
}
