/// What an agent can do beyond the first release of its protocol. A site decides by these, never by version: a host can come back
/// with an older agent than it had.
package enum AgentCapability: String, Sendable, CaseIterable {
  /// `easel-agent send` copies files, such as etcd snapshots, to the site.
  case sendFiles = "send-files"
  /// Only the owner can run commands in a query that are not known to be read-only.
  case ownerOnlyQueries = "owner-only-queries"
  /// The method `usage`.
  case usage
  /// `logs` takes the name of a static pod's container, and follows it through restarts.
  case containerLogs = "container-logs"
  /// It keeps a baseline of the host, and has the subcommands of `MemberVerb`.
  case member
  /// It reports differences, mismatches and logins, and restores and accepts single items.
  case items
  /// It reports that all pods of CoreDNS run on one node, and moves one.
  case dnsPlacement = "dns-placement"
  /// It reports and measures volumes, and has the subcommand `volumes`.
  case volumes
  /// It has the subcommands for clusters that Easel did not create.
  case adoption

  /// What an agent of this build reports.
  package static let allNames: [String] = allCases.map(\.rawValue)
}
