internal import EaselFiles
package import EaselModel
internal import FoundationEssentials

extension LayerStore {
  /// What earlier releases allowed for a whole profile.
  private static let maxPrintedBytes = 700_000

  /// A task for printing. Earlier releases printed the texts of its profile's files, so layers of a size that they allowed get them.
  package func withTexts(_ task: DurableTask) throws -> DurableTask {
    var input = try JSON(parsing: JSONWriter.encode(task.spec.input))
    guard case let json = input.agent.definition.profile, json.object != nil else { return task }
    var profile = try JSONWriter.encode(json).withUnsafeBytes {
      try JSONReader(texts: 8).decode(Profile.Spec.self, from: $0)
    }
    profile.layers = profile.layers.map { (try? withTexts($0)) ?? $0 }
    input.agent.definition.profile = try JSON(parsing: JSONWriter.encode(profile))
    var task = task
    task.spec.input = TaskValue(input)
    return task
  }

  private func withTexts(_ layer: Profile.Layer) throws -> Profile.Layer {
    guard let content = layer.content, content.size <= Self.maxPrintedBytes else { return layer }
    var stored: [String: [UInt8]] = [:]
    try TarReader.read(try bytes(of: content), named: layer.name) { stored[$0.path] = try $0.bytes() }
    func text(_ bytes: [UInt8]?) -> String { String(decoding: bytes ?? [], as: UTF8.self) }
    var layer = layer
    for index in layer.manifests.indices { layer.manifests[index].text = text(stored[LayerArchive.manifest(index)]) }
    guard var chart = layer.chart, let archive = stored[LayerArchive.chart] else { return layer }
    chart.values?.text = text(stored[LayerArchive.values])
    if chart.files.allSatisfy({ $0.path == chart.path }) {
      chart.archive = Data(archive).base64EncodedString()
    } else {
      let files = try ChartFiles(archive: archive, named: chart.path)
      for index in chart.files.indices { chart.files[index].text = text(files[chart.files[index].path]) }
    }
    layer.chart = chart
    return layer
  }
}
