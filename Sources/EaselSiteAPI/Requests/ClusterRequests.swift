package import EaselModel

/// Like `GetUnitLog`, for the pods of an add-on.
package struct GetAddOnLog: SiteRequest {
  package static let kind = RequestKind<HostLogPage>.read(.viewer)
  package var addOn: String
  package var cluster: String
  package var cursor: String?
  package var lines: Int
  package init(addOn: String, cluster: String, cursor: String?, lines: Int) {
    (self.addOn, self.cluster, self.cursor, self.lines) = (addOn, cluster, cursor, lines)
  }
}

/// The Cluster API objects of a cluster in controller mode, as their API server has them now.
package struct ListClusterObjects: SiteRequest {
  package static let kind = RequestKind<[ManagedObject]>.read(.viewer)
  package var cluster: String
  package init(cluster: String) { self.cluster = cluster }
}

/// Asks the rules, the content and each host whether an upgrade will work.
package struct CheckUpgrade: SiteRequest {
  package static let kind = RequestKind<UpgradeCheckup>.read(.viewer)
  package var cluster: String
  package var version: KubernetesVersion
  package init(cluster: String, version: KubernetesVersion) { (self.cluster, self.version) = (cluster, version) }
}

package struct UpgradeCheckup: Codable, Sendable {
  package struct Problem: Codable, Sendable {
    /// Nil for what concerns the whole cluster.
    package var host: String?
    package var code: String
    /// What is wrong, and what to do about it.
    package var message: String
    package init(host: String? = nil, code: String, message: String) {
      (self.host, self.code, self.message) = (host, code, message)
    }
  }

  private var kind = "UpgradeCheckup"
  package var cluster: String
  package var from: KubernetesVersion
  package var to: KubernetesVersion
  package var isPossible: Bool
  package var problems: [Problem]

  package init(_ cluster: Cluster, to version: KubernetesVersion, problems: [Problem]) {
    (self.cluster, from, to) = (cluster.name, cluster.spec.kubernetesVersion, version)
    (isPossible, self.problems) = (problems.isEmpty, problems)
  }
}

/// What someone else needs to understand a failure, without secrets, by path.
package struct CollectSupportFiles: SiteRequest {
  package static let kind = RequestKind<[String: String]>.read(.viewer)
  package var cluster: String?
  /// The hosts whose logs come first.
  package var suspects: [String]
  /// More files, by name.
  package var reports: [String: String]
  package init(cluster: String?, suspects: [String], reports: [String: String]) {
    (self.cluster, self.suspects, self.reports) = (cluster, suspects, reports)
  }
}

/// The administrator's kubeconfig, with an address that responds from the site's machine.
package struct GetKubeconfig: SiteRequest {
  package static let kind = RequestKind<SentSecret>.change(.administrator, audit: "read-kubeconfig")
  package var cluster: String
  package init(cluster: String) { self.cluster = cluster }
}

/// Tries a kubeconfig that refers to no other files, and stores it in the place of the site's.
package struct ImportKubeconfig: SiteRequest {
  package static let kind = RequestKind<String>.change(.administrator, audit: "set-kubeconfig")
  package var cluster: String
  package var kubeconfig: SentSecret
  /// For messages.
  package var file: String
  package init(cluster: String, kubeconfig: SentSecret, file: String) {
    (self.cluster, self.kubeconfig, self.file) = (cluster, kubeconfig, file)
  }
}

/// Whether a cluster has this registry login, by the name of its secret.
package struct MatchesLogin: SiteRequest {
  package static let kind = RequestKind<Bool>.read(.administrator)
  package var cluster: String
  package var name: String
  package var login: SentSecret
  package init(cluster: String, name: String, login: SentSecret) {
    (self.cluster, self.name, self.login) = (cluster, name, login)
  }
}
