internal import EaselClusterAPI
internal import EaselFiles
package import EaselModel
internal import EaselYAML

extension ProfileDraft {
  /// `edge`, or an environment's built-in profile; nil if none has that name.
  package init?(builtIn name: String, from library: @autoclosure () throws -> PackLibrary) throws {
    if [Profile.edge.name, Profile.edge.text].contains(name) {
      try self.init(edgeFrom: library())
      return
    }
    guard
      let environment = Environment.all.first(where: {
        [$0.builtInProfile?.name, $0.builtInProfile?.text].contains(name)
      }),
      let reference = environment.builtInProfile
    else { return nil }
    try self.init(
      name: reference.name, version: reference.version, packs: environment.packs.map(Self.pinned), from: library())
  }

  /// The built-in profiles keep the versions of packs that were compared with their projects' files. Those also cover every minor
  /// that the profiles have been offered for. Raise a profile's version with any of these.
  static func pinned(_ pack: String) -> String {
    let versions = [
      "aws-ebs-csi": "2.64.0", "azure-disk-csi": "1.34.5", "calico": "v3.32.1", "calico-operator": "v3.32.1",
      "cloud-provider-aws": "0.0.11", "cloud-provider-azure": "1.36.0", "cloud-provider-gcp": "v35.0.8",
      "cloud-provider-openstack": "2.35.0", "cloud-provider-vsphere": "1.35.1", "gcp-pd-csi": "v1.17.4",
      "metallb": "v0.16.1", "metrics-server": "3.13.1", "openstack-cinder-csi": "2.35.0", "traefik-on-nodes": "41.3.0",
      "vsphere-csi": "v3.7.3",
    ]
    return versions[pack].map { "\(pack)@\($0)" } ?? pack
  }

  /// The same layers with a placeholder as their content, so that a simulated site needs no network.
  package var simulated: ProfileDraft {
    var draft = ProfileDraft(name: name, version: version)
    draft.variables = variables
    for original in layers {
      var layer = ProfileForm.Layer(name: original.name, kind: original.kind, version: original.version.text)
      if layer.kind.isAddOn {
        let file = Profile.Layer.placeholder(for: layer.name)
        layer.namespace = original.namespace
        layer.ports = original.ports
        layer.manifests = [file.path]
        layer.dependsOn = original.dependsOn
        layer.onlyIf = original.onlyIf
        layer.promises = original.promises
        draft.files.append((file.path, Array(file.text.utf8)))
      }
      draft.layers.append(layer)
    }
    return draft
  }

  /// A profile of placeholders for add-ons, which are given as their names and versions.
  package static func simulated(_ reference: Cluster.ProfileReference, addOns: KeyValuePairs<String, String>)
    -> ProfileDraft
  {
    var draft = ProfileDraft(name: reference.name, version: reference.version)
    draft.layers = addOns.map { ProfileForm.Layer(name: $0.key, kind: .addon, version: $0.value) }
    return draft.simulated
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
        advice: first.is(.downloadFailed) && !first.advice.contains("--profile PROFILE")
          ? "\(first.remedy); \(offline)"
          : Advice(first.advice.replacing("PROFILE", with: name), commands: first.commands))
    }
  }

  /// Fetches its charts and manifests. Blocks.
  package func profile(sources: ProfileSources) throws -> Profile? {
    try withFolder { try ProfileFolder.read($0, sources: sources).first?.record.as(Profile.self) }
  }
}
