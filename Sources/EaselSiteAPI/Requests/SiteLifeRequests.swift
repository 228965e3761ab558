package import EaselModel

/// The reply is the state directory.
package struct CreateSite: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "create-site")
  package var name: String
  package var simulation: Site.Simulation?
  package var simulatedHosts: Int
  /// An absolute path. Nil gives the site a folder of its own.
  package var content: String?
  /// Whether a simulated site starts with a running cluster, its workloads and a backup.
  package var withSample: Bool?

  package init(
    name: String = "site", simulation: Site.Simulation? = nil, simulatedHosts: Int = 0, content: String? = nil
  ) { (self.name, self.simulation, self.simulatedHosts, self.content) = (name, simulation, simulatedHosts, content) }
  package var usesLocalFiles: Bool { content != nil }
}

/// Creates a simulated site with running clusters. The reply is a sentence, as for the next one.
package struct LoadSite: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "load-site")
  package var name: String
  package var clusters: Int
  package var machines: Int
  package var version: KubernetesVersion
  package init(name: String, clusters: Int, machines: Int, version: KubernetesVersion) {
    (self.name, self.clusters, self.machines, self.version) = (name, clusters, machines, version)
  }
}

package struct BackUpSite: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "backup-site")
  package var file: String
  package var passphrase: SentSecret
  package init(file: String, passphrase: SentSecret) { (self.file, self.passphrase) = (file, passphrase) }
  package var usesLocalFiles: Bool { true }
}

package struct RestoreSite: SiteRequest {
  package static let kind = RequestKind<RestoredSite>.change(.administrator, audit: "restore-site")
  package var file: String
  package var passphrase: SentSecret
  package init(file: String, passphrase: SentSecret) { (self.file, self.passphrase) = (file, passphrase) }
  package var usesLocalFiles: Bool { true }
}

package struct RestoredSite: Codable, Sendable {
  package var summary: String
  package var warnings: [Advice]
  package init(summary: String, warnings: [Advice]) { (self.summary, self.warnings) = (summary, warnings) }
}

/// Writes the decrypted files of a backup of a cluster into a directory. The reply has their paths.
package struct ExportBackup: SiteRequest {
  package static let kind = RequestKind<[String]>.change(.administrator, audit: "export-backup")
  package var backup: String
  package var directory: String
  package init(backup: String, directory: String) { (self.backup, self.directory) = (backup, directory) }
  package var usesLocalFiles: Bool { true }
}

/// Checks the site and its machine. A check that cannot be made says so, and stops none of the others.
package struct CheckSite: SiteRequest {
  package static let kind = RequestKind<[SiteCheck]>.read(.viewer)
  package init() {}
}

package struct SiteCheck: Codable, Sendable {
  package enum Result: String, Codable, Sendable { case ok, note, wrong }
  package var name: String
  package var result: Result
  package var message: Advice
  package init(_ name: String, _ result: Result, _ message: Advice) {
    (self.name, self.result, self.message) = (name, result, message)
  }
}

/// Audits a change of the users of the box on which the site runs.
package struct RecordUserChange: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "change-user")
  package var change: String
  package init(_ change: String) { self.change = change }
}
