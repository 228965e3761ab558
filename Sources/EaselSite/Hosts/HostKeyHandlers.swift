import EaselHosts
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension ScanHostKey: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try call.withHosts { try await $0.keys(of: Host(candidate: name, spec: spec)) }.first?.fingerprint ?? ""
  }
}

extension ResolveHosts: HandledRequest {
  func handle(_ call: Call) throws -> [Host.Spec] {
    var (errors, resolved) = ([EaselError](), [Host.Spec]())
    for var host in zip(names, specs).map(Host.init(candidate:spec:)) {
      do {
        if host.spec.transport == .local {
          if host.spec.address.isEmpty { host.spec.address = ThisMachine.address() ?? "127.0.0.1" }
        } else {
          if fingerprints.count > 1 {
            let presented = try call.withHosts { [host] in try await $0.keys(of: host) }
            host.spec.hostKey = presented.map(\.fingerprint).first(where: fingerprints.contains) ?? host.spec.hostKey
          }
          host.spec.hostKey = try call.verifyKey(of: host)
        }
        if host.spec.address.isEmpty {
          let login = try call.withHosts { [host] in try await $0.login(to: host) }
          host.spec.address = login.address
          if host.spec.privilege != .sudoPassword { host.spec.privilege = login.user == "root" ? .root : .sudo }
          for var error in HostValidation.check(name: host.name, spec: host.spec) {
            error.message = "\(host.name): \(error.message)"
            error.remedy =
              "give the address at which other hosts reach it: \(easel: "host add \(host.name) --address IP")"
            errors.append(error)
          }
        }
        resolved.append(host.spec)
      } catch let error as EaselError where !error.is(.hostKeyUnknown) || !error.advice.isEmpty {
        // A key that the user has rejected has no advice, and ends the request at once.
        errors.append(error)
      }
    }
    if let all = EaselError.all(errors) { throw all }
    return resolved
  }
}

extension ConfirmHostKey: HandledRequest {
  func handle(_ call: Call) throws -> String? {
    var host = try call.hostOverSSH(host)
    guard let fingerprint else { return try call.askForKey(of: host) }
    host.spec.hostKey = fingerprint
    return try call.verifyKey(of: host)
  }
}

extension InstallAgent: HandledRequest {
  func handle(_ call: Call) throws -> Done {
    try call.withHosts { try await $0.install(on: Host(candidate: name, spec: spec), password: sudoPassword.secret) }
    try call.audit("install-agent", detail: "on \(name), with the sudo password")
    return Done()
  }
}

extension GetSiteKey: HandledRequest {
  func handle(_ call: Call) throws -> [String] {
    try blocking { try await SiteKey.existing(in: call.directory.path) }.map { [$0.fingerprint, $0.publicHalf] } ?? []
  }
}

extension SetSiteKey: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let host = try call.hostOverSSH(host)
    // The host comes first: one that still accepts the key must not be shown as one that does not.
    let message = try call.withHosts { access in
      if on { return "installed the site's key \(try await access.installSiteKey(on: host)) on \(host.name)" }
      try await access.removeSiteKey(from: host)
      return "removed the site's key from \(host.name)"
    }
    _ = try SubmitChanges(Changes([.setSiteKey(host: host.name, on: on)])).handle(call)
    return message
  }
}

extension Call {
  fileprivate func hostOverSSH(_ name: String) throws -> Host {
    let host = try snapshot.require(Host.self, name)
    guard host.spec.transport == .ssh else {
      throw EaselError(.refused, .notOverSSH, "\(host.name) is not reached over ssh, so it needs no key")
    }
    return host
  }

  func withHosts<T: Sendable>(_ work: @escaping @Sendable (HostAccess) async throws -> T) throws -> T {
    let access = try HostAccess(directory)
    return try blocking { try await work(access) }
  }

  /// Ensures that a host's key is confirmed: by its spec, by the user's known_hosts, or by the user.
  ///
  /// - Returns: the confirmed fingerprint; nil if known_hosts has the key.
  /// - Throws: `HostKeyUnknown` or `HostKeyDiffers` (refused).
  func verifyKey(of host: Host) throws -> String? {
    guard let fingerprint = host.spec.hostKey else {
      return try withHosts { try await isKnown(SSHTarget(host), $0.connection.settings) } ? nil : askForKey(of: host)
    }
    try withHosts { try await $0.trust(host) }
    try audit("trust-host-key", detail: "\(host.name): \(fingerprint)")
    return fingerprint
  }

  /// Shows the keys that a host presents, and stores the first one if the user confirms it.
  fileprivate func askForKey(of host: Host) throws -> String? {
    let keys = try withHosts { try await $0.keys(of: host) }
    let shown = keys.map { "\($0.type) \($0.fingerprint)" }
    guard let isCorrect = observer(.hostKey(host: host.name, keys: shown, previous: host.spec.hostKey)) else {
      throw EaselError(
        .refused, .hostKeyUnknown,
        "the key of \(host.name) is not known: \(keys.map(\.fingerprint).joined(separator: ", "))",
        advice: "compare it on the host itself, then give it with --host-key")
    }
    guard isCorrect, let first = keys.first else {
      throw EaselError(.refused, .hostKeyUnknown, "the key of \(host.name) was not confirmed; nothing was changed")
    }
    var confirmed = host
    confirmed.spec.hostKey = first.fingerprint
    return try verifyKey(of: confirmed)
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
