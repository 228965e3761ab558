import EaselModel
import EaselYAML

/// Changes to the files of one site. Each returns the new texts by their paths.
extension Order {
  static func document(_ name: String, _ spec: JSON) throws -> String {
    try ManifestWriter.yaml(
      value: [
        "apiVersion": .string(Manifest.apiVersion), "kind": "Cluster", "metadata": ["name": .string(name)],
        "spec": spec,
      ] as JSON)
  }

  func text(of path: String) -> String? {
    files.first { $0.path == path }.flatMap { TextEncoding.text($0.bytes) }
  }

  mutating func write(_ text: String, to path: String) {
    if let index = files.firstIndex(where: { $0.path == path }) {
      files[index].bytes = Array(text.utf8)
    } else {
      files.append((path, Array(text.utf8)))
    }
  }

  mutating func append(_ document: String, to path: String) -> [String: String] {
    let text = (text(of: path).map { $0 + ($0.utf8.last == 10 ? "" : "\n") + "---\n" } ?? "") + document
    write(text, to: path)
    return [path: text]
  }

  /// Orders the target of a rollout.
  ///
  /// - Parameter kept: the clusters that stay as they are.
  mutating func move(to target: Rollout.Target, except kept: [String] = []) throws -> [String: String] {
    var texts: [String: String] = [:]
    if let release = target.easel, member.easel.map({ $0 < release }) ?? true {
      member.easel = release
      texts[Member.path(of: site)] = try ManifestWriter.yaml(value: member)
    }
    for cluster in try clusters() where !kept.contains(cluster.name) {
      if let spec = target.applied(to: cluster.spec) { texts.merge(try change(cluster, to: spec)) { $1 } }
    }
    return texts
  }

  /// Replaces values where the site's own files have them, which keeps comments and layout. Otherwise it overrides the fields.
  private mutating func change(_ cluster: Cluster, to spec: Cluster.Spec) throws -> [String: String] {
    let new = try JSON(encoding: spec)
    let differences = try JSON(encoding: cluster.spec).differences(to: new)
    var (edited, texts) = (self, [String: String]())
    for difference in differences {
      let layers = try edited.layers()
      let node = difference.path.reduce(layers.root(of: .cluster, named: cluster.name)?["spec"]) { node, key in
        node?[key] ?? node?.elements.first { $0["name"]?.writtenText == key }
      }
      guard let node, let old = node.writtenText, let value = difference.new.string,
        case let (path, line) = layers.position(ofLine: node.mark.line),
        path.hasPrefix("sites/"), !path.hasPrefix(overlayFolder),
        var lines = edited.text(of: path)?.utf8.split(separator: 10, omittingEmptySubsequences: false).map(Array.init),
        line <= lines.count, let range = lines[line - 1].dropFirst(node.mark.column - 1).firstRange(of: Array(old.utf8))
      else { continue }
      lines[line - 1].replaceSubrange(range, with: value.utf8)
      let text = String(decoding: Array(lines.joined(separator: [10])), as: UTF8.self)
      edited.write(text, to: path)
      texts[path] = text
    }
    // An anchor would have changed other clusters too.
    if try clusters().map({ $0.name == cluster.name ? spec : $0.spec }) == (try? edited.clusters())?.map(\.spec) {
      self = edited
      return texts
    }
    let fields = differences.reduce(into: JSON.null) { $0[$1.path[0]] = new[$1.path[0]] }
    return append(try Self.document(cluster.name, fields), to: versionsPath)
  }
}
