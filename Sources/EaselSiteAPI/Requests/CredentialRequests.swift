package import EaselModel

/// A short-lived certificate for a cluster's API, with the caller's name and the rights of the caller's role.
package struct IssueCredential: SiteRequest {
  package static let kind = RequestKind<Credential>.change(.viewer, audit: "issue-certificate")
  /// Kubernetes signs for no less, and a certificate cannot be revoked.
  package static let lifetimes = 600...86_400

  package var cluster: String
  package var seconds: Int
  /// The command that the kubeconfig runs for its certificates; nil to put the certificate into it.
  package var plugin: [String]?

  /// - Parameter ttl: such as `8h`, `90m` or `1h30m`.
  package init(cluster: String, ttl: String, plugin: [String]? = nil) throws {
    var (rest, seconds) = (ttl[...], 0)
    for (unit, length) in [("h", 3600), ("m", 60), ("s", 1)] {
      let digits = rest.prefix(6).prefix { $0.isASCII && $0.isNumber }
      guard let number = Int(digits), rest.dropFirst(digits.count).hasPrefix(unit) else { continue }
      (rest, seconds) = (rest.dropFirst(digits.count + 1), seconds + number * length)
    }
    (self.cluster, self.seconds, self.plugin) = (cluster, rest.isEmpty ? seconds : 0, plugin)
    try validate()
  }

  package func validate() throws {
    guard Self.lifetimes.contains(seconds) else {
      throw EaselError(
        .usage, .invalidSetting, "a certificate lasts from 10m to 24h", advice: "write it like 8h, 90m or 1h30m")
    }
  }
}

package struct Credential: Codable, Sendable {
  package var kubeconfig: SentSecret
  /// What an exec plugin prints for kubectl.
  package var execCredential: SentSecret
  package var expiresAt: Timestamp

  package init(kubeconfig: String, execCredential: JSON, expiresAt: Timestamp) {
    (self.kubeconfig, self.execCredential) = (SentSecret(Secret(kubeconfig)), SentSecret(Secret(execCredential.text)))
    self.expiresAt = expiresAt
  }
}
