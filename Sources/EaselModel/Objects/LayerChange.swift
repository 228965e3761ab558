/// What a change of a cluster's profile means for one layer.
package struct LayerChange: Codable, Sendable, Hashable {
  package enum Action: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
    case install, change, remove, unchanged
  }

  package var name: String
  package var kind: Profile.Layer.Kind
  /// The version before; nil for a new layer.
  package var from: String?
  /// The version afterwards; nil for a layer that leaves.
  package var to: String?
  package var action: Action
  /// What happens, in one line.
  package var effect: String
}

/// What a change of a cluster's profile means for one node.
package struct NodeChange: Codable, Sendable, Hashable {
  package var node: String
  package var host: String
  /// What happens, in one line.
  package var effect: String

  package init(node: String, host: String, effect: String) {
    (self.node, self.host, self.effect) = (node, host, effect)
  }
}

extension LayerChange {
  /// The changes of all layers in the order of the new profile, then those that leave it.
  ///
  /// - Parameters:
  ///   - old: the profile before; nil for a new cluster.
  ///   - variables: whether the values of variables change, which can change every layer that names one.
  ///   - deletingDataOf: layers whose volume claims and custom resources are deleted with them.
  package static func between(
    _ old: Profile?, and new: Profile, variables: Set<String> = [], deletingDataOf released: [String] = []
  ) -> [LayerChange] {
    let before = old?.spec.layers ?? []
    let staying = new.spec.layers.map { layer in
      change(of: layer, from: before.first { $0.name == layer.name }, variables: variables)
    }
    let leaving = before.filter { layer in !new.spec.layers.contains { $0.name == layer.name } }
    return staying
      + leaving.reversed().map { layer in
        LayerChange(
          name: layer.name, kind: layer.kind, from: layer.version, to: nil, action: .remove,
          effect: released.contains(layer.name)
            ? "removed with its volume claims and custom resources: their data is lost"
            : "removed; its volume claims and custom resources stay")
      }
  }

  /// `storage 1.0.0 -> 1.1.0: changes storage.yaml`.
  package var text: String {
    let versions = [from, to].compactMap(\.self)
    let range = versions.count == 2 && from == to ? versions[0] : versions.joined(separator: " -> ")
    return "\(name) \(range): \(effect)"
  }

  /// The names of the layers that a change of the profile removes.
  package static func leaving(_ old: Profile?, _ new: Profile?) -> [String] {
    (old?.spec.layers ?? []).map(\.name).filter { name in !(new?.spec.layers.contains { $0.name == name } ?? false) }
  }

  private static func change(of layer: Profile.Layer, from old: Profile.Layer?, variables: Set<String>) -> LayerChange {
    func result(_ action: Action, _ effect: String) -> LayerChange {
      LayerChange(
        name: layer.name, kind: layer.kind, from: old?.version, to: layer.version, action: action, effect: effect)
    }
    if layer.kind == .os, old != layer {
      return result(
        old == nil ? .install : .change,
        "\(layer.machineImages == nil ? "boxes" : "new machines") run \(layer.name)@\(layer.version)")
    }
    guard let old else {
      if layer.kind == .kubernetes { return result(.install, "allows Kubernetes \(layer.version)") }
      return result(.install, "installs \(layer.contents)\(layer.newImages(since: nil))")
    }
    if layer.hasSameDefinition(as: old), layer.variableNames.isDisjoint(with: variables) {
      return result(.unchanged, "unchanged")
    }
    if layer.kind == .kubernetes { return result(.change, "allows Kubernetes \(layer.version)") }
    let files = layer.changedFiles(since: old)
    let what =
      files.isEmpty
      ? layer.variableNames.isDisjoint(with: variables) ? "changes its settings" : "applies new values of variables"
      : "changes \(files.count == 1 ? files[0] : "\(files.count) files")"
    return result(.change, "\(what)\(layer.newImages(since: old)); pods restart where their templates change")
  }
}

extension Profile.Layer {
  /// All text files with their paths: manifests, and the chart's files and values.
  package var files: [Profile.File] { manifests + (chart?.files ?? []) + (chart?.values.map { [$0] } ?? []) }

  fileprivate var contents: String {
    let files = manifests.count == 1 ? manifests[0].path : "\(manifests.count) manifests"
    return chart.map { "the chart \($0.path)" + (manifests.isEmpty ? "" : " and \(files)") } ?? files
  }

  fileprivate func newImages(since old: Profile.Layer?) -> String {
    let new = images.filter { !(old?.images.contains($0) ?? false) }
    return new.isEmpty ? "" : ", new images: \(new.joined(separator: ", "))"
  }
}
