/// The names in the archive of a layer (`Profile.Layer.Content`). This is a stored format.
package enum LayerArchive {
  /// The chart as Helm packs one, also if the profile has it as a folder.
  package static let chart = "chart.tgz"
  package static let values = "values.yaml"

  /// - Parameter index: in the layer's `manifests`.
  package static func manifest(_ index: Int) -> String { "manifests/\(index)" }

  package static func manifestIndex(of path: String) -> Int? {
    path.hasPrefix("manifests/") ? Int(path.dropFirst("manifests/".count)) : nil
  }
}
