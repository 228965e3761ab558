extension Profile {
  /// One element of the stack: manifests, a Helm chart, or both.
  package struct Layer: Codable, Sendable, Hashable {
    package enum Kind: String, Codable, Sendable, Hashable, CaseIterable, Spoken {
      case os, kubernetes, network, storage, addon

      /// Whether the cluster's agent installs it.
      package var isAddOn: Bool { self != .os && self != .kubernetes }
    }

    /// What the agent does when somebody else has changed an object of the layer.
    package enum Drift: String, Codable, Sendable, Hashable, CaseIterable, Spoken { case repair, show }

    package enum Failure: String, Codable, Sendable, Hashable, CaseIterable, Spoken { case keep, rollBack }

    package enum PullPolicy: String, Codable, Sendable, Hashable, CaseIterable { case ifNotPresent = "IfNotPresent" }

    package var name: String
    package var kind: Kind
    /// Of the layer; for Kubernetes the allowed minors, such as `v1.33-v1.35`. An `os` layer has the name and version of an image.
    package var version: String
    /// Where objects without a namespace of their own go; `default` if nil.
    package var namespace: String?
    package var manifests: [File]
    package var chart: Chart?
    /// The images that the layer needs, besides those that its manifests name.
    package var images: [String]
    /// Of an `os` layer for controller mode: the machines' images, by `ENVIRONMENT` or `ENVIRONMENT/REGION`.
    package var machineImages: [String: String]?
    /// Whether the next layer waits until this one is healthy.
    package var waitsForHealth: Bool
    /// The earlier layers that it waits for, besides those of the network; nil for all of them.
    package var dependsOn: [String]?
    /// The variable that must have a value for a cluster to get this layer; nil if each gets it.
    package var onlyIf: String?
    /// What Easel checks and installs on the hosts for it; nil for nothing.
    package var requires: [HostNeed]?
    /// What the cluster's check covers because of it; nil for nothing.
    package var promises: [ClusterCheck.Promise]?
    package var drift: Drift
    package var onFailure: Failure
    /// The fields that it leaves to other controllers; nil for none.
    package var ignoreFields: [IgnoredField]?
    /// Replaces the policy of all its containers; nil leaves them as they are.
    package var imagePullPolicy: PullPolicy?
    /// What hosts and networks must provide for it, for people; nil for nothing.
    package var needs: [String]?
    /// What a network layer sends between nodes, each a `NodePort`; nil if that is not known.
    package var ports: [String]?
    /// The file with changes to the manifests that it names by URL. Its content has them with the changes.
    package var patches: File?
    /// Nil if the files are in the layer itself, as profiles of the first releases have them.
    package var content: Content?

    package init(
      name: String, kind: Kind, version: String = "", namespace: String? = nil, manifests: [File] = [],
      chart: Chart? = nil, images: [String] = [], waitsForHealth: Bool = true, drift: Drift = .repair,
      onFailure: Failure = .keep
    ) {
      (self.name, self.kind, self.version, self.namespace) = (name, kind, version, namespace)
      (self.manifests, self.chart, self.images) = (manifests, chart, images)
      (self.waitsForHealth, self.drift, self.onFailure) = (waitsForHealth, drift, onFailure)
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      self.init(name: try fields.decode(String.self, forKey: .name), kind: try fields.decode(Kind.self, forKey: .kind))
      version = try fields.decodeIfPresent(String.self, forKey: .version) ?? version
      namespace = try fields.decodeIfPresent(String.self, forKey: .namespace)
      manifests = try fields.decodeIfPresent([File].self, forKey: .manifests) ?? manifests
      chart = try fields.decodeIfPresent(Chart.self, forKey: .chart)
      images = try fields.decodeIfPresent([String].self, forKey: .images) ?? images
      waitsForHealth = try fields.decodeIfPresent(Bool.self, forKey: .waitsForHealth) ?? waitsForHealth
      dependsOn = try fields.decodeIfPresent([String].self, forKey: .dependsOn)
      onlyIf = try fields.decodeIfPresent(String.self, forKey: .onlyIf)
      requires = try fields.decodeIfPresent([HostNeed].self, forKey: .requires)
      promises = try fields.decodeIfPresent([ClusterCheck.Promise].self, forKey: .promises)
      drift = try fields.decodeIfPresent(Drift.self, forKey: .drift) ?? drift
      onFailure = try fields.decodeIfPresent(Failure.self, forKey: .onFailure) ?? onFailure
      ignoreFields = try fields.decodeIfPresent([IgnoredField].self, forKey: .ignoreFields)
      imagePullPolicy = try fields.decodeIfPresent(PullPolicy.self, forKey: .imagePullPolicy)
      machineImages = try fields.decodeIfPresent([String: String].self, forKey: .machineImages)
      needs = try fields.decodeIfPresent([String].self, forKey: .needs)
      ports = try fields.decodeIfPresent([String].self, forKey: .ports)
      patches = try fields.decodeIfPresent(File.self, forKey: .patches)
      content = try fields.decodeIfPresent(Content.self, forKey: .content)
    }
  }

  /// A text file of a profile. `${vars.NAME}` in a value stands for a variable.
  package struct File: Codable, Sendable, Hashable {
    /// Relative to the profile's folder or to the chart's, or a URL.
    package var path: String
    /// Empty if it is in the layer's content.
    package var text: String {
      get { inlineText ?? "" }
      set { inlineText = newValue }
    }
    /// Equal for equal files; no protection against forgery.
    package var fingerprint: String { storedFingerprint ?? UID("").derived(text).text }
    package var isRemote: Bool { path.contains("://") }

    // Agents that cannot read a layer's content refuse a file without a text, instead of taking it for empty.
    private var inlineText: String?
    private var storedFingerprint: String?

    private enum CodingKeys: String, CodingKey {
      case path
      case inlineText = "text"
      case storedFingerprint = "fingerprint"
    }

    package init(path: String, text: String) { (self.path, inlineText) = (path, text) }

    /// A file in the layer's content.
    ///
    /// - Parameter text: in base64 for a binary file.
    package init(path: String, fingerprintOf text: String) {
      (self.path, storedFingerprint) = (path, UID("").derived(text).text)
    }
  }

  package struct Chart: Codable, Sendable, Hashable {
    /// The chart's folder or archive relative to the profile's folder, its URL, or its name in `repository`.
    package var path: String
    package var repository: String?
    /// In a repository or registry, if it is not the layer's.
    package var version: String?
    /// The archive (`.tgz`) in base64; nil for a folder, and in a layer with content.
    package var archive: String?
    /// The files of the folder. For an archive: empty, or in a layer with content the archive under `path`.
    package var files: [File]
    /// The values for the release; nil for the chart's own.
    package var values: File?

    package init(path: String, archive: String? = nil, files: [File] = [], values: File? = nil) {
      (self.path, self.archive, self.files, self.values) = (path, archive, files, values)
    }
  }
}

/// A range of Kubernetes minors: `v1.33-v1.35`, or one as `v1.33`.
package struct KubernetesMinors: Codable, Sendable, Hashable {
  package let first: Int
  package let last: Int

  package init(_ range: ClosedRange<Int>) { (first, last) = (range.lowerBound, range.upperBound) }

  package init?(_ text: String) {
    let minors = text.split(separator: "-", omittingEmptySubsequences: false).map { part in
      part.hasPrefix("v1.") ? Int(part.dropFirst(3)) : nil
    }
    guard (1...2).contains(minors.count), let first = minors[0], let last = minors[minors.count - 1], first <= last
    else { return nil }
    (self.first, self.last) = (first, last)
  }

  package func contains(_ version: KubernetesVersion) -> Bool {
    version.major == 1 && (first...last).contains(version.minor)
  }

  /// Nil if it is empty.
  package func intersection(_ other: Self) -> Self? {
    Self("v1.\(max(first, other.first))-v1.\(min(last, other.last))")
  }

  package var words: String { first == last ? "v1.\(first)" : "v1.\(first) to v1.\(last)" }
}
