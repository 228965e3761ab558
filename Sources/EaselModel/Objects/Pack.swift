/// An add-on by name: where its project publishes it, and what it needs. Not stored in a site; a profile is created from it.
package struct Pack: Codable, Sendable, Hashable {
  /// The fields in which another version differs from the default one.
  package struct Differences: Codable, Sendable, Hashable {
    package var kubernetes: String?
    package var values: String?
    package var patches: String?
    package var images: [String]?
    package var hostNeeds: [String]?

    package init() {}
  }

  package var name: String
  package var description: String
  package var kind: Profile.Layer.Kind
  /// Those that are known, the default first. `{version}` in the fields below stands for the chosen one.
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
  /// For people; `requires` has what can be checked.
  package var hostNeeds: [String]?
  package var requires: [HostNeed]?
  package var promises: [ClusterCheck.Promise]?
  /// The packs that it waits for, if the profile has them before it. `storage` stands for all of that kind; nil for all earlier ones.
  package var dependsOn: [String]?
  package var variables: [Profile.Variable]?
  /// The names of the same add-on in Palette.
  package var palette: [String]?
  /// By version.
  package var differences: [String: Differences]?

  /// The pack with the fields of one of its versions.
  package func at(_ version: String) -> Pack {
    guard let own = differences?[version] else { return self }
    var pack = self
    pack.kubernetes = own.kubernetes ?? kubernetes
    pack.values = own.values ?? values
    pack.patches = own.patches ?? patches
    pack.images = own.images ?? images
    pack.hostNeeds = own.hostNeeds ?? hostNeeds
    return pack
  }

  private enum CodingKeys: String, CodingKey {
    case name, description, kind
    case givenVersions = "versions"
    case kubernetes, provides, namespace, repository, chart, manifests, values, objects, patches, images, ports
    case hostNeeds, requires, promises, dependsOn, variables, palette, differences
  }
}
