import EaselModel

/// A profile as `profile.yaml` defines it and `easel get` prints it: with the paths of its files, not their texts.
package struct ProfileForm: Codable, Sendable {
  package struct Variable: Codable, Sendable {
    package var name: String
    package var type: Profile.Variable.Form?
    package var format: Profile.Variable.Format?
    package var choices: [PlainText]?
    package var required: Bool?
    package var `default`: PlainText?
    package var masked: Bool?
    package var description: String?
  }

  package struct Layer: Codable, Sendable {
    package var name: String
    package var kind: Profile.Layer.Kind
    package var version: PlainText
    package var namespace: String?
    /// Files, folders of files, or URLs.
    package var manifests: [String]?
    /// A folder, an archive (`.tgz`), a URL, an OCI reference, or a name in `repository`.
    package var chart: String?
    package var repository: String?
    package var chartVersion: PlainText?
    package var values: String?
    package var images: [String]?
    package var machineImages: [String: String]?
    package var waitsForHealth: Bool?
    package var dependsOn: [String]?
    package var onlyIf: String?
    package var requires: [HostNeed]?
    package var promises: [ClusterCheck.Promise]?
    package var drift: Profile.Layer.Drift?
    package var onFailure: Profile.Layer.Failure?
    package var ignoreFields: [IgnoredField]?
    package var imagePullPolicy: Profile.Layer.PullPolicy?
    package var needs: [String]?
    package var ports: [String]?
    package var patches: String?

    package init(name: String, kind: Profile.Layer.Kind, version: String) {
      (self.name, self.kind, self.version) = (name, kind, PlainText(version))
    }
  }

  package var version: PlainText
  package var distribution: String?
  /// Derived from the layer of the kind `kubernetes`, for output.
  var oldestMinor: Int?
  var newestMinor: Int?
  package var variables: [Variable]?
  package var layers: [Layer]?
}

extension ProfileForm {
  /// For a new `profile.yaml`.
  package init(version: String, variables: [Profile.Variable], layers: [Layer]) {
    self.init(
      version: PlainText(version), variables: variables.isEmpty ? nil : variables.map(Variable.init), layers: layers)
  }

  package init(_ spec: Profile.Spec) {
    version = PlainText(spec.version)
    distribution = spec.distribution
    variables = spec.variables.map(Variable.init)
    layers = spec.layers.map(Layer.init)
    (oldestMinor, newestMinor) = allowedMinors
  }

  var allowedMinors: (oldest: Int, newest: Int) {
    let minors = layers?.first { $0.kind == .kubernetes }.flatMap { KubernetesMinors($0.version.text) }
    return (minors?.first ?? KubernetesMinor.oldest.number, minors?.last ?? KubernetesMinor.newest.number)
  }
}

extension ProfileForm.Variable {
  init(_ variable: Profile.Variable) {
    (name, type, masked) = (variable.name, variable.type, variable.masked)
    format = variable.format
    choices = variable.choices.isEmpty ? nil : variable.choices.map(PlainText.init)
    (required, `default`) = (variable.required, variable.default.map(PlainText.init))
    description = variable.description.isEmpty ? nil : variable.description
  }

  package var variable: Profile.Variable {
    var variable = Profile.Variable(
      name: name, type: type ?? .string, choices: choices?.map(\.text) ?? [], required: required ?? false,
      default: `default`?.text, masked: masked ?? false, description: description ?? "")
    variable.format = format
    return variable
  }
}

extension ProfileForm.Layer {
  package init(_ layer: Profile.Layer) {
    (name, kind, version) = (layer.name, layer.kind, PlainText(layer.version))
    // Only what the agent installs has more than a version.
    machineImages = layer.machineImages
    guard kind.isAddOn else { return }
    namespace = layer.namespace
    manifests = layer.manifests.isEmpty ? nil : layer.manifests.map(\.path)
    (chart, values) = (layer.chart?.path, layer.chart?.values?.path)
    (repository, chartVersion) = (layer.chart?.repository, layer.chart?.version.map(PlainText.init))
    (imagePullPolicy, needs) = (layer.imagePullPolicy, layer.needs)
    ignoreFields = layer.ignoreFields
    dependsOn = layer.dependsOn
    onlyIf = layer.onlyIf
    requires = layer.requires
    promises = layer.promises
    (ports, patches) = (layer.ports, layer.patches?.path)
    images = layer.images.isEmpty ? nil : layer.images
    (waitsForHealth, drift, onFailure) = (layer.waitsForHealth, layer.drift, layer.onFailure)
  }
}
