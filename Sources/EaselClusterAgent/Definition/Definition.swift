import EaselKube
import EaselModel
import EaselYAML
import FoundationEssentials

/// A cluster's definition with its profile and all values.
struct Definition: Sendable {
  var spec: ClusterResource.Spec
  /// With the layers of the add-on profiles.
  var profile: Profile.Spec
  var values: ProfileValues
  /// The values of masked variables.
  var secrets: [String]

  /// Reads what the custom resource names.
  ///
  /// - Parameter secret: the data of the Secret with the masked variables.
  /// - Throws: `ProfileMissing` while the profile is not in the cluster.
  init(
    _ spec: ClusterResource.Spec, profiles references: [Cluster.ProfileReference]? = nil, secret: JSON,
    in cluster: KubeClient
  )
    async throws
  {
    self.spec = spec
    var profiles: [Profile.Spec] = []
    for reference in references ?? spec.profiles { profiles.append(try await Self.profile(reference, in: cluster)) }
    profile = profiles[0].adding(Array(profiles.dropFirst())).applying(spec.variables ?? [:])
    var values = spec.variables ?? [:]
    secrets = []
    for variable in profile.variables where variable.masked {
      values[variable.name] = secret[variable.name].string.flatMap { Data(base64Encoded: $0) }
        .map { String(decoding: $0, as: UTF8.self) }
      secrets += values[variable.name].map { [$0] } ?? []
    }
    self.values = ProfileValues(profile.variables, values: values)
  }

  /// Joins the ConfigMaps that a profile is stored in.
  static func profile(
    _ reference: Cluster.ProfileReference, in cluster: KubeClient
  ) async throws -> Profile.Spec {
    let label = ClusterResource.label(of: reference)
    let maps = try await cluster.list(
      .configMap, in: ClusterResource.namespace, labels: "\(ClusterResource.profileLabel)=\(label)"
    ).objects
    func number(_ map: KubeObject, _ annotation: String) -> Int {
      map.metadata.annotations[annotation].string.flatMap { Int($0) } ?? 1
    }
    guard let first = maps.first, maps.count == number(first, ClusterResource.partsAnnotation) else {
      throw EaselError(
        .notFound, .profileMissing,
        "the profile \(reference.name)@\(reference.version) is not in the cluster",
        advice: "the site brings it with `easel upgrade cluster NAME`")
    }
    let text = maps.sorted { number($0, ClusterResource.partAnnotation) < number($1, ClusterResource.partAnnotation) }
      .compactMap(\.data.profile.string).joined()
    do {
      return try Array(text.utf8).withUnsafeBytes { try JSONReader(texts: 256).decode(Profile.Spec.self, from: $0) }
    } catch {
      throw EaselError(.usage, .invalidProfile, "reading the profile \(reference.name)@\(reference.version): \(error)")
    }
  }
}

extension ClusterResource.Spec {
  var profiles: [Cluster.ProfileReference] { [profile] + (addOnProfiles ?? []) }
}
