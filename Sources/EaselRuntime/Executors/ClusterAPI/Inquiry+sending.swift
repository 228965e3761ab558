import EaselClusterAPI
import EaselContent
import EaselHostPlan
import EaselKube
import EaselModel
import FoundationEssentials

extension Environment {
  private static let limits = HTTPClient.Limits(connectSeconds: 8, stallSeconds: 8)

  /// Asks with an account's credentials. Each request blocks: not for tasks. An answer has at most 64 MiB.
  ///
  /// - Parameters:
  ///   - given: the values of the account's fields, and of the cluster's as far as they are known.
  ///   - seconds: for all requests together.
  /// - Throws: when asking, `Unreachable` if there is no answer, or `WrongThumbprint`.
  package func inquiry(_ given: [String: String], _ credentials: [String: Secret], seconds: Int = 20) -> Inquiry {
    let values = normalized(account: given)
    let end = ContinuousClock.now + .seconds(seconds)
    var trust: (file: MemoryFile?, isPinned: Bool) = (nil, false)
    var known: HTTPClient?
    return Inquiry(values, credentials.mapValues(\.text)) { asked in
      var request = HTTPClient.Request(url: asked.url)
      (request.headers, request.body, request.login) = (asked.headers, asked.body, asked.login)
      (request.signature, request.isInsecure, request.takesErrors) = (asked.signature, asked.isInsecure, true)
      var body: [UInt8] = []
      do {
        if ContinuousClock.now > end { throw Endless() }
        if known == nil {
          trust = try self.trust(values, credentials, of: asked.url)
          known = Self.client(trusting: trust.file)
        }
        request.acceptsAnyName = trust.isPinned
        let answer = try known?.send(request) { bytes in
          if ContinuousClock.now > end || body.count > 64 << 20 { throw Endless() }
          body += bytes
        }
        return Inquiry.Answer(status: answer?.status ?? 0, headers: answer?.headers ?? [:], body: body)
      } catch let error as EaselError where error.is(.wrongThumbprint) { throw error } catch {
        throw unreachable(error)
      }
    }
  }

  /// The SHA-256 thumbprint of the server's certificate, if an authority that the account trusts has signed it. Blocks.
  func verifiedThumbprint(_ values: [String: String]) throws -> String {
    let authority = values["ca"].flatMap { MemoryFile(Array($0.utf8)) }
    defer { withExtendedLifetime(authority) {} }
    do {
      return Self.thumbprints(
        try Self.client(trusting: authority).certificate(of: "https://\(values["server"] ?? "")/", verifies: true)
      ).sha256
    } catch { throw unreachable(error) }
  }

  private func unreachable(_ error: any Error) -> EaselError {
    let source = accountFields.contains { $0.name == "ca" } ? "--set-file ca=FILE" : "SSL_CERT_FILE"
    return EaselError(
      .failed, .unreachable, "\(title) does not respond: \(error)",
      advice: "check the address and the network; a private authority's certificate is named by \(source)")
  }

  private static func client(trusting file: MemoryFile?) -> HTTPClient {
    HTTPClient(certificates: file?.path ?? ProcessInfo.processInfo.environment["SSL_CERT_FILE"], limits: limits)
  }

  /// The certificates that the account trusts; nil for those of the host. As in govmomi, a thumbprint stands in for the server's name.
  private func trust(
    _ values: [String: String], _ credentials: [String: Secret], of url: String
  ) throws -> (file: MemoryFile?, isPinned: Bool) {
    guard let wanted = values["thumbprint"], !wanted.isEmpty else {
      return ((credentials["cacert"]?.text ?? values["ca"]).flatMap { MemoryFile(Array($0.utf8)) }, false)
    }
    let certificate = try HTTPClient(limits: Self.limits).certificate(of: url)
    let both = Self.thumbprints(certificate)
    let found = wanted.count > both.sha1.count ? both.sha256 : both.sha1
    guard found == wanted, let file = MemoryFile(Array(certificate.utf8)) else {
      throw EaselError(
        .refused, .wrongThumbprint, "the certificate of \(title) has the thumbprint \(found), not \(wanted)",
        advice: "check that this is your server's certificate; then add the account with its thumbprint")
    }
    return (file, true)
  }

  private static func thumbprints(_ certificate: String) -> (sha1: String, sha256: String) {
    let lines = certificate.split(whereSeparator: \.isNewline).filter { !$0.hasPrefix("-----") }
    let bytes = Data(base64Encoded: lines.joined()).map(Array.init) ?? []
    return (hexadecimal(SHA1.digest(bytes)).asThumbprint, SHA256.hex(bytes).asThumbprint)
  }
}

private struct Endless: Error, CustomStringConvertible {
  var description: String { "the answer takes too long" }
}
