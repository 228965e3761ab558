/// A version of a stack of layers: Kubernetes, network, storage and add-ons. Stored as `NAME@VERSION`; never changed once a
/// cluster uses it.
package struct Profile: Resource {
  package typealias Status = NoStatus
  package static let kind = Kind.profile
  package static let words = ["profile", "profiles"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  package struct Spec: Codable, Sendable, Hashable {
    package var version: String
    /// The distribution's name, for example `kubeadm`.
    package var distribution: String
    /// In the order of installation. Empty for the built-in profile: its clusters have no add-ons and no agent of their own.
    package var layers: [Layer]
    /// What each cluster fills in.
    package var variables: [Variable]

    package init(version: String, distribution: String, layers: [Layer] = [], variables: [Variable] = []) {
      (self.version, self.distribution, self.layers, self.variables) = (version, distribution, layers, variables)
    }

    package init(from decoder: any Decoder) throws {
      let fields = try decoder.container(keyedBy: CodingKeys.self)
      version = try fields.decode(String.self, forKey: .version)
      distribution = try fields.decodeIfPresent(String.self, forKey: .distribution) ?? "kubeadm"
      layers = try fields.decodeIfPresent([Layer].self, forKey: .layers) ?? []
      variables = try fields.decodeIfPresent([Variable].self, forKey: .variables) ?? []
    }
  }

  package static let builtInName = "kubeadm"

  /// The built-in profile with storage, ingress and metrics. A site has it only after its first use.
  package static let edge = Cluster.ProfileReference(name: "edge", version: "1.0.0")

  /// The built-in profile of every site.
  package static func builtIn(at now: Timestamp) -> Profile {
    Profile(
      metadata: Metadata(name: builtInName, uid: "profile-kubeadm", createdAt: now),
      spec: Spec(version: "1.0.0", distribution: "kubeadm"))
  }

  /// The name without the version.
  package var stack: String { String(name.prefix { $0 != "@" }) }

  package var reference: Cluster.ProfileReference { Cluster.ProfileReference(name: stack, version: spec.version) }
}

extension Profile.Spec {
  /// The layers that the cluster's agent installs: all but the system and Kubernetes.
  package var addOns: [Profile.Layer] { layers.filter(\.kind.isAddOn) }
  /// Its `os` layer, if that is for controller mode.
  package var machineLayer: Profile.Layer? { layers.first { $0.machineImages != nil } }
  /// The image of its `os` layer, if that is for boxes.
  package var osImage: OSImage.Reference? {
    layers.first { $0.kind == .os && $0.machineImages == nil }.flatMap { OSImage.Reference("\($0.name)@\($0.version)") }
  }
  /// The first of those that nodes need to become Ready. They connect the pods, instead of the built-in bridge network.
  package var networkLayer: Profile.Layer? { layers.first { $0.kind == .network } }

  /// The minors of Kubernetes that the profile allows; nil if it names none.
  package var minors: KubernetesMinors? {
    layers.first { $0.kind == .kubernetes }.flatMap { KubernetesMinors($0.version) }
  }
}

extension Objects<Profile> {
  /// The profile of a cluster; nil if the site does not have this version.
  package func first(_ reference: Cluster.ProfileReference) -> Profile? {
    first { $0.stack == reference.name && $0.spec.version == reference.version }
  }

  /// Fills in the newest version if none is given. Returns the profile, or the newest of that name if the site does not have
  /// the version, for the error; nil if there is none.
  package func settle(_ reference: inout Cluster.ProfileReference) -> Profile? {
    let newest = versions(of: reference.name).last
    if reference.version.isEmpty, let newest { reference.version = newest.spec.version }
    return first(reference) ?? newest
  }

  /// `NAME` is the newest version, `NAME@VERSION` that one.
  package func first(meaning text: String) -> Profile? {
    let parts = text.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false).map(String.init)
    if parts.count == 2 { return first(Cluster.ProfileReference(name: parts[0], version: parts[1])) }
    return versions(of: text).last
  }

  /// All versions of a profile, oldest first.
  package func versions(of name: String) -> [Profile] {
    filter { $0.stack == name }.sorted { NaturalOrder.precedes($0.spec.version, $1.spec.version) }
  }
}

extension Profile {
  /// The name without the version, also where a file gives one.
  private var ownName: String { name == "\(stack)@\(spec.version)" ? stack : name }

  package func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent? {
    if site.profiles.first(reference)?.spec.isUnchanged(by: spec) == true { return nil }
    return .importProfile(name: ownName, spec: spec)
  }

  package func defects(in site: SiteSnapshot) -> [EaselError] {
    ProfileValidation.check(name: ownName, spec: spec)
  }

  package static let columns: [PrintedColumn<Profile>] = [
    PrintedColumn("NAME") { profile, _ in profile.stack },
    PrintedColumn("VERSION") { profile, _ in profile.spec.version },
    PrintedColumn("DISTRIBUTION") { profile, _ in profile.spec.distribution },
    PrintedColumn("KUBERNETES") { profile, _ in profile.spec.minors?.words ?? KubernetesMinor.range },
  ]
}

extension Kind {
  package static let profile = Kind("Profile")
}
