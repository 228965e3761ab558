internal import EaselFiles
internal import EaselModel
internal import FoundationEssentials

/// Estimates the Secret in which Helm stores a release: JSON with the chart's own files in Base64, the values and the rendered
/// objects, gzipped and in Base64 again (`encodeRelease` in `pkg/storage/driver`). Subcharts count only with what they render.
enum ReleaseSize {
  private static let limit = 1 << 20

  /// - Parameter output: of `helm template --include-crds`.
  /// - Returns: nil if it fits.
  static func warning(for chart: PackedChart, values: JSON, output: [UInt8]) throws -> EaselError? {
    var release = Array(values.text.utf8)
    for (path, bytes) in try ChartFiles(
      archive: chart.archive, named: chart.shown, isNeeded: { !$0.hasPrefix("charts/") }
    ).files {
      release += path == "values.yaml" ? bytes : Array(Data(bytes).base64EncodedData())
    }
    for (path, text) in HelmOutput.sources(in: output) where path.split(separator: "/").contains("templates") {
      release += text
    }
    var size = release.count * 4 / 3
    // Helm's level is slow, and only matters near the limit.
    for level in [1, 9] where size > limit {
      let archive = try TarBuilder(compressionLevel: level)
      try archive.add("release", release)
      size = try archive.finish().count * 4 / 3
    }
    guard size > limit else { return nil }
    return EaselError(
      .usage, .releaseTooLarge,
      "the chart's release takes about \(size / 1024) KiB, and Helm cannot store more than 1 MiB in its Secret",
      advice: "move large objects to manifests, list unused files in .helmignore, or split the chart")
  }
}
