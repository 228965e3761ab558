import EaselKube
import EaselModel
import EaselYAML

/// Every object of a chart gets the labels of its layer, and Helm is told to keep what holds data.
enum ChartLabels {
  /// - Parameter change: gets each object first.
  static func add(
    to manifests: [UInt8], layer: String, version: String, imagePullPolicy: String? = nil,
    change: (KubeObject) -> KubeObject = { $0 }
  ) -> String {
    documents(manifests).map { bytes in
      var unchanged: String { String(decoding: bytes, as: UTF8.self) }
      // What cannot be read here is Helm's to judge.
      guard let document = try? YAMLReader.documents(bytes: Array(bytes), file: "", dialect: .kubernetes).first else {
        return unchanged
      }
      let objects = ManifestObject.all(in: document.root).map(\.json)
      guard objects.allSatisfy({ $0.kind.string != nil && $0.metadata.object != nil }) else { return unchanged }
      let labelled = objects.map { object in
        var object = change(KubeObject(object)).json
        Labels.set(on: &object.metadata, layer: layer, version: version)
        if let imagePullPolicy { object.changeContainers { $0.imagePullPolicy = .string(imagePullPolicy) } }
        if Retention.holdsData(KubeObject(object).kind) { object.metadata.annotations[Retention.policy] = "keep" }
        return object
      }
      return (try? labelled.map(yaml).joined(separator: "---\n")) ?? unchanged
    }.joined(separator: "---\n")
  }

  /// A definition's schema goes on one line. Indented, it is mostly spaces, which Helm compresses again for every hook.
  private static func yaml(_ object: JSON) throws -> String {
    guard KubeObject(object).kind == .customResourceDefinition else { return try ManifestWriter.yaml(value: object) }
    var head = object
    head.spec = .null
    return try ManifestWriter.yaml(value: head) + "spec: \(ManifestWriter.flowYAML(value: object.spec))\n"
  }

  private static func documents(_ bytes: [UInt8]) -> [ArraySlice<UInt8>] {
    let separators = bytes.split(separator: 10).filter { $0.starts(with: "---".utf8) }
    let starts = [0] + separators.map { min($0.endIndex + 1, bytes.count) }
    return zip(starts, separators.map(\.startIndex) + [bytes.count]).map { bytes[$0..<$1] }
      .filter { $0.contains { $0 > 32 } }
  }
}
