/// The rules for a host's definition.
package enum HostValidation {
  /// All errors in a host; empty if it is valid.
  package static func check(name: String, spec: Host.Spec) -> [EaselError] {
    var findings = Findings()
    findings.form(
      "metadata.name", name, Syntax.subdomainProblem(name, limit: 63), code: .invalidName, what: "a host name",
      advice: name.contains(",")
        ? "separate several hosts with spaces"
        : "use up to 63 lower-case letters, digits, \"-\" and \".\", such as node-1")
    checkAddress(spec, &findings)
    if let port = spec.port, !(1...65_535).contains(port) {
      findings.add(
        "spec.port", .invalidPort, "\(port) is not a port", advice: "use a number from 1 to 65535; the default is 22")
    }
    // These become arguments of ssh, where a leading "-" would start an option.
    for (field, text) in [
      ("sshHost", spec.sshHost), ("user", spec.user), ("sshConfig", spec.sshConfig),
      ("hostKeyAlias", spec.hostKeyAlias),
    ] {
      guard let text else { continue }
      let problem: String? =
        if text.isEmpty { "it is empty" } else if text.hasPrefix("-") {
          "it starts with \"-\""
        } else if text.unicodeScalars
          .contains(where: { $0.value < 0x21 || $0.value == 0x7f }) && field != "sshConfig"
        {
          "it has white space or control characters"
        } else if text.utf8.contains(where: { $0 < 0x20 }) { "it has control characters" } else { nil }
      findings.form(
        "spec.\(field)", text, problem, code: .invalidSSH, what: "usable with ssh",
        advice: "write it as on the ssh command line")
    }
    if spec.siteKey == true, spec.transport != .ssh {
      findings.add(
        "spec.siteKey", .invalidSSH, "a site key is used only over ssh", advice: "remove spec.siteKey")
    }
    if let tunnel = spec.tunnel, !isPublicKey(tunnel.key) || spec.port == nil || spec.transport != .ssh {
      findings.add(
        "spec.tunnel", .invalidSSH, "a tunnel needs an Ed25519 key, ssh and a port",
        advice: "let the host register itself: \(easel: "host invite")")
    }
    if let key = spec.hostKey, !isFingerprint(key) {
      findings.add(
        "spec.hostKey", .invalidHostKey, "\"\(key)\" is not a host key's SHA-256 fingerprint",
        advice: "use what ssh-keygen -lf prints: SHA256: and 43 characters")
    }
    return findings.errors
  }

  private static func checkAddress(_ spec: Host.Spec, _ findings: inout Findings) {
    guard let address = IPAddress(spec.address) else {
      findings.add(
        "spec.address", .invalidAddress, "\"\(spec.address)\" is not an IP address",
        advice: "use the address at which other hosts reach it; a name for ssh goes into spec.sshHost")
      return
    }
    if address.isUnspecified || address.isMulticast || (address.isLoopback && spec.transport != .simulated) {
      findings.add(
        "spec.address", .invalidAddress, "other hosts cannot reach \(address)",
        advice: "use the address of a network interface")
    }
  }

  /// Whether the text is an Ed25519 key as the second field of authorized_keys has it.
  package static func isPublicKey(_ text: String) -> Bool {
    text.hasPrefix("AAAAC3NzaC1lZDI1NTE5AAAAI") && isBase64(text.utf8, count: 68)
  }

  private static func isFingerprint(_ text: String) -> Bool {
    text.hasPrefix("SHA256:") && isBase64(text.utf8.dropFirst(7), count: 43)
  }

  private static func isBase64(_ digits: some Collection<UInt8>, count: Int) -> Bool {
    digits.count == count
      && digits.allSatisfy {
        (97...122).contains($0) || (65...90).contains($0) || (48...57).contains($0) || $0 == UInt8(ascii: "+")
          || $0 == UInt8(ascii: "/")
      }
  }
}
