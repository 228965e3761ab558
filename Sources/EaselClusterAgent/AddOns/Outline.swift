import EaselKube
import EaselModel

/// The layers of a definition without their contents: what stays in memory between changes.
struct Outline: Sendable {
  struct Layer: Sendable {
    var name: String
    var version: String
    var isNetwork: Bool
    var hasChart: Bool
    var waitsForHealth: Bool
    var dependsOn: [String]?
    var drift: Profile.Layer.Drift
    var onFailure: Profile.Layer.Failure
    /// Its own and those of the cluster's definition.
    var ignored: IgnoredFields
    /// See `Rendered.digest`; or why it cannot be installed.
    var digest: Result<String, EaselError>

    /// No layer of the network can be healthy before nodes are Ready, and that takes all of them.
    func waits(for earlier: Layer) -> Bool {
      !isNetwork && (earlier.isNetwork || dependsOn?.contains(earlier.name) ?? true)
    }
  }

  /// What it was made from.
  var source: Source
  var layers: [Layer]
  /// The values of masked variables.
  private var secrets: [String]

  struct Source: Hashable, Sendable {
    var profiles: [Cluster.ProfileReference]
    var variables: [String: String]?
    /// The data of the Secret, as a digest.
    var secret: UID
    var ignoreFields: [IgnoredField]

    init(_ spec: ClusterResource.Spec, secret: JSON) {
      (profiles, variables, self.secret) = (spec.profiles, spec.variables, UID("").derived(secret.text))
      ignoreFields = spec.ignoreFields ?? []
    }
  }

  init(_ definition: Definition, _ source: Source) {
    self.source = source
    secrets = definition.secrets.filter { $0.count > 3 }
    layers = definition.profile.addOns.map { layer in
      Layer(
        name: layer.name, version: layer.version, isNetwork: layer.kind == .network, hasChart: layer.chart != nil,
        waitsForHealth: layer.waitsForHealth, dependsOn: layer.dependsOn, drift: layer.drift,
        onFailure: layer.onFailure, ignored: IgnoredFields(fields: (layer.ignoreFields ?? []) + source.ignoreFields),
        digest: Result { () throws(EaselError) in
          do { return try Rendered.digest(of: layer, definition.values) } catch let error as EaselError {
            throw error
          } catch {
            throw EaselError(.usage, .invalidProfile, "\(error)")
          }
        })
    }
  }

  /// A text for people, without the values of masked variables.
  func redacted(_ text: String) -> String { secrets.reduce(text) { $0.replacing($1, with: "***") } }
}
