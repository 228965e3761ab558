package import EaselModel

/// The supported distributions.
package enum Distributions {
  package static let all: [any Distribution] = [KubeadmDistribution()]

  /// Returns the distribution of a profile.
  ///
  /// - Throws: `DistributionUnknown`, with the supported ones.
  package static func named(_ name: String) throws(EaselError) -> any Distribution {
    guard let found = all.first(where: { $0.name == name }) else {
      throw EaselError(
        .refused, .distributionUnknown, "there is no distribution \"\(name)\" in this build",
        advice: "use one of: \(all.map(\.name).joined(separator: ", "))", field: "spec.profile")
    }
    return found
  }
}
