extension SettingsValidation {
  static func checkRegistries(_ registries: [Cluster.Settings.Registry], _ findings: inout Findings) {
    var hosts: Set<String> = []
    for (index, registry) in registries.enumerated() {
      let field = "spec.settings.registries[\(index)]"
      if !WebAddress.isHost(registry.host) {
        findings.add(
          "\(field).host", .invalidRegistry, "\"\(registry.host.withoutLogin)\" is not the host of a registry",
          advice: "write it as in an image's name, without https:// or a path: docker.io, registry.example.com:5443")
      } else if !hosts.insert(registry.host).inserted {
        findings.add(
          "\(field).host", .duplicateRegistry, "the registry \(registry.host) is listed twice",
          advice: "merge the two entries")
      }
      for (place, mirror) in registry.mirrors.enumerated() {
        checkURL(
          "\(field).mirrors[\(place)]", mirror, example: "https://mirror.example.com",
          login: "give the mirror's host an entry of its own, and its login with --registry-login", &findings)
        if registry.mirrors[..<place].contains(mirror) {
          findings.add(
            "\(field).mirrors[\(place)]", .duplicateMirror, "the mirror is listed twice", advice: "keep one of them")
        }
      }
      // The text is not repeated: it may be a private key.
      if !registry.ca.isEmpty, PEM.certificates(in: registry.ca) == nil {
        findings.add(
          "\(field).ca", .invalidCertificate, "it is not one or more complete certificates in PEM",
          advice:
            "give the text from -----BEGIN CERTIFICATE----- to -----END CERTIFICATE-----, with its line breaks (in YAML: ca: |), and no key"
        )
      }
      if !(0...1_000_000).contains(registry.loginRevision) {
        findings.add(
          "\(field).loginRevision", .invalidValue, "\(registry.loginRevision) is not a number from 0 to 1000000",
          advice: "leave it out: --registry-login sets it")
      }
    }
  }

  static func checkProxy(_ proxy: Cluster.Settings.Proxy, _ findings: inout Findings) {
    for (name, url) in [("http", proxy.http), ("https", proxy.https)] where !url.isEmpty {
      checkURL(
        "spec.settings.proxy.\(name)", url, example: "http://proxy.example.com:3128",
        login: "give it with --proxy-login FILE; in a file also set spec.settings.proxy.login", &findings)
    }
    if proxy.login, proxy.http.isEmpty, proxy.https.isEmpty {
      findings.add(
        "spec.settings.proxy.login", .missingValue, "there is no proxy to log in to", advice: "give its URL too")
    }
    if !(0...1_000_000).contains(proxy.loginRevision) {
      findings.add(
        "spec.settings.proxy.loginRevision", .invalidValue, "\(proxy.loginRevision) is not a number from 0 to 1000000",
        advice: "leave it out: --proxy-login sets it")
    }
    for (index, entry) in proxy.noProxy.enumerated() {
      let name = String(entry.dropFirst(entry.hasPrefix("*.") ? 2 : entry.hasPrefix(".") ? 1 : 0))
      guard !WebAddress.isHost(name.lowercased()), CIDR(entry) == nil, IPAddress(entry) == nil else { continue }
      findings.add(
        "spec.settings.proxy.noProxy[\(index)]", .invalidName, "\"\(entry)\" is not a host, a domain or a network",
        advice: "use one of these forms in each entry: registry.example.com, .example.com, 192.0.2.0/24")
    }
  }

  private static func checkURL(
    _ field: String, _ url: String, example: String, login advice: Advice, _ findings: inout Findings
  ) {
    if url.contains("@") {
      findings.add(
        field, .secretInDefinition, "the URL contains a login, and a definition is not secret", advice: advice)
    } else if WebAddress(url) == nil {
      findings.add(
        field, .invalidURL, "\"\(url)\" is not an http or https URL", advice: "use a form such as \(example)")
    }
  }
}

extension String {
  /// For messages: without what precedes an `@`.
  fileprivate var withoutLogin: String { lastIndex(of: "@").map { "..." + self[$0...] } ?? self }
}
