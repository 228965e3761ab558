package import EaselModel

extension Environment {
  /// The field that names the machines' image.
  package var imageField: String? { fields.first(where: \.isImage)?.name }

  private var regionField: String? { fields.map(\.name).first(where: ["region", "location"].contains) }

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
