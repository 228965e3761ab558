extension ClusterValidation {
  /// What a mode needs, and what it has no use for. The values of an environment's fields are checked by the environment.
  static func checkMode(_ spec: Cluster.Spec, _ profile: Profile?, _ findings: inout Findings) {
    checkImage(spec, profile, &findings)
    if spec.has(.clusterAPI) {
      checkController(spec, profile, &findings)
    } else if spec.infrastructure != nil {
      findings.add(
        "spec.infrastructure", .notApplicable,
        "a cluster in \(spec.mode.words) mode has its machines on the site's own hosts",
        advice: "set spec.mode to controller, or remove spec.infrastructure")
    }
  }

  private static func checkImage(_ spec: Cluster.Spec, _ profile: Profile?, _ findings: inout Findings) {
    let layer = profile?.spec.osImage
    if !spec.has(.clusterAPI), profile?.spec.machineLayer != nil {
      findings.add(
        "spec.profile", .notApplicable, "the profile's os layer has machineImages, which only controller mode uses",
        advice: "name an environment, or choose another profile")
    } else if spec.has(.clusterAPI), layer != nil {
      findings.add(
        "spec.profile", .notApplicable, "the profile's os layer names an image for boxes",
        advice: "give the layer machineImages; with machineImages: {} machines get the provider's published image")
    } else if !spec.has(.images), spec.image != nil || layer != nil {
      findings.add(
        spec.image == nil ? "spec.profile" : "spec.image", .notApplicable,
        "only a cluster in appliance mode has an operating system image",
        advice: "set spec.mode to appliance, or remove the image")
    } else if spec.has(.images), spec.image == nil {
      findings.add(
        "spec.image", .missingValue, "a cluster in appliance mode needs an image",
        advice: "name the one that its boxes run, such as shop-os@1: \(easel: "get hosts -o wide")")
    } else if let layer, let image = spec.image, layer != image {
      findings.add(
        "spec.image", .imageOfProfile, "profile \(spec.profile.text) has the image \(layer), not \(image)",
        advice: "use a version of the profile whose os layer has that image")
    }
  }

  private static func checkController(_ spec: Cluster.Spec, _ profile: Profile?, _ findings: inout Findings) {
    if spec.infrastructure == nil {
      findings.add(
        "spec.infrastructure", .missingValue, "a cluster in controller mode needs an environment and an account",
        advice: "use --environment NAME --account NAME")
    }
    let groups =
      [("spec.controlPlane", spec.controlPlane.hosts)]
      + spec.pools.enumerated().map { ("spec.pools[\($0)]", $1.hosts) }
    for (field, hosts) in groups where !hosts.isEmpty {
      findings.add(
        "\(field).hosts", .notApplicable, "Cluster API creates the machines of a cluster in controller mode",
        advice: "list no hosts")
    }
    if spec.controlPlane.endpoint != nil {
      findings.add(
        "spec.controlPlane.endpoint", .notApplicable,
        "the environment provides the endpoint of a cluster in controller mode",
        advice: "leave it out; some environments have a field controlPlaneAddress")
    }
  }
}
