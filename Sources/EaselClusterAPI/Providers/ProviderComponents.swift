package import EaselModel
internal import EaselYAML

/// The objects of a provider's release, as clusterctl would apply them.
package struct ProviderComponents: Sendable {
  package let release: ProviderRelease
  package private(set) var objects: [JSON]

  /// The contracts that the core provider supports.
  private static let contracts = ["v1beta1", "v1beta2"]

  /// - Parameters:
  ///   - files: the contents of the release's files, in their order.
  ///   - value: gives the value of a variable; nil if it has none.
  /// - Throws: `ContractMismatch` (refused) for a provider that does not fit Cluster API, or `MissingVariables`.
  package init(_ release: ProviderRelease, files: [[UInt8]], value: @escaping (String) -> String?) throws {
    self.release = release
    let isTemplate = release.provider != nil
    if isTemplate { try Self.checkContract(of: release, metadata: files.last ?? []) }
    let text = files.first ?? []
    let variables = ComponentVariables(title: release.title) { release.variables[$0] ?? value($0) }
    objects = try YAMLReader.documents(bytes: isTemplate ? variables.fill(text) : text, file: release.file)
      .map(\.root.json)
    for index in objects.indices {
      for (name, value) in release.labels { objects[index].metadata.labels[name] = .string(value) }
      if release.name == "cert-manager" {
        objects[index].metadata.annotations[Self.certManagerVersion] = .string(release.version)
      }
    }
  }

  private static func checkContract(of release: ProviderRelease, metadata: [UInt8]) throws {
    let series = try YAMLReader.documents(bytes: metadata, file: "metadata.yaml").first?.root.json.releaseSeries.array
    let version = KubernetesVersion(release.version)
    let found = series?.first { $0.major.int == version?.major && $0.minor.int == version?.minor }?.contract.string
    guard let found, contracts.contains(found) else {
      throw EaselError(
        .refused, .contractMismatch,
        "\(release.title) follows \(found.map { "the contract \($0)" } ?? "an unknown contract"), and Cluster API "
          + "\(ProviderRelease.clusterAPIVersion) supports \(contracts.joined(separator: " and "))",
        advice: "check that the source has the right files for this version")
    }
  }

  // MARK: Images

  /// All images that its pods run, sorted.
  package var images: [String] {
    var images: Set<String> = []
    for var object in objects {
      Self.changeImages(of: &object) { image in
        images.insert(image)
        return image
      }
    }
    return images.sorted()
  }

  /// Takes the images from another registry, which has them under the same paths: `harbor.example/k8s`.
  package mutating func useImages(from registry: String) {
    for index in objects.indices {
      Self.changeImages(of: &objects[index]) { image in
        let parts = image.split(separator: "/", maxSplits: 1)
        // The first part is a registry, or the image is Docker's.
        let isRegistry = parts.count == 2 && (parts[0].contains { ".:".contains($0) } || parts[0] == "localhost")
        return "\(registry)/\(isRegistry ? String(parts[1]) : image)"
      }
    }
  }

  /// Takes the images from where an earlier release's are, if `useImages` has put them there.
  package mutating func useRegistry(of running: [String]) {
    func repository(_ image: String) -> Substring { image[..<(image.lastIndex(of: ":") ?? image.endIndex)] }
    for own in images.map(repository) {
      let path = own.drop { $0 != "/" }
      guard !path.isEmpty, let other = running.map(repository).first(where: { $0 != own && $0.hasSuffix(path) }) else {
        continue
      }
      return useImages(from: String(other.dropLast(path.count)))
    }
  }

  private static func changeImages(of object: inout JSON, _ change: (String) -> String) {
    guard ["Deployment", "DaemonSet"].contains(object.kind) else { return }
    for list in ["containers", "initContainers"] {
      guard var containers = object.spec.template.spec[list].array else { continue }
      for index in containers.indices {
        if let image = containers[index].image.string { containers[index].image = .string(change(image)) }
      }
      object.spec.template.spec[list] = .array(containers)
    }
  }
}
