package import EaselModel

extension Environment {
  /// The field that names the machines' image.
  package var imageField: String? { fields.first(where: \.isImage)?.name }

  fileprivate var regionField: String? { fields.map(\.name).first(where: ["region", "location"].contains) }

  /// Refuses a key of `machineImages` that no cluster could match.
  package static func check(imageKey key: String) throws {
    let parts = key.split(separator: "/", omittingEmptySubsequences: false)
    let environment = try named(String(parts[0]))
    let hasRegions = environment.regionField != nil
    guard parts.count > (hasRegions ? 2 : 1) || parts.contains("") else { return }
    throw EaselError(
      .refused, .invalidLayer, "\"\(key)\" names no region of \(environment.title)",
      advice: hasRegions
        ? "write \(parts[0]) or \(parts[0])/REGION" : "clusters there choose no region: write \(parts[0])")
  }

  /// Gives a cluster the image of its profile's `os` layer, unless the user has named another one.
  package func takeImage(of layer: Profile.Layer?, into infrastructure: inout Cluster.Infrastructure) {
    let (images, values) = (layer?.machineImages ?? [:], infrastructure.values)
    let image = regionField.flatMap { values[$0] }.flatMap { images["\(name)/\($0)"] } ?? images[name]
    if let field = imageField, image != nil || infrastructure.osLayerImage != nil,
      [nil, "", infrastructure.osLayerImage].contains(values[field])
    {
      infrastructure.values[field] = image
    }
    (infrastructure.osLayer, infrastructure.osLayerImage) = (layer.map { "\($0.name)@\($0.version)" }, image)
  }
}

/// Without an image of its own, a cluster has the provider's, which is looked up again for every new machine.
extension Blueprint {
  /// The field that would name an image of its own, and the cluster's region; nil if it has one, or needs none.
  package var publishedImage: (field: String, region: String)? {
    guard environment.publishedImages != nil, let field = environment.imageField, !has(field) else { return nil }
    return (field, environment.regionField.map(text) ?? "")
  }

  /// Asks the environment. Blocks.
  package func publishedVersions(_ api: Inquiry) throws -> [KubernetesVersion] {
    try environment.publishedImages?(api) ?? []
  }

  /// For plans.
  package var imageWarning: String? {
    publishedImage.map { field, _ in
      "the provider's image is not meant for production: once it is withdrawn, no machine can be added or replaced; "
        + "name an image of your own with --set \(field)=IMAGE"
    }
  }
}

extension Profile.Spec {
  /// The Packer variables with which Kubernetes' image-builder makes a machine image that has the add-ons' images.
  package func imageBuilderVariables(for version: KubernetesVersion) -> [String: String] {
    let plain = String(version.description.dropFirst())
    var variables = [
      "kubernetes_semver": version.description, "kubernetes_series": "v\(version.major).\(version.minor)",
      // The revision of a package is not always 1.1.
      "kubernetes_deb_version": "\(plain)-*", "kubernetes_rpm_version": plain,
    ]
    let images = images(values: [:]).all
    guard !images.isEmpty else { return variables }
    variables["load_additional_components"] = "true"
    variables["additional_registry_images"] = "true"
    variables["additional_registry_images_list"] = images.joined(separator: ",")
    return variables
  }
}
