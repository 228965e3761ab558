package import EaselModel

/// The agent in the cluster.
package struct ClusterAgentSpec: Codable, Sendable, Hashable {
  /// What it is to keep.
  package struct Definition: Codable, Sendable, Hashable {
    package var cluster: Cluster.Spec
    package var profile: Profile.Spec
    /// Those of `cluster.addOnProfiles`; nil for none.
    package var addOnProfiles: [Profile.Spec]?
    /// Layers that have left the profile, whose data may be deleted.
    package var deleteData: [String]
    /// The masked variables that have a value.
    package var masked: [String]
    /// What is written into the cluster instead of `cluster`: the same with what was changed there during the operation.
    package var merged: ClusterResource.Spec?
    /// Whether the agent's image reads layers with content; nil for false.
    package var readsContent: Bool?

    /// The layers of all its profiles that the agent installs, or would with other values.
    package var allAddOns: [Profile.Layer] { profile.adding(addOnProfiles ?? []).addOns }
    package var addOns: [Profile.Layer] { profile.adding(addOnProfiles ?? []).applying(cluster.variables).addOns }

    package init(cluster: Cluster.Spec, profile: Profile.Spec, deleteData: [String], masked: [String]) {
      (self.cluster, self.profile, self.deleteData, self.masked) = (cluster, profile, deleteData, masked)
    }
  }

  /// The reference of its image.
  package var image: String
  /// What a host needs of the agent and of the add-ons; only for `import-images`.
  package var images: [String]?
  /// True if the operation does not need the agent to run, so that a drained or dead control plane does not hold it up.
  package var skipsWait: Bool?
  /// Only for `install-agent`.
  package var definition: Definition? {
    get { boxedDefinition?.value }
    set { boxedDefinition = newValue.map { Boxed($0) } }
  }
  private var boxedDefinition: Boxed<Definition>?

  private enum CodingKeys: String, CodingKey {
    case image, images
    case boxedDefinition = "definition"
  }

  package init(image: String, images: [String]? = nil, definition: Definition? = nil) {
    (self.image, self.images) = (image, images)
    boxedDefinition = definition.map { Boxed($0) }
  }
}
