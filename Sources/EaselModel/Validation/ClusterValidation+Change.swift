extension ClusterValidation {
  /// All errors in a spec, and in replacing the current one with it, if there is one.
  ///
  /// An existing control plane with an even size, after a removal or an abort, does not block other changes.
  package static func check(
    name: String, spec: Cluster.Spec, insteadOf standing: Cluster.Spec?, profile: Profile?,
    masked: Set<String>? = nil
  ) -> [EaselError] {
    guard let standing else { return check(name: name, spec: spec, profile: profile, masked: masked) }
    let change = checkChange(from: standing, to: spec)
    let isAsLarge = spec.controlPlane.replicas == standing.controlPlane.replicas
    return change
      + check(name: name, spec: spec, profile: profile, masked: masked).filter { problem in
        !(isAsLarge && problem.is(.controlPlaneSize)) && !change.contains { $0.field == problem.field }
      }
  }

  /// The errors in changing one spec to another: immutable fields and version steps.
  ///
  /// An endpoint that is not given keeps the current one; see `Cluster.Spec.keepingDefaults(of:)`.
  package static func checkChange(from old: Cluster.Spec, to new: Cluster.Spec) -> [EaselError] {
    var findings = Findings()
    func permanent(_ field: String, _ before: String, _ after: String) {
      if before == after { return }
      findings.add(
        field, .permanent, "it cannot be changed after creation: \"\(before)\" cannot become \"\(after)\"",
        advice: "restore \"\(before)\", or create another cluster with \"\(after)\"")
    }
    permanent("spec.mode", old.mode.rawValue, new.mode.rawValue)
    permanent(
      "spec.infrastructure.environment", old.infrastructure?.environment ?? "", new.infrastructure?.environment ?? "")
    permanent("spec.infrastructure.account", old.infrastructure?.account ?? "", new.infrastructure?.account ?? "")
    permanent(
      "spec.infrastructure.management", old.infrastructure?.management ?? "", new.infrastructure?.management ?? "")
    if new.origin != old.origin {
      findings.add("spec.origin", .permanent, "only an adoption sets it", advice: "remove it")
    }
    permanent("spec.profile.name", old.profile.name, new.profile.name)
    permanent("spec.network.podCIDR", old.network.podCIDR, new.network.podCIDR)
    permanent("spec.network.serviceCIDR", old.network.serviceCIDR, new.network.serviceCIDR)
    if let endpoint = new.controlPlane.endpoint {
      permanent("spec.controlPlane.endpoint", old.controlPlane.endpoint ?? "", endpoint)
    }
    checkVersions(from: old.kubernetesVersion, to: new.kubernetesVersion, &findings)
    if let before = old.image, let after = new.image, !before.canReach(after) {
      findings.add(
        "spec.image", before.name == after.name ? .downgrade : .permanent,
        "boxes that run \(before) take only higher versions of \(before.name), not \(after)",
        advice: "build what you want as \(before.name)@\(before.version + 1)")
    }
    SettingsValidation.checkChange(from: old, to: new, &findings)
    return findings.errors
  }

  private static func checkVersions(
    from old: KubernetesVersion, to new: KubernetesVersion, _ findings: inout Findings
  ) {
    let field = "spec.kubernetesVersion"
    if new < old {
      // Kubernetes' version skew policy: no component may be newer than the API server, so downgrades are impossible.
      findings.add(
        field, .downgrade, "\(new) is older than \(old), and Kubernetes cannot be downgraded",
        advice: "stay at \(old), or create another cluster with \(new)")
    } else if new.major != old.major || new.minor > old.minor + 1 {
      findings.add(
        field, .skipsMinor, "from \(old) to \(new) skips a minor release; upgrades go one minor at a time",
        advice: "upgrade to a release of v\(old.major).\(old.minor + 1) first")
    }
  }
}

extension Cluster.Spec {
  /// A new cluster without workers runs workloads on its control planes.
  package mutating func applySchedulingDefault() {
    if controlPlane.schedulable == nil, pools.allSatisfy({ $0.replicas == 0 }) { controlPlane.schedulable = true }
  }

  /// Fills in what Easel has chosen, such as the endpoint and the profile's version, from the current spec if it is not given.
  package func keepingDefaults(of standing: Cluster.Spec) -> Cluster.Spec {
    var spec = self
    if spec.controlPlane.endpoint == nil { spec.controlPlane.endpoint = standing.controlPlane.endpoint }
    if spec.infrastructure?.management == nil { spec.infrastructure?.management = standing.infrastructure?.management }
    if let known = standing.infrastructure {
      spec.infrastructure?.revision = known.revision
      spec.infrastructure?.machineRevision = known.machineRevision
      spec.infrastructure?.networkPorts = known.networkPorts
      spec.infrastructure?.osLayer = known.osLayer
      spec.infrastructure?.osLayerImage = known.osLayerImage
      let builtIn = Cluster.Infrastructure.builtInProfile(of: known.environment)
      if profile.name == Profile.builtInName, standing.profile.name == builtIn { spec.profile = standing.profile }
    }
    if spec.image == nil { spec.image = standing.image }
    if let origin = standing.origin {
      spec.origin = origin
      if spec.network == Cluster.Network() { spec.network = standing.network }
    }
    // It holds for the minor that it was given for.
    if spec.kubernetesVersion.minor == standing.kubernetesVersion.minor { spec.allowUntested = standing.allowUntested }
    if spec.profile.version.isEmpty { spec.profile.version = standing.profile.version }
    for (index, reference) in addOnProfiles.enumerated() where reference.version.isEmpty {
      spec.addOnProfiles[index] = standing.addOnProfiles.first { $0.name == reference.name } ?? reference
    }
    if spec.controlPlane.schedulable == nil || NodeSettings(spec).schedulable == NodeSettings(standing).schedulable {
      spec.controlPlane.schedulable = standing.controlPlane.schedulable
    }
    if spec.settings.encryptSecrets == nil
      || NodeSettings(spec).encryptsSecrets == NodeSettings(standing).encryptsSecrets
    {
      spec.settings.encryptSecrets = standing.settings.encryptSecrets
    }
    for entry in spec.settings.logins {
      spec.settings[login: entry.host].loginRevision = max(
        entry.loginRevision, standing.settings[login: entry.host].loginRevision)
    }
    return spec
  }
}
