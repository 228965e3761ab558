import EaselFiles
import EaselModel
import EaselYAML

extension Helm {
  /// The objects in the chart's `crds` folders. Helm would only create them, and never upgrade them.
  ///
  /// - Returns: `areComplete` is false if those of subcharts are left to Helm.
  func definitions(of rendered: Rendered) async throws -> (objects: [PendingObject], areComplete: Bool) {
    var chart = ChartFiles(rendered.layer.chart?.files.map { ($0.path, Array($0.text.utf8)) } ?? [])
    if let path = rendered.chart, path.hasSuffix(".tgz") {
      chart = try Self.unpack(try InputFile.read(path, limit: TarReader.maxBytes) ?? [], named: rendered.layer.name)
    }
    let all = chart.files.filter { ChartFiles.isDefinition(Self.pathInOwnChart($0.path)) }
    var files = all.filter { ChartFiles.isDefinition($0.path) }
    var areComplete = files.count == all.count
    if !areComplete, let enabled = try? await enabled(all.map(\.path), in: chart, of: rendered) {
      (files, areComplete) = (enabled.map { all[$0] }, true)
    }
    let spool = try ObjectSpool(in: rendered.folder)
    var objects: [PendingObject] = []
    for file in files {
      try DocumentStream.read(file.bytes, file: "\(rendered.layer.name)/\(file.path)") {
        objects += try Rendered.objects(in: $0, of: rendered.layer, nil).map(spool.add)
      }
    }
    return (objects, areComplete)
  }

  /// The indices of the definitions whose subcharts the values enable, which only Helm knows. It renders a copy that has
  /// the index in place of each definition, and no templates: those are slow, and can fail without a cluster.
  private func enabled(_ paths: [String], in chart: ChartFiles, of rendered: Rendered) async throws -> [Int] {
    let marker = "# definition "
    let copy = ChartFiles(
      chart.files.filter { Self.decidesSubcharts($0.path) }
        + paths.enumerated().map { ($1, Array("\(marker)\($0)\n".utf8)) })
    let archive = try rendered.folder.write("definitions.tgz", try copy.archive())
    let output = try await run(["template", "--include-crds"] + arguments(rendered, chart: archive), rendered.folder)
    return String(decoding: output, as: UTF8.self).split(separator: "\n").filter { $0.hasPrefix(marker) }
      .compactMap { Int($0.dropFirst(marker.count)) }.filter(paths.indices.contains)
  }

  /// With packed subcharts as folders, and only the bytes that `definitions` needs.
  private static func unpack(_ archive: [UInt8], named name: String, depth: Int = 0) throws -> ChartFiles {
    func isSubchart(_ path: String) -> Bool { depth < 8 && ChartFiles.isPackedSubchart(pathInOwnChart(path)) }
    let chart = try ChartFiles(archive: archive, named: name) {
      isSubchart($0) || decidesSubcharts($0) || ChartFiles.isDefinition(pathInOwnChart($0))
    }
    return ChartFiles(
      chart.files.flatMap { path, bytes -> [(path: String, bytes: [UInt8])] in
        guard isSubchart(path), let inner = try? unpack(bytes, named: path, depth: depth + 1) else {
          return [(path, bytes)]
        }
        return inner.files.map { ("\(path).d/\($0.path)", $0.bytes) }
      })
  }

  private static func decidesSubcharts(_ path: String) -> Bool {
    ["Chart.yaml", "requirements.yaml", "values.yaml"].contains(pathInOwnChart(path))
  }

  /// `crds/a.yaml` for `charts/db/crds/a.yaml`.
  private static func pathInOwnChart(_ path: String) -> String {
    var parts = path.split(separator: "/")[...]
    while parts.count > 2, parts.first == "charts" { parts.removeFirst(2) }
    return parts.joined(separator: "/")
  }
}
