/// What a host checks beside its gateway, its name servers and its clock.
package struct NetworkRequest: Codable, Sendable, Hashable {
  package struct Target: Codable, Sendable, Hashable {
    /// For people: `member n2`.
    package var subject: String
    /// A name, or an IPv4 address.
    package var host: String
    package var port: UInt16

    package init(_ subject: String, host: String, port: UInt16) {
      (self.subject, self.host, self.port) = (subject, host, port)
    }
  }

  package static let targetLimit = 48
  package var targets: [Target]
  /// The site's clock, in milliseconds since 1970; nil if there is none to compare with.
  package var clockMilliseconds: Int64?

  package init(targets: [Target], clockMilliseconds: Int64? = nil) {
    (self.targets, self.clockMilliseconds) = (targets, clockMilliseconds)
  }
}

/// One thing that a host needs from its network, and whether it has it.
package struct NetworkCheck: Codable, Sendable, Hashable {
  package enum Verdict: String, Codable, Sendable {
    /// `note` is for what many sites do without.
    case ok, note, failed
  }

  package var subject: String
  package var verdict: Verdict
  package var message: String

  package init(_ subject: String, _ verdict: Verdict, _ message: String) {
    (self.subject, self.verdict, self.message) = (subject, verdict, message)
  }
}

extension [NetworkCheck] {
  /// The verdict of all, in a sentence.
  package var verdict: String {
    let failed = filter { $0.verdict == .failed }.map(\.subject)
    return failed.isEmpty ? "The network works." : "The network fails: \(failed.joined(separator: ", "))."
  }
}
