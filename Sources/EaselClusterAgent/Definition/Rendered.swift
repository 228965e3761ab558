import EaselFiles
import EaselHostPlan
import EaselKube
import EaselModel
import EaselYAML
import FoundationEssentials

/// A layer with the cluster's values in it: exactly what is installed. Its files and objects are on disk until it is released.
struct Rendered: Sendable {
  let layer: Profile.Layer
  /// See `digest(of:_:)`.
  let digest: String
  let folder: TemporaryFolder
  /// Of manifests, with the layer's labels.
  private(set) var objects: [PendingObject] = []
  /// Of a chart.
  private(set) var values: JSON = [:]
  /// The chart's archive or folder.
  private(set) var chart: String?

  /// - Throws: all that is wrong in the layer's files, with its places.
  init(_ layer: Profile.Layer, _ values: ProfileValues, in cluster: KubeClient) async throws {
    (self.layer, digest, folder) = (layer, try Self.digest(of: layer, values), try TemporaryFolder())
    let spool = try ObjectSpool(in: folder)
    guard let content = layer.content else {
      objects = try Self.inlineObjects(layer, values).map(spool.add)
      if let file = layer.chart?.values { self.values = try Self.values(Array(file.text.utf8), file, layer, values) }
      chart = try layer.chart.map(writeInline)
      return
    }
    let archive = try await Self.download(content, of: layer.name, from: cluster, to: folder)
    defer { try? FileManager.default.removeItem(atPath: archive) }
    try TarReader.read(file: archive, named: "the layer \(layer.name)") { entry in
      if entry.path == LayerArchive.chart { chart = try folder.write(entry.path, try entry.bytes()) }
      if entry.path == LayerArchive.values, let file = layer.chart?.values {
        self.values = try Self.values(try entry.bytes(), file, layer, values)
      }
      guard let index = LayerArchive.manifestIndex(of: entry.path), layer.manifests.indices.contains(index) else {
        return
      }
      let file = layer.manifests[index]
      func add(_ document: YAMLDocument) throws {
        objects += try Self.objects(in: document, of: layer, file.isRemote ? nil : values).map(spool.add)
      }
      var stream = DocumentStream(file: "\(layer.name)/\(file.path)")
      try entry.read { try stream.add($0, add) }
      try stream.finish(add)
    }
  }

  /// The same for the same files and values. That of a layer with content is known without its files.
  static func digest(of layer: Profile.Layer, _ values: ProfileValues) throws -> String {
    var digest = UID("").derived("\(layer.version) \(layer.namespace ?? "")")
    if let content = layer.content {
      for file in layer.files { digest = digest.derived(file.path).derived(file.fingerprint) }
      return digest.derived(try values.text(of: content.variables)).derived(layer.imagePullPolicy?.rawValue ?? "").text
    }
    let filled = try layer.chart?.values.map { try self.values(Array($0.text.utf8), $0, layer, values) } ?? [:]
    digest = digest.derived(filled.text)
    for object in try inlineObjects(layer, values) { digest = digest.derived(object.json.text) }
    if let chart = layer.chart {
      digest = digest.derived(chart.archive ?? "")
      for file in chart.files { digest = digest.derived(file.path).derived(file.text) }
    }
    return digest.text
  }

  /// - Parameter values: nil leaves the text as it is.
  static func objects(in document: YAMLDocument, of layer: Profile.Layer, _ values: ProfileValues?) throws
    -> [KubeObject]
  {
    try ManifestObject.all(in: try values?.fill(document) ?? document.root).map { item in
      guard item.json.apiVersion.string != nil, item.json.kind.string != nil, item.json.metadata.name.string != nil
      else {
        throw EaselError(
          .usage, .invalidManifest, "an object has no apiVersion, kind or metadata.name", file: document.file,
          line: item.node.mark.line, column: item.node.mark.column)
      }
      var object = KubeObject(item.json)
      Labels.set(on: &object.json.metadata, layer: layer.name, version: layer.version)
      if let policy = layer.imagePullPolicy {
        object.json.changeContainers { $0.imagePullPolicy = .string(policy.rawValue) }
      }
      return object
    }
  }

  private static func inlineObjects(_ layer: Profile.Layer, _ values: ProfileValues) throws -> [KubeObject] {
    var found: [KubeObject] = []
    for file in layer.manifests {
      try DocumentStream.read(Array(file.text.utf8), file: "\(layer.name)/\(file.path)") {
        found += try objects(in: $0, of: layer, values)
      }
    }
    return found
  }

  private static func values(_ bytes: [UInt8], _ file: Profile.File, _ layer: Profile.Layer, _ values: ProfileValues)
    throws -> JSON
  {
    let documents = try YAMLReader.documents(bytes: bytes, file: "\(layer.name)/\(file.path)", dialect: .kubernetes)
    return try YAMLDocument(merging: documents).map { try values.fill($0).json } ?? [:]
  }

  private func writeInline(_ chart: Profile.Chart) throws -> String {
    if let archive = chart.archive {
      guard let data = Data(base64Encoded: archive) else {
        throw EaselError(.usage, .invalidProfile, "the chart \(chart.path) is not valid Base64")
      }
      return try folder.write(LayerArchive.chart, Array(data))
    }
    for file in chart.files { _ = try folder.write("chart/\(file.path)", Array(file.text.utf8)) }
    return "\(folder.path)/chart"
  }

  /// Joins the ConfigMaps of an archive in a file, and verifies it.
  private static func download(
    _ content: Profile.Layer.Content, of layer: String, from cluster: KubeClient, to folder: TemporaryFolder
  ) async throws -> String {
    let file = try ObjectSpool(in: folder, named: "layer.tgz")
    var hash = SHA256()
    for name in content.partNames {
      do {
        let part = try await cluster.get(.configMap, name, in: ClusterResource.namespace)
        let bytes = Array(Data(base64Encoded: part.binaryData.part.string ?? "") ?? Data())
        hash.update(bytes)
        _ = try file.append(bytes)
      } catch let error as EaselError where error.is(.notFound) { break }
    }
    guard hash.finishHex() == content.sha256 else {
      throw EaselError(
        .failed, .layerMissing, "the files of \(layer) are missing or damaged in the cluster",
        advice: "the site brings them with `easel upgrade agent CLUSTER`")
    }
    return file.path
  }
}
