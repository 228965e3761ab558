internal import EaselFiles
internal import EaselHostPlan
package import EaselModel
internal import EaselYAML
internal import FoundationEssentials

extension ProfileDraft {
  /// A profile of a site as a folder again, under another version. The comments of its `profile.yaml` are not stored.
  ///
  /// - Parameter sources: its cache gets what the profile names by address, so that the folder can be read without a network.
  package init(_ profile: Profile, version: String, sources: ProfileSources) throws {
    self.init(name: profile.stack, version: version)
    variables = profile.spec.variables
    var lock = ProfileLock()
    for layer in profile.spec.layers {
      var form = ProfileForm.Layer(layer)
      var stored: [String: [UInt8]] = [:]
      if let content = layer.content {
        try TarReader.read(content.bytes ?? [], named: layer.name) { stored[$0.path] = try $0.bytes() }
      }
      func keep(_ source: RemoteSource, _ bytes: [UInt8]) {
        sources.cache(bytes)
        lock.record(source, sha256: SHA256.hex(bytes))
      }
      for (index, file) in layer.manifests.enumerated() {
        let bytes =
          stored[LayerArchive.original(index)] ?? stored[LayerArchive.manifest(index)] ?? Array(file.text.utf8)
        if file.isRemote { keep(.file(url: file.path), bytes) } else { files.append((file.path, bytes)) }
      }
      if let patches = layer.patches { files.append((patches.path, Array(patches.text.utf8))) }
      if let chart = layer.chart {
        let archive = stored[LayerArchive.chart] ?? chart.archive.flatMap { Data(base64Encoded: $0) }.map(Array.init)
        if let source = try RemoteSource.chart(
          chart.path, repository: chart.repository, version: chart.version ?? layer.version)
        {
          keep(source, archive ?? [])
        } else if let archive, chart.files.allSatisfy({ $0.path == chart.path }) {
          files.append((chart.path, archive))
        } else {
          let unpacked = try archive.map { try ChartFiles(archive: $0, named: chart.path).files }
          files += (unpacked ?? chart.files.map { ($0.path, Array($0.text.utf8)) }).map {
            ("\(chart.path)/\($0.path)", $0.bytes)
          }
        }
        if let values = chart.values {
          files.append((values.path, stored[LayerArchive.values] ?? Array(values.text.utf8)))
        } else {
          addValues(nil, to: &form)
        }
      }
      layers.append(form)
    }
    if lock.isChanged { files.append((ProfileLock.fileName, try lock.bytes())) }
  }
}
