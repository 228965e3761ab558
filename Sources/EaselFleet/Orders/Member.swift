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

  package mutating func seal(_ values: [String: Secret], for cluster: String) throws {
    var all = sealed ?? [:]
    for (name, value) in values {
      guard let text = value.withBytes({ Ed25519Key.seal($0, for: key) }) else {
        throw EaselError(.usage, .invalidKey, "\(key) is no Ed25519 key")
      }
      all[cluster, default: [:]][name] = text
    }
    sealed = all
  }
}
