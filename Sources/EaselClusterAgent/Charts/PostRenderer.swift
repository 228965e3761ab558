import CSys
import EaselFiles
import EaselKube
import EaselModel
import EaselYAML
import FoundationEssentials

/// Passes what a chart renders through this program before Helm applies it.
struct PostRenderer {
  private(set) var arguments: [String]
  private(set) var environment: [String: String] = [:]

  init(_ layer: Profile.Layer, helm: Helm, folder: TemporaryFolder) async throws {
    let program = try helm.labeller ?? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
    let words =
      ["cluster-agent", "label", layer.name, layer.version] + (layer.imagePullPolicy.map { [$0.rawValue] } ?? [])
    if try await helm.run(["version", "--short"], folder).hasPrefix("v3.") {
      arguments = ["--post-renderer", program] + words.flatMap { ["--post-renderer-args", $0] }
      return
    }
    // Since version 4 it is a plugin.
    let plugin: JSON = [
      "apiVersion": "v1", "type": "postrenderer/v1", "name": "easel", "version": "1.0.0", "runtime": "subprocess",
      "runtimeConfig": ["platformCommand": [["command": .string(program), "args": .array(words.map { .string($0) })]]],
    ]
    let file = try folder.write("plugins/easel/plugin.yaml", Array(plugin.text.utf8))
    // It applies on the server's side as Easel does: what others have changed or created becomes the layer's.
    arguments = ["--post-renderer", "easel", "--server-side=true", "--force-conflicts", "--take-ownership"]
    environment = ["HELM_PLUGINS": String(file.dropLast("/easel/plugin.yaml".count))]
  }
}

/// What the post-renderer does: every object gets the labels of its layer, and Helm is told to keep what holds data.
package enum ChartLabels {
  package static func add(to manifests: String, layer: String, version: String, imagePullPolicy: String? = nil)
    -> String
  {
    documents(manifests).map { text in
      // What cannot be read here is Helm's to judge.
      guard let document = try? YAMLReader.documents(bytes: Array(text.utf8), file: "", dialect: .kubernetes).first
      else {
        return text
      }
      let objects = ManifestObject.all(in: document.root).map(\.json)
      guard objects.allSatisfy({ $0.kind.string != nil && $0.metadata.object != nil }) else { return text }
      let labelled = objects.map { object in
        var object = object
        Labels.set(on: &object.metadata, layer: layer, version: version)
        if let imagePullPolicy { object.changeContainers { $0.imagePullPolicy = .string(imagePullPolicy) } }
        if Retention.holdsData(KubeObject(object).kind) { object.metadata.annotations[Retention.policy] = "keep" }
        return object
      }
      return (try? labelled.map { try ManifestWriter.yaml(value: $0) }.joined(separator: "---\n")) ?? text
    }.joined(separator: "---\n")
  }

  private static func documents(_ text: String) -> [String] {
    var documents = [""]
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      if line.hasPrefix("---") { documents.append("") } else { documents[documents.count - 1] += line + "\n" }
    }
    return documents.filter { $0.contains { !$0.isWhitespace } }
  }
}
