import EaselKube
import EaselModel
import EaselYAML

extension Helm {
  /// Lists the objects that a release would have, without its hooks, and changes nothing.
  func predict(_ rendered: Rendered, isUpgrade: Bool, _ add: (KubeObject) -> Void) async throws {
    let command =
      try ["template", "--include-crds", "--no-hooks"] + (isUpgrade ? ["--is-upgrade"] : [])
      + arguments(rendered, chart: rendered.chart ?? "")
    let output: [UInt8]
    do {
      output = try await run(
        command + ["--dry-run=server", "--skip-crds", "--take-ownership", "--disable-openapi-validation"],
        rendered.folder)
    } catch let error as EaselError where error.is(.helmFailed) {
      // With a cluster, Helm refuses the kinds that an earlier layer has yet to define.
      output = try await run(command, rendered.folder)
    }
    try DocumentStream.read(output, file: rendered.layer.name) { document in
      for object in ManifestObject.all(in: document.root) where object.json.metadata.name != .null {
        add(KubeObject(object.json))
      }
    }
  }
}
