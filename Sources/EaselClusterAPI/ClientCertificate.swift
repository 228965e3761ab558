internal import CLibcrypto
package import EaselModel

/// An administrator's certificate for a cluster's API, with its key. Both are in PEM.
package struct ClientCertificate {
  package let certificate: String
  package let key: Secret

  /// - Parameter authority: the certificate and the key of the cluster's CA, in PEM.
  package init(issuedBy authority: Secret, from start: Timestamp, until end: Timestamp) throws {
    (certificate, key) = try pemAndKey {
      clibcrypto_issue(authority.text, Int(start.milliseconds / 1000), Int(end.milliseconds / 1000), $0, $1)
    }
  }
}

/// A request for a user's client certificate, with its key. Both are in PEM.
package struct CertificateRequest {
  package let request: String
  package let key: Secret

  package init(user: String, group: String) throws {
    (request, key) = try pemAndKey { clibcrypto_request(user, group, $0, $1) }
  }
}

private func pemAndKey(_ make: (UnsafeMutablePointer<CChar>, UnsafeMutablePointer<Int>) -> UnsafePointer<CChar>?) throws
  -> (String, Secret)
{
  var bytes = [CChar](repeating: 0, count: 16_384)
  var size = bytes.count
  if let problem = make(&bytes, &size) {
    throw EaselError(.failed, .notIssued, "issuing a client certificate: \(String(cString: problem))")
  }
  let text = String(decoding: bytes.prefix(size).map { UInt8(bitPattern: $0) }, as: UTF8.self)
  let split = text.firstRange(of: "-----BEGIN PRIVATE KEY-----")?.lowerBound ?? text.endIndex
  return (String(text[..<split]), Secret(String(text[split...])))
}

/// What the site keeps to reach a cluster, by the name of its secret and of its entry among the observed certificates.
package enum SiteCertificate: String, Sendable {
  case kubeconfig
  case authority = "ca"

  /// In the place of a node's name.
  package static let node = "site"

  package func expiry(in observation: ClusterObservation) -> Timestamp? {
    observation.certificates.first { $0.node == Self.node && $0.name == rawValue }?.expiresAt
  }

  /// What to do when the kubeconfig of a cluster has expired.
  package static func advice(for cluster: String) -> String {
    "give the site a new one: easel kubeconfig \(cluster) --import FILE"
  }
}
