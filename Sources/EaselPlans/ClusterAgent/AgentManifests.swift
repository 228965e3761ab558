package import EaselModel
internal import FoundationEssentials

/// Everything that a cluster needs to keep its add-ons as its profile defines them, as manifests.
package enum AgentManifests {
  /// - Parameters:
  ///   - variables: the values of the masked variables. They are only in the Secret, which is the last manifest.
  ///   - image: of the agent, as `easel image` packs it.
  ///   - isUploaded: whether the site brings the image, maybe later than the agent's pod starts: no registry may be asked for it.
  /// - Returns: manifests to apply in this order, with the field manager `easel`. The first one defines the kind of a later one: wait
  ///   until `easelclusters.easel.dev` is established. The layers' archives (`parts(of:_:)`) belong after the first one.
  package static func render(
    cluster: Cluster, profile: Profile, addOnProfiles: [Profile.Spec] = [], variables: [String: String], image: String,
    isUploaded: Bool = false
  ) throws -> [String] {
    try render(cluster: cluster, profiles: [profile.spec] + addOnProfiles, image: image, isUploaded: isUploaded) + [
      secret(cluster: cluster.name, variables.mapValues { Data($0.utf8).base64EncodedString() })
    ]
  }

  /// All but the Secret.
  ///
  /// - Parameters:
  ///   - profiles: those that the cluster names, in its order.
  ///   - merged: the definition to write, if it is not the cluster's own.
  ///   - deleteData: layers that have left the profile, whose data may be deleted.
  static func render(
    cluster: Cluster, profiles: [Profile.Spec], image: String, isUploaded: Bool = false,
    merged: ClusterResource.Spec? = nil,
    deleteData: [String] = []
  ) throws -> [String] {
    let builtIn = Profile.Variable.builtIn(cluster: cluster.name, network: cluster.spec.network)
    let maps = try zip(cluster.spec.profiles, profiles).flatMap { reference, spec in
      var spec = spec
      spec.variables += builtIn.filter { variable in
        spec.layers.contains { $0.content?.variables.contains(variable.name) == true }
      }
      return try profileParts(spec, of: reference)
    }
    return [
      customResourceDefinition, permissions,
      list(maps + [try definition(cluster, merged: merged, deleteData: deleteData)]),
      program(
        cluster: cluster.name, replicas: min(2, cluster.spec.controlPlane.replicas), image: image,
        isUploaded: isUploaded),
    ]
  }

  /// The ConfigMaps with the archive of a layer.
  package static func parts(of content: Profile.Layer.Content, _ bytes: [UInt8]) -> some Sequence<JSON> {
    content.partNames.enumerated().lazy.map { index, name in
      let part = bytes.dropFirst(index * Profile.Layer.Content.partSize).prefix(Profile.Layer.Content.partSize)
      return object("v1", "ConfigMap", name, ["binaryData": ["part": .string(Data(part).base64EncodedString())]])
    }
  }

  /// The cluster's custom resource alone, for changes that need nothing else.
  package static func definition(
    _ cluster: Cluster, merged: ClusterResource.Spec? = nil, deleteData: [String] = []
  ) throws -> JSON {
    var spec = merged ?? ClusterResource.Spec(cluster.spec)
    spec.deleteData = deleteData.isEmpty ? nil : deleteData
    return object(
      ClusterResource.apiVersion, ClusterResource.kind, cluster.name,
      ["spec": try JSON(parsing: JSONWriter.encode(spec))])
  }

  /// The most bytes of a profile in one ConfigMap; etcd accepts 1.5 MB with everything around them.
  static let partSize = 900_000

  /// The ConfigMaps of a profile. One is enough unless its layers have no content.
  static func profileParts(_ profile: Profile.Spec, of reference: Cluster.ProfileReference) throws -> [JSON] {
    let bytes = try JSONWriter.encode(profile)
    var parts: [String] = []
    var start = 0
    while start < bytes.count {
      var end = min(start + partSize, bytes.count)
      // Not within a character.
      while end < bytes.count, bytes[end] & 0xC0 == 0x80 { end -= 1 }
      parts.append(String(decoding: bytes[start..<end], as: UTF8.self))
      start = end
    }
    let label = ClusterResource.label(of: reference)
    return parts.enumerated().map { index, part in
      var map = object("v1", "ConfigMap", "profile-\(label)" + (index == 0 ? "" : "-\(index + 1)"), ["data": [:]])
      map.data.profile = .string(part)
      map.metadata.labels = [ClusterResource.profileLabel: .string(label)]
      map.metadata.annotations = [
        ClusterResource.partsAnnotation: .string(String(parts.count)),
        ClusterResource.partAnnotation: .string(String(index + 1)),
      ]
      return map
    }
  }

  /// - Parameter data: the values in base64.
  static func secret(cluster: String, _ data: [String: String]) -> String {
    object(
      "v1", "Secret", ClusterResource.variablesSecret(of: cluster),
      ["type": "Opaque", "data": .object(data.mapValues { .string($0) })]
    ).text
  }

  private static func object(_ apiVersion: String, _ kind: String, _ name: String, _ fields: JSON) -> JSON {
    var object = fields
    object.apiVersion = .string(apiVersion)
    object.kind = .string(kind)
    object.metadata = ["name": .string(name), "namespace": .string(ClusterResource.namespace)]
    return object
  }

  private static func list(_ items: [JSON]) -> String {
    (["apiVersion": "v1", "kind": "List", "items": .array(items)] as JSON).text
  }
}
