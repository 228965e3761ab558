internal import EaselModel

extension Field {
  /// A value in the spelling that providers expect.
  func normalized(_ value: String) -> String {
    if name == Field.sshPublicKey.name { return Self.publicKeys(in: value) }
    switch form {
    case .host:
      let host = value.trimmed.trimmingPrefix("https://")
      return host.contains("://") ? value : String(host.prefix { $0 != "/" })
    case .thumbprint: return value.asThumbprint
    case .certificates: return PEM.certificates(in: value).map(PEM.text) ?? value
    default: return value
    }
  }

  /// Why a value does not fit; nil if it does.
  func problem(_ value: String) -> String? {
    switch form {
    case .text, .list:
      let lines = name == Field.sshPublicKey.name ? value.split(separator: "\n").map(String.init) : [value]
      if name == Field.sshPublicKey.name, lines.isEmpty || !lines.allSatisfy(Self.isPublicKey) {
        return "it is not a public key such as \"ssh-ed25519 AAAA...\"; give the contents of the .pub file"
      }
      // The texts go into templates that cloud-init and YAML read.
      return lines.joined().unicodeScalars.contains { $0.value < 32 || $0.value == 127 }
        ? "it has control characters" : nil
    case .address: return IPAddress(value) == nil ? "it is not an IP address" : nil
    case .number(let range):
      return Int(value).map(range.contains) == true
        ? nil : "it is not a whole number from \(range.lowerBound) to \(range.upperBound)"
    case .choice(let choices): return choices.contains(value) ? nil : "it is not \(choices.joined(separator: " or "))"
    case .host:
      return WebAddress.isHost(value.lowercased()) ? nil : "it is not a name or an address, with an optional port"
    case .thumbprint:
      let digits = value.filter { $0 != ":" }
      return [40, 64].contains(digits.utf8.count) && digits.allSatisfy(\.isHexDigit)
        ? nil : "it is neither a SHA-256 nor a SHA-1 thumbprint"
    case .certificates:
      return PEM.certificates(in: value) == nil ? "it is not certificates in PEM; use --set-file \(name)=FILE" : nil
    case .registry: return RegistryAddress(value) == nil ? "it is not a registry such as harbor.example/k8s" : nil
    case .url:
      return WebAddress(value) == nil ? "it is not an address such as http://proxy.example:3128, without a login" : nil
    }
  }

  /// One key on each line, without the comments and empty lines of `authorized_keys`. A single key stays as it is, as its text is in
  /// the machines' templates.
  private static func publicKeys(in text: String) -> String {
    var keys: [String] = []
    for line in text.trimmingPrefix("\u{FEFF}").split(whereSeparator: \.isNewline).map(\.trimmed)
    where !line.isEmpty && !line.hasPrefix("#") {
      // Options and comments can have commas too.
      var key = ""
      for part in line.split(separator: ",", omittingEmptySubsequences: false).map(String.init) {
        if isPublicKey(key), isPublicKey(part) {
          keys.append(key.trimmed)
          key = part.trimmed
        } else {
          key += key.isEmpty ? part : "," + part
        }
      }
      keys.append(key)
    }
    return keys == [text.trimmed] && !text.contains(where: \.isNewline) ? text : keys.joined(separator: "\n")
  }

  /// A line of `authorized_keys`: options, the type, and the key in base64, which starts with the type's length.
  private static func isPublicKey(_ text: String) -> Bool {
    let words = text.split(separator: " ")
    return zip(words, words.dropFirst()).contains { type, key in
      ["ssh-", "ecdsa-", "sk-"].contains(where: type.hasPrefix) && key.hasPrefix("AAAA")
    }
  }
}

extension Environment {
  /// An account's values in the spelling that its provider expects.
  package func normalized(account values: [String: String]) -> [String: String] {
    accountFields.reduce(into: values) { values, field in values[field.name] = values[field.name].map(field.normalized)
    }
  }
}

extension String {
  /// In capitals with colons. OpenSSL prints `sha256 Fingerprint=` before it.
  package var asThumbprint: String {
    let digits = Array((split(separator: "=").last ?? "").uppercased().filter { $0 != ":" && !$0.isWhitespace })
    return stride(from: 0, to: digits.count, by: 2).map { String(digits[$0...].prefix(2)) }.joined(separator: ":")
  }

  /// The parts of a value of the form `host`.
  func hostAndPort(or standard: Int) -> (host: String, port: Int) {
    guard let colon = lastIndex(of: ":"), let port = Int(self[colon...].dropFirst()) else { return (self, standard) }
    return (String(self[..<colon]), port)
  }
}
