package import EaselModel

/// A simulated site runs no pod, so a placeholder can stand for the content of a layer.
extension Profile.Layer {
  package static func placeholder(for name: String) -> Profile.File {
    Profile.File(
      path: "simulated-\(name).yaml", text: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: simulated-\(name)}\n")
  }

  package var isPlaceholder: Bool {
    let file = Self.placeholder(for: name)
    return manifests.contains(Profile.File(path: file.path, fingerprintOf: file.text))
  }
}
