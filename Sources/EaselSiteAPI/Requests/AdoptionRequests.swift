package import EaselClusterAPI
package import EaselModel

/// Reads the definition of a cluster that this site does not own, and asks each member for its owner. A cluster that Easel did not
/// create is discovered instead.
package struct SurveyCluster: SiteRequest {
  package static let kind = RequestKind<ClusterSurvey>.read(.administrator)
  package var cluster: String
  /// The control-plane hosts to read from. One that the site does not know, and that has no entry in `viaAddresses`, is a name for
  /// ssh. A cluster that the site watches needs none.
  package var via: [String]
  /// Whether this machine is a control plane to read from, and is reached without ssh from now on.
  package var isLocal: Bool?
  package var viaAddresses: [String: String] = [:]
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
  /// Further fingerprints, each of any host. The others are only for a cluster that Easel did not create.
  package var fingerprints: [String]?
  /// True if it is watched, and is to be managed.
  package var manages: Bool?
  /// Where its hosts have kubeadm's patches.
  package var patchDirectory: String?
  package var checkPods: Bool?
  /// Whether its hosts get the site's key.
  package var siteKey: Bool?
  package init(cluster: String, via: [String]) { (self.cluster, self.via) = (cluster, via) }
  package var usesLocalFiles: Bool { sshConfig != nil }
}

package struct ClusterSurvey: Codable, Sendable {
  package var adoption: Adoption
  /// By host. Those that did not respond are in `adoption.absent`.
  package var owners: [String: HostOwner]
  /// Nodes that the definition does not have.
  package var unknownNodes: [String]
  /// The host whose own copy was read because the API did not respond.
  package var keptBy: String?
  package init(adoption: Adoption, owners: [String: HostOwner], unknownNodes: [String], keptBy: String?) {
    (self.adoption, self.owners, self.unknownNodes, self.keptBy) = (adoption, owners, unknownNodes, keptBy)
  }
}

/// Verifies the key of a free host of another site, and asks it for its owner.
package struct SurveyHost: SiteRequest {
  package static let kind = RequestKind<HostSurvey>.read(.administrator)
  package var name: String
  package var spec: Host.Spec
  package var verifiesKey: Bool
  package init(name: String, spec: Host.Spec, verifiesKey: Bool) {
    (self.name, self.spec, self.verifiesKey) = (name, spec, verifiesKey)
  }
}

package struct HostSurvey: Codable, Sendable {
  package var spec: Host.Spec
  package var owner: HostOwner
  package init(spec: Host.Spec, owner: HostOwner) { (self.spec, self.owner) = (spec, owner) }
}

/// Reads the Cluster API objects of a cluster that Easel did not create.
package struct SurveyObjects: SiteRequest {
  package static let kind = RequestKind<ObjectSurvey>.read(.administrator)
  package var cluster: String
  package var namespace: String?
  /// Has the objects; with a kubeconfig, it will delete the machines.
  package var management: String?
  /// Of a cluster that manages itself, and the name of its file.
  package var kubeconfig: SentSecret?
  package var file: String?
  package init(cluster: String, namespace: String?, management: String?) {
    (self.cluster, self.namespace, self.management) = (cluster, namespace, management)
  }
}

package struct ObjectSurvey: Codable, Sendable {
  package var cluster: ExistingCluster
  package var adoption: ObjectAdoption
  /// To submit with the adoption.
  package var kubeconfig: SentSecret?
  package init(cluster: ExistingCluster, adoption: ObjectAdoption, kubeconfig: SentSecret?) {
    (self.cluster, self.adoption, self.kubeconfig) = (cluster, adoption, kubeconfig)
  }
}
