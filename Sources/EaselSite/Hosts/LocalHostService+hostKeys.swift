import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime

/// Asks the user to confirm a host key.
package protocol HostKeyPrompt: Sendable {
  var isInteractive: Bool { get }
  /// - Parameter keys: the type and fingerprint of each key that the host presents.
  func confirms(_ keys: [String], of host: Host) -> Bool
}

extension LocalHostService {
  /// Ensures that a host's key is confirmed: by its spec, by the user's known_hosts, or at the prompt.
  ///
  /// - Returns: the confirmed fingerprint; nil if known_hosts has the key.
  /// - Throws: `HostKeyUnknown` or `HostKeyDiffers` (refused).
  package func verifyKey(of host: Host) throws -> String? {
    if let expected = host.spec.hostKey {
      try withAccess { try await $0.trust(host) }
      return expected
    }
    if try withAccess({ try await isKnown(SSHTarget(host), $0.connection.settings) }) { return nil }
    return try promptForKey(of: host)
  }

  /// Shows the keys that a host presents, and stores the first one if the user confirms it.
  ///
  /// - Throws: `HostKeyUnknown` (refused).
  package func promptForKey(of host: Host) throws -> String? {
    let keys = try withAccess { try await $0.keys(of: host) }
    guard let prompt, prompt.isInteractive else {
      throw EaselError(
        .refused, .hostKeyUnknown,
        "the key of \(host.name) is not known: \(keys.map(\.fingerprint).joined(separator: ", "))",
        advice: "compare it on the host itself, then give it with --host-key")
    }
    guard prompt.confirms(keys.map { "\($0.type) \($0.fingerprint)" }, of: host) else {
      throw EaselError(.refused, .hostKeyUnknown, "the key of \(host.name) was not confirmed; nothing was changed")
    }
    var confirmed = host
    confirmed.spec.hostKey = keys.first?.fingerprint
    try withAccess { [confirmed] in try await $0.trust(confirmed) }
    return confirmed.spec.hostKey
  }
}

/// Whether ssh takes the host's key as it is: the login may still be refused.
private func isKnown(_ target: SSHTarget, _ settings: SSHSettings) async throws -> Bool {
  var nothing = SSHTransport.Agent()
  nothing.path = "true"
  var plain = target
  plain.privilege = .root
  let process = try await SSHTransport(plain, settings, agent: nothing).start([])
  let (status, said) = await process.finish(graceSeconds: 20)
  if status == .exited(0) { return true }
  switch HostFailure.classify(status, said) {
  case .hostKeyUnknown: return false
  case .authenticationFailed: return true
  case let other: throw other.error(target.host, HostFailure.summary(said))
  }
}
