import EaselHosts
import EaselModel
import EaselYAML

/// `sites/NAME/member.yaml`: who a site is, and what it is told besides definitions.
package struct Member: Codable, Sendable, Hashable {
  /// Whose definition stays where a site differs from its order.
  package struct Decision: Codable, Sendable, Hashable {
    package enum Side: String, Codable, Sendable, CaseIterable { case site, fleet }

    package var keep: Side
    package var differences: String

    package init(keep: Side, differences: String) { (self.keep, self.differences) = (keep, differences) }
  }

  /// What can be sealed for the site itself.
  package enum SiteValue: String, CaseIterable {
    /// Receivers, one per line.
    case notify, heartbeat
    /// The address of the fleet's repository, with its login.
    case repository
  }

  /// It stands for the site itself among the clusters of `sealed`.
  package static let siteValues = "the site"

  package var key: String
  package var labels: [String: String]?
  /// Where `easel --site` reaches it.
  package var ssh: String?
  package var decision: Decision?
  /// With their uids, so that a later cluster of the same name stays.
  package var deleteClusters: [String: String]?
  /// Masked values and logins by cluster and name, encrypted to `key`.
  package var sealed: [String: [String: String]]?
  package var actions: [Action]?
  /// The release that the site upgrades itself to, unless it has a later one.
  package var easel: ReleaseNumber?
  /// True if headquarters has made its key, so that it may not exist yet.
  package var invited: Bool?

  package init(key: String) { self.key = key }

  init(bytes: [UInt8], of site: String, isStrict: Bool = false) throws {
    let file = Self.path(of: site)
    guard let member = try YAMLReader.value(Self.self, bytes: bytes, file: file, isOurs: isStrict) else {
      throw EaselError(.usage, .invalidOrder, "it is empty", file: file)
    }
    self = member
    if let problem = LabelValidation.check(labels ?? [:]).first {
      throw EaselError(.usage, .invalidLabel, problem.message, file: file)
    }
  }

  static func path(of site: String) -> String { "sites/\(site)/member.yaml" }

  /// The folders of a site's order. Later ones win.
  static func folders(of site: String, labels: [String: String]) -> [String] {
    ["groups/all"] + labels.sorted { $0.key < $1.key }.map { "groups/\($0)=\($1)" } + ["sites/\(site)"]
  }

  /// `SHA256:...`, as ssh-keygen shows it.
  package static func fingerprint(of key: String) -> String {
    HostKey(knownHostsLine: "site ssh-ed25519 \(key)")?.fingerprint ?? ""
  }

  /// A site's key, from the secret that it stores.
  package static func key(from seed: Secret) -> Ed25519Key { seed.withBytes { Ed25519Key(from: $0, purpose: "fleet") } }

  /// - Parameter value: nil removes it.
  mutating func seal(_ value: Secret?, named name: String, of cluster: String) throws {
    var all = sealed ?? [:]
    all[cluster, default: [:]][name] = try value?.withBytes { bytes in
      guard let text = Ed25519Key.seal(bytes, for: key) else {
        throw EaselError(.usage, .invalidKey, "\(key) is no Ed25519 key")
      }
      return text
    }
    all = all.filter { !$1.isEmpty }
    sealed = all.isEmpty ? nil : all
  }
}
