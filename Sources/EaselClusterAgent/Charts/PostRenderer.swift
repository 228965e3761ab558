import EaselFiles
import EaselModel
import FoundationEssentials

/// Passes what a chart renders through this program before Helm applies it.
struct PostRenderer {
  private(set) var arguments: [String]
  private(set) var environment: [String: String] = [:]

  init(_ layer: Profile.Layer, helm: Helm, folder: TemporaryFolder) async throws {
    let program = try helm.labeller ?? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/exe")
    let words =
      ["cluster-agent", "label", layer.name, layer.version] + (layer.imagePullPolicy.map { [$0.rawValue] } ?? [])
    if try await helm.version(folder).hasPrefix("v3.") {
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
    // The server validates strictly. Helm would parse an OpenAPI document for each object, only to find that out.
    arguments.append("--disable-openapi-validation")
    environment = ["HELM_PLUGINS": String(file.dropLast("/easel/plugin.yaml".count))]
  }
}
