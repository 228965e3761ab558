internal import EaselClusterAPI
internal import EaselFiles
package import EaselModel
internal import EaselYAML

extension ProfileDraft {
  /// An environment's built-in profile; nil if none has that name.
  package init?(builtIn name: String, from library: @autoclosure () throws -> PackLibrary) throws {
    guard
      let environment = Environment.all.first(where: {
        [$0.builtInProfile?.name, $0.builtInProfile?.text].contains(name)
      }),
      let reference = environment.builtInProfile
    else { return nil }
    try self.init(name: reference.name, version: reference.version, packs: environment.packs, from: library())
  }

  /// The same layers with a placeholder as their content, so that a simulated site needs no network.
  package var simulated: ProfileDraft {
    var draft = ProfileDraft(name: name, version: version)
    for original in layers {
      var layer = ProfileForm.Layer(name: original.name, kind: original.kind, version: original.version.text)
      if layer.kind.isAddOn {
        let name = "simulated-\(layer.name)"
        (layer.namespace, layer.ports, layer.manifests) = (original.namespace, original.ports, ["\(name).yaml"])
        draft.files.append(("\(name).yaml", Array("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: \(name)}\n".utf8)))
      }
      draft.layers.append(layer)
    }
    return draft
  }

  /// Runs `body` with the draft as a folder, which is removed afterwards.
  package func withFolder<Result>(_ body: (String) throws -> Result) throws -> Result {
    let folder = try TemporaryFolder()
    defer { withExtendedLifetime(folder) {} }
    try write(to: folder.path)
    do { return try body(folder.path) } catch let error as EaselError {
      let first = error.each[0]
      let offline: Advice = "without a network, \(Advice.carry("--profile \(name)"))"
      throw EaselError(
        first.category, reported: first.code, "preparing the profile \(name): \(first.message)",
        advice: first.is(.downloadFailed)
          ? "\(first.remedy); \(offline)"
          : Advice(first.advice.replacing("PROFILE", with: name), commands: first.commands))
    }
  }

  /// Fetches its charts and manifests. Blocks.
  package func profile(sources: ProfileSources) throws -> Profile? {
    try withFolder { try ProfileFolder.read($0, sources: sources).first?.record.as(Profile.self) }
  }
}
