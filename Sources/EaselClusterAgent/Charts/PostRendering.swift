import EaselFiles
import EaselKube
import EaselModel

/// The work of the post-renderer, which is a process of its own: it changes a chart's objects as the agent changes manifests.
package enum PostRendering {
  /// The ignored fields of a release, with the objects that have them.
  struct LiveFields: Codable {
    /// The environment variable with the path of their file.
    static let variable = "EASEL_LIVE_FIELDS"

    var ignored = IgnoredFields()
    /// The release's.
    var namespace = ""
    var objects: [JSON] = []

    func merged(into object: KubeObject) -> KubeObject {
      let live = objects.lazy.map { KubeObject($0) }.first {
        ($0.kind.group, $0.kind.name, $0.name) == (object.kind.group, object.kind.name, object.name)
          && ($0.namespace == nil || $0.namespace == object.namespace ?? namespace)
      }
      return live.map { ignored.merging($0, into: object) } ?? object
    }
  }

  /// - Parameter environment: Helm's, which also leads to its cluster.
  package static func run(
    _ manifests: [UInt8], layer: String, version: String, imagePullPolicy: String?, environment: [String: String]
  ) async throws -> String {
    var live = LiveFields()
    if let path = environment[LiveFields.variable] {
      live = try (InputFile.read(path, limit: TarReader.maxBytes) ?? []).withUnsafeBytes {
        try JSONReader(texts: 64).decode(LiveFields.self, from: $0)
      }
    }
    func render(_ change: (KubeObject) -> KubeObject) -> String {
      ChartLabels.add(to: manifests, layer: layer, version: version, imagePullPolicy: imagePullPolicy) {
        change(live.merged(into: $0))
      }
    }
    func key(_ kind: KubeKind) -> String { "\(kind.group)/\(kind.name)" }
    var (kindsWithNulls, defined) = (Set<KubeKind>(), Set<String>())
    let text = render { object in
      if NullFields.occur(in: object) { kindsWithNulls.insert(object.kind) }
      if object.kind == .customResourceDefinition { defined.insert(object.definedKind) }
      return object
    }
    guard !kindsWithNulls.isEmpty else { return text }

    // Definitions are large, so only those that are needed stay in memory. The chart's own are newer than the cluster's.
    var definitions: [String: KubeObject] = [:]
    let needed = Set(kindsWithNulls.map(key))
    if !needed.isDisjoint(with: defined) {
      _ = render { object in
        if object.kind == .customResourceDefinition, needed.contains(object.definedKind) {
          definitions[object.definedKind] = object
        }
        return object
      }
    }
    // Without a definition the nulls stay, and the API server names those that it refuses.
    let cluster = try? KubeClient(.standard(environment: environment))
    for kind in kindsWithNulls where definitions[key(kind)] == nil {
      definitions[key(kind)] = try? await cluster?.definition(of: kind)
    }
    return render { object in definitions[key(object.kind)].map { NullFields.prune(object, by: $0) } ?? object }
  }
}
