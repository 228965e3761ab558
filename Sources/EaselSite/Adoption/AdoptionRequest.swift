/// A cluster to adopt, and how to reach its hosts.
package struct AdoptionRequest: Sendable {
  package var cluster: String
  /// The control-plane hosts to read the definition from. Hosts that the site knows need no address.
  package var via: [(name: String, address: String?)]
  /// The port and the default user of the hosts in `via`.
  package var port: Int?
  package var user: String?
  /// An absolute path.
  package var sshConfig: String?
  /// The fingerprint for hosts without an entry in `hostKeys`.
  package var hostKey: String?
  /// Values that override the former owner's, by host name.
  package var addresses: [String: String] = [:]
  package var users: [String: String] = [:]
  package var hostKeys: [String: String] = [:]

  package init(cluster: String, via: [(name: String, address: String?)]) { (self.cluster, self.via) = (cluster, via) }
}
