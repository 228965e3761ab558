internal import EaselModel
internal import EaselPlans

struct ApplianceAdmission: PlatformAdmission {
  private let hosts = HostAdmission()

  func applyDefaults(to spec: inout Cluster.Spec, name: String, replacing cluster: Cluster?, _ rules: IntentRules)
    throws
  {
    try hosts.applyDefaults(to: &spec, name: name, replacing: cluster, rules)
    var reference = spec.profile
    let layer = rules.site.profiles.settle(&reference)?.spec.osImage
    if spec.image == nil { spec.image = layer ?? rules.site.installedImage(on: spec.namedHosts)?.reference }
    // Another version of the profile brings its image, and with that its Kubernetes.
    if let old = cluster?.spec, let layer, reference != old.profile, spec.image == old.image, layer != old.image {
      let image = try rules.osImage(layer)
      spec.image = layer
      if spec.kubernetesVersion == old.kubernetesVersion { spec.use(image) }
    }
  }

  func checkChange(to spec: Cluster.Spec, of cluster: Cluster, _ rules: IntentRules) throws {
    guard let image = spec.image, image != cluster.spec.image else { return }
    for host in rules.site.hosts where host.status.cluster == cluster.name {
      guard let running = host.appliance?.image, !running.canReach(image) else { continue }
      throw EaselError(
        .refused, .downgrade, "\(host.name) already runs \(running), and takes only higher versions",
        advice: "upgrade to \(running) or later", field: "spec.image")
    }
    guard rules.content?.files(of: image) == nil, rules.content != nil else { return }
    throw rules.missing(image)
  }

  func requireMachines(for spec: Cluster.Spec, of cluster: Cluster?, _ rules: IntentRules) throws {
    let old = cluster?.spec
    let grows = old.map(spec.addsMachines) ?? true
    if let reference = spec.image, rules.content != nil,
      grows || reference != old?.image || spec.kubernetesVersion != old?.kubernetesVersion
    {
      let image = try rules.osImage(reference)
      guard image.kubernetesVersion == spec.kubernetesVersion else {
        throw EaselError(
          .refused, .versionOfImage,
          "the image \(reference) contains Kubernetes \(image.kubernetesVersion), not \(spec.kubernetesVersion)",
          advice: "boxes get Kubernetes with their image: build one with that version, and name it with --image",
          field: "spec.kubernetesVersion")
      }
    }
    try hosts.requireMachines(for: spec, of: cluster, rules)
  }

  func fetches(
    for spec: Cluster.Spec, insteadOf old: Cluster.Spec?, _ cluster: Cluster?, _ profile: Profile?, _ rules: IntentRules
  ) throws -> [String]? {
    try hosts.fetches(for: spec, insteadOf: old, cluster, profile, rules)
  }

  func prepare(_ verb: Operation.Verb, on cluster: Cluster, about machine: Machine?, _ rules: IntentRules) throws
    -> Cluster
  {
    guard verb != .upgradeTools else {
      throw EaselError(
        .refused, .notApplicable, "boxes get their tools with their image",
        advice: "build a new image, then: \(easel: "upgrade cluster \(cluster.name) --image NAME")")
    }
    return try hosts.prepare(verb, on: cluster, about: machine, rules)
  }

  var fallbackAdvice: Advice { hosts.fallbackAdvice }
}

extension IntentRules {
  fileprivate func osImage(_ reference: OSImage.Reference) throws -> OSImage {
    guard let image = site.osImages(with: content?.osImages ?? []).first(where: { $0.reference == reference }) else {
      throw missing(reference)
    }
    return image
  }

  fileprivate func missing(_ reference: OSImage.Reference) -> EaselError {
    .missingImage(reference.description, among: content?.osImages ?? [])
  }
}
