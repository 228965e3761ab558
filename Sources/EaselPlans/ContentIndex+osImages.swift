package import EaselModel

extension ContentIndex {
  /// The files of an appliance image, in the order in which a box takes them: the unified kernel image, the root, and its hashes.
  package static let osImageParts = ["boot", "root", "verity"]

  /// Nil unless all parts are listed.
  package func files(of image: OSImage.Reference) -> [Item]? {
    let found = Self.osImageParts.compactMap { name in items.first { $0.osImage == image && $0.name == name } }
    return found.count == Self.osImageParts.count ? found : nil
  }

  /// The complete appliance images.
  package var osImages: [OSImage] {
    items.compactMap { item in
      guard item.name == "boot", let image = item.osImage, files(of: image) != nil else { return nil }
      return KubernetesVersion(item.version).map { OSImage(image, kubernetesVersion: $0) }
    }
  }

  /// The same with made-up files of further images, for simulated sites.
  package func including(osImages: [OSImage]) -> ContentIndex {
    var index = self
    for image in osImages where files(of: image.reference) == nil {
      for (name, size) in zip(Self.osImageParts, [60_000_000, 900_000_000, 8_000_000]) {
        let path = "os/\(image.reference)/\(name)"
        var item = Item(
          path: path, sha256: Self.fakeDigest(path), size: Int64(size), role: "os", name: name,
          version: "\(image.kubernetesVersion)")
        item.osImage = image.reference
        index.items.append(item)
      }
    }
    return index
  }
}
