/// The names in the archive of a layer (`Profile.Layer.Content`). This is a stored format.
package enum LayerArchive {
  /// The chart as Helm packs one, also if the profile has it as a folder.
  package static let chart = "chart.tgz"
  package static let values = "values.yaml"

  /// - Parameter index: in the layer's `manifests`.
  package static func manifest(_ index: Int) -> String { "manifests/\(index)" }

  /// A manifest as it was before the layer's patches.
  package static func original(_ index: Int) -> String { "originals/\(index)" }

  package static func manifestIndex(of path: String) -> Int? {
    path.hasPrefix("manifests/") ? Int(path.dropFirst("manifests/".count)) : nil
  }
}
