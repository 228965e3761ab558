/// A version of an appliance's operating system, with the Kubernetes that it contains.
package struct OSImage: Codable, Sendable, Hashable {
  /// `shop-os@2`.
  package struct Reference: Sendable, Hashable, TextCodable {
    package var name: String
    /// A box boots the highest version that it has, so versions only increase.
    package var version: Int

    package static let versions = 1...999_999_999

    package init(name: String, version: Int) { (self.name, self.version) = (name, version) }

    package init?(_ text: String) {
      let parts = text.split(separator: "@", omittingEmptySubsequences: false).map(String.init)
      guard parts.count == 2, Self.nameProblem(parts[0]) == nil, let version = Int(parts[1]), "\(version)" == parts[1],
        Self.versions.contains(version)
      else { return nil }
      self.init(name: parts[0], version: version)
    }

    package static func nameProblem(_ name: String) -> String? { Syntax.labelProblem(name, limit: 40) }

    package var description: String { "\(name)@\(version)" }

    /// Whether a box that runs this image runs the other one, or can be updated to it.
    package func canReach(_ other: Reference) -> Bool { name == other.name && version <= other.version }

    /// Whether clusters use images of its name, and all of those are later ones.
    package func isSuperseded(by used: [Reference]) -> Bool {
      used.filter { $0.name == name }.map(\.version).min().map { version < $0 } ?? false
    }

    package static let expectedText = "an image such as shop-os@2"
  }

  package var reference: Reference
  package var kubernetesVersion: KubernetesVersion

  package init(_ reference: Reference, kubernetesVersion: KubernetesVersion) {
    (self.reference, self.kubernetesVersion) = (reference, kubernetesVersion)
  }

  /// The images of a simulated site with boxes. The first is installed.
  package static let demos = [
    OSImage(
      Reference(name: "demo-os", version: 1), kubernetesVersion: KubernetesVersion(major: 1, minor: 34, patch: 2)),
    OSImage(
      Reference(name: "demo-os", version: 2), kubernetesVersion: KubernetesVersion(major: 1, minor: 35, patch: 1)),
  ]
}

/// What a box reports of its operating system.
package struct ApplianceStatus: Codable, Sendable, Hashable {
  /// The running image.
  package var image: OSImage.Reference
  package var kubernetesVersion: KubernetesVersion
  /// False while the image is on trial.
  package var blessed = true
  /// The versions that the box has fallen back from.
  package var failedVersions: [Int] = []
  package var secureBoot = true
  /// Whether the data partition is encrypted to a TPM.
  package var encrypted = true
  /// The files of the image that the box's own, different ones in /etc hide; nil without any.
  package var hiddenFiles: [String]?
  /// The mount points of the data disks that the box could not open; nil without any.
  package var missingDisks: [String]?

  package init(_ running: OSImage) { (image, kubernetesVersion) = (running.reference, running.kubernetesVersion) }

  /// Reads the `NAME=VALUE` lines of a box's status file.
  package init?(lines text: String) {
    var fields: [Substring: Substring] = [:]
    for line in text.split(separator: "\n") {
      if let sign = line.firstIndex(of: "=") { fields[line[..<sign]] = line[sign...].dropFirst() }
    }
    guard let image = OSImage.Reference(String(fields["image"] ?? "")),
      let version = KubernetesVersion(String(fields["kubernetes"] ?? ""))
    else { return nil }
    self.init(OSImage(image, kubernetesVersion: version))
    (blessed, secureBoot, encrypted) = (
      fields["blessed"] == "yes", fields["secureBoot"] == "yes", fields["encrypted"] == "yes"
    )
    failedVersions = (fields["failed"] ?? "").split(separator: " ").suffix(100).compactMap { Int($0) }.sorted()
    func paths(_ name: Substring) -> [String]? {
      let paths = (fields[name] ?? "").split(separator: "\t").prefix(100)
      return paths.isEmpty ? nil : paths.map { String($0.prefix(300)).escapingControls }
    }
    (hiddenFiles, missingDisks) = (paths("hiddenFiles"), paths("missingDisks"))
  }

  package var running: OSImage { OSImage(image, kubernetesVersion: kubernetesVersion) }

  /// What someone has to resolve on the box's console.
  package var problems: [String] {
    (missingDisks ?? []).map { "the data disk of \($0) is missing" }
      + (hiddenFiles ?? []).map { "the box's own \($0) hides the changed one of its image" }
  }

  /// Its problems, and the parts of Trusted Boot that it lacks.
  package var warnings: [String] {
    problems + (secureBoot ? [] : ["Secure Boot is off: the firmware does not verify the image"])
      + (encrypted ? [] : ["no TPM was found at the first boot: the data is not encrypted"])
  }
}

extension Host {
  /// Nil unless the host is a box.
  package var appliance: ApplianceStatus? { status.inventory?.appliance }

  /// Whether the host is a box that has blessed this image.
  package func runs(_ image: OSImage.Reference) -> Bool { appliance.map { $0.image == image && $0.blessed } ?? false }
}

extension SiteSnapshot {
  /// The images that boxes run, and those of the content, by name and version.
  package func osImages(with content: [OSImage]) -> [OSImage] {
    let all = content + hosts.compactMap { $0.appliance?.running }
    return Dictionary(all.map { ($0.reference, $0) }) { first, _ in first }.values.sorted {
      ($0.reference.name, $0.reference.version) < ($1.reference.name, $1.reference.version)
    }
  }

  /// The image of a new cluster that names none: the newest that the boxes run, if they share a name.
  ///
  /// - Parameter names: the hosts that the cluster names; without any, all free ones count.
  package func installedImage(on names: [String] = []) -> OSImage? {
    let candidates = names.isEmpty ? Array(freeHosts) : names.compactMap { hosts.first(named: $0) }
    let images = candidates.compactMap { $0.appliance?.running }
    guard Set(images.map(\.reference.name)).count == 1 else { return nil }
    return images.max { $0.reference.version < $1.reference.version }
  }

  /// Whether a new cluster can only be in appliance mode.
  package func hasOnlyBoxes(among names: [String] = []) -> Bool {
    let candidates = names.isEmpty ? Array(freeHosts) : names.compactMap { hosts.first(named: $0) }
    return !candidates.isEmpty && candidates.allSatisfy { $0.appliance != nil }
  }
}

extension Cluster.Spec {
  /// The image decides the Kubernetes version.
  package mutating func use(_ image: OSImage) {
    (mode, self.image, kubernetesVersion) = (.appliance, image.reference, image.kubernetesVersion)
  }

  package var namedHosts: [String] { controlPlane.hosts + pools.flatMap(\.hosts) }
}

extension EaselError {
  package static func missingImage(_ name: String, among known: [OSImage]) -> EaselError {
    let names = known.map(\.reference.description).joined(separator: ", ")
    return EaselError(
      .refused, .contentMissing, "the site's content does not have the image \(name)",
      advice:
        "add the output of easel appliance build with: \(easel: "content add DIR")\(known.isEmpty ? "" : "; there is \(names)")",
      field: "spec.image")
  }
}
