extension Profile.Layer {
  /// The files of a layer as one archive, stored by its digest in the site and in clusters, and what was found in them.
  package struct Content: Codable, Sendable, Hashable {
    /// The size of the parts in a cluster; a ConfigMap takes 1 MiB.
    package static let partSize = 900_000

    package var sha256: String
    package var size: Int
    /// The variables that the files use.
    package var variables: [String] = []
    package var images: [Image] = []
    /// Why `images` lacks those of the chart; nil if it is complete.
    package var renderProblem: String?
    /// The archive itself, only between reading a folder and storing the profile.
    package var bytes: [UInt8]? {
      get { unstored.bytes }
      set { unstored.bytes = newValue }
    }
    private var unstored = Unstored()

    private enum CodingKeys: String, CodingKey { case sha256, size, variables, images, renderProblem }

    private struct Unstored: Sendable, Hashable {
      var bytes: [UInt8]?

      static func == (a: Unstored, b: Unstored) -> Bool { true }
      func hash(into hasher: inout Hasher) {}
    }

    package init(sha256: String, size: Int) { (self.sha256, self.size) = (sha256, size) }

    /// The names of its ConfigMaps in a cluster, in order.
    package var partNames: [String] {
      (0..<(size + Self.partSize - 1) / Self.partSize).map { "layer-\(sha256.prefix(32))-\($0 + 1)" }
    }
  }

  /// An image that the layer's objects name.
  package struct Image: Codable, Sendable, Hashable {
    /// As containerd names it, unless it contains a variable.
    package var reference: String
    /// It is not a container's, but is named in an argument, a variable, a ConfigMap or a custom resource. Nil for false.
    package var isLikely: Bool?
    /// The kubelet asks the registry for it even if the host has it. Nil for false.
    package var isAlwaysPulled: Bool?
    /// The values of variables with which it is used; nil for all.
    package var when: [String: String]?

    package init(_ reference: String, isLikely: Bool = false, isAlwaysPulled: Bool = false) {
      (self.reference, self.isLikely, self.isAlwaysPulled) = (
        reference, isLikely ? true : nil, isAlwaysPulled ? true : nil
      )
    }
  }

  /// Whether both were read from the same folder, wherever their files are kept.
  package func hasSameDefinition(as other: Profile.Layer) -> Bool {
    settings == other.settings && manifests.map(\.path) == other.manifests.map(\.path)
      && changedFiles(since: other).isEmpty
  }

  private var settings: Profile.Layer {
    var layer = self
    (layer.content, layer.manifests) = (nil, [])
    layer.chart?.archive = nil
    layer.chart?.files = []
    layer.chart?.values = nil
    return layer
  }

  /// The paths of the files that were added, changed or removed.
  func changedFiles(since old: Profile.Layer) -> [String] {
    let (before, now) = (old.fingerprints, fingerprints)
    var changed = now.changes(since: before)
    if (content == nil) != (old.content == nil) {
      // A layer without content lacks a chart's hidden files, and has those that .helmignore leaves out.
      let (inline, stored) = content == nil ? (now, before) : (before, now)
      changed = changed.filter { path in
        if inline[path] == nil { return !path.split(separator: "/").contains { $0.hasPrefix(".") } }
        return stored[path] != nil || stored[".helmignore"] == nil || path.hasPrefix("templates/")
          || path.hasPrefix("crds/")
      }
    }
    return changed.sorted()
  }

  private var fingerprints: [String: String] {
    let archive = chart.flatMap { chart in chart.archive.map { Profile.File(path: chart.path, text: $0) } }
    // A chart's values.yaml and the layer's can have the same path.
    return Dictionary((files + (archive.map { [$0] } ?? [])).map { ($0.path, $0.fingerprint) }, uniquingKeysWith: +)
  }
}

extension Profile.Spec {
  /// Whether importing `new` changes nothing: it has the same files, and no images that are not known here.
  package func isUnchanged(by new: Profile.Spec) -> Bool {
    hasSameDefinition(as: new)
      && !zip(layers, new.layers).contains { $0.content?.renderProblem != nil && $1.content?.renderProblem == nil }
  }

  package func hasSameDefinition(as other: Profile.Spec) -> Bool {
    (version, distribution, variables, layers.count)
      == (other.version, other.distribution, other.variables, other.layers.count)
      && zip(layers, other.layers).allSatisfy { $0.hasSameDefinition(as: $1) }
  }

  package var hasCharts: Bool { layers.contains { $0.chart != nil } }
}
