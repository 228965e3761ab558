import EaselClusterAPI
import EaselModel
import EaselPlans
import EaselYAML
import FoundationEssentials

/// The kubeconfig with which the site reaches a cluster in controller mode.
///
/// Cluster API renews its own, but only in the cluster, where a site that was idle for too long cannot fetch it. So the site also keeps the
/// cluster's CA, and issues itself a certificate.
struct SiteKubeconfig: Sendable {
  private static let day = 86_400.0

  let secret: Secret
  /// Nil without a client certificate.
  let expiresAt: Timestamp?
  /// The entry of its current context.
  private let cluster: JSON

  init(_ secret: Secret) {
    let config =
      (try? YAMLReader.documents(bytes: Array(secret.text.utf8), file: "the kubeconfig").first?.root.json) ?? .null
    func entry(_ kind: String, _ name: JSON) -> JSON {
      config["\(kind)s"].array?.first { $0.name == name }?[kind] ?? .null
    }
    let context = entry("context", config["current-context"])
    (self.secret, cluster) = (secret, entry("cluster", context.cluster))
    expiresAt = entry("user", context.user)["client-certificate-data"].string.flatMap {
      CertificateValidity(base64: $0[...])?.notAfter
    }
  }

  /// The CA that it trusts, in base64.
  var authorityData: String? { cluster["certificate-authority-data"].string }

  /// With a new certificate if its own has less than 60 days left.
  func renewed(by authority: Secret?, for name: String, at now: Timestamp) throws -> SiteKubeconfig {
    guard let authority, let expiresAt, expiresAt.seconds(since: now) < 60 * Self.day else { return self }
    // The API server's clock may be behind.
    let issued = try ClientCertificate(
      issuedBy: authority, from: now.adding(seconds: -Self.day), until: now.adding(seconds: 365 * Self.day))
    func data(_ text: String) -> JSON { .string(Data(text.utf8).base64EncodedString()) }
    let (user, context): (JSON, JSON) = ("\(name)-admin", "\(name)-admin@\(name)")
    let login: JSON = ["client-certificate-data": data(issued.certificate), "client-key-data": data(issued.key.text)]
    var config: JSON = ["apiVersion": "v1", "kind": "Config", "current-context": context]
    config["clusters"] = [["name": .string(name), "cluster": cluster]]
    config["users"] = [["name": user, "user": login]]
    config["contexts"] = [["name": context, "context": ["cluster": .string(name), "user": user]]]
    return SiteKubeconfig(Secret(try ManifestWriter.yaml(value: config)))
  }

  /// Whether it should take the place of the one that the site has. Cluster API renews nothing in a paused cluster.
  func supersedes(_ other: SiteKubeconfig?, at now: Timestamp) -> Bool {
    guard let other, secret.text != other.secret.text else { return other == nil }
    guard let expiresAt else { return true }
    return expiresAt > now && (expiresAt >= other.expiresAt ?? now || authorityData != other.authorityData)
  }

  /// As they are listed with the cluster's other certificates.
  func certificates(with authority: Secret?) -> [ClusterObservation.Certificate] {
    let authorityEnd = authority.flatMap {
      CertificateValidity(base64: Data($0.text.utf8).base64EncodedString()[...])?.notAfter
    }
    return [(SiteCertificate.kubeconfig, expiresAt), (.authority, authorityEnd)].compactMap { kind, end in
      end.map { ClusterObservation.Certificate(node: SiteCertificate.node, name: kind.rawValue, expiresAt: $0) }
    }
  }
}
