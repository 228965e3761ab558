/// An add-on by name: where its project publishes it, and what it needs. Not stored in a site; a profile is created from it.
package struct Pack: Codable, Sendable, Hashable {
  package var name: String
  package var description: String
  package var kind: Profile.Layer.Kind
  /// Those that were tested, the default first. `{version}` in the fields below stands for the chosen one.
  package var versions: [String] {
    get { givenVersions ?? [] }
    set { givenVersions = newValue }
  }
  /// The file of a built-in pack has none, as the version table pins it.
  var givenVersions: [String]?
  /// The minors that it supports: `v1.33-v1.36`.
  package var kubernetes: String?
  /// A profile takes only one of the packs that provide the same.
  package var provides: String?
  package var namespace: String?
  package var repository: String?
  package var chart: String?
  /// URLs.
  package var manifests: [String]?
  /// The text of the values file.
  package var values: String?
  /// The text of a manifest of its own, such as the custom resource for an operator.
  package var objects: String?
  /// The text of the file with changes to `manifests`.
  package var patches: String?
  /// Those that its objects do not name as containers.
  package var images: [String]?
  /// What it listens on in the hosts' network, with the purpose.
  package var ports: [String]?
  package var hostNeeds: [String]?
  /// The names of the same add-on in Palette.
  package var palette: [String]?

  private enum CodingKeys: String, CodingKey {
    case name, description, kind
    case givenVersions = "versions"
    case kubernetes, provides, namespace, repository, chart, manifests, values, objects, patches, images, ports
    case hostNeeds, palette
  }
}
