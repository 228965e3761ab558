internal import EaselFiles
internal import EaselModel
internal import EaselYAML
internal import FoundationEssentials

/// The sources of content: the projects' own addresses, or their replacements in `sources.yaml`.
package struct Sources: Sendable {
  private struct File: Decodable {
    var mirrors: [String: [String]]?
    var tools: [String: String]?
    var certificates: String?
    var proxy: String?
    var noProxy: [String]?
  }

  /// The mirrors of a host, or of a path on it, in order; no other address is used.
  private var mirrors: [String: [String]] = [:]
  /// Tool versions that replace those of `Toolset`.
  private(set) var tools: [String: String] = [:]
  /// A file of trusted certificates in PEM format, instead of the host's.
  private(set) var certificates: String?

  private(set) var proxy: HTTPClient.Proxy?

  package init() {}

  /// The engine has its own environment under a unit, so only the file's proxy is sure to apply.
  var client: HTTPClient { HTTPClient(certificates: certificates, proxy: proxy) }

  /// Reads the given file, or the first that exists of `$XDG_CONFIG_HOME/easel/sources.yaml` and
  /// `/etc/easel/sources.yaml`.
  package init(file given: String?, environment: [String: String]) throws {
    certificates = environment["SSL_CERT_FILE"].flatMap { $0.isEmpty ? nil : $0 }
    let home = environment["HOME"] ?? "/root"
    let config = environment["XDG_CONFIG_HOME"].flatMap { $0.hasPrefix("/") ? $0 : nil } ?? home + "/.config"
    let usual = ["\(config)/easel/sources.yaml", "/etc/easel/sources.yaml"]
    guard let file = given ?? usual.first(where: FileManager.default.fileExists) else { return }
    guard let data = try InputFile.read(file) else {
      throw EaselError(.notFound, .sourcesUnreadable, "it does not exist or cannot be read", file: file)
    }
    guard let read = try YAMLReader.value(File.self, bytes: data, file: file) else { return }
    (mirrors, tools, certificates) = (read.mirrors ?? [:], read.tools ?? [:], read.certificates ?? certificates)
    proxy = read.proxy.map { HTTPClient.Proxy(url: $0, exceptions: read.noProxy ?? []) }
    if let url = read.proxy, WebAddress(url.withoutLogin) == nil {
      throw EaselError(
        .usage, .invalidURL, "the proxy is not an http or https URL",
        advice: "for example: proxy: http://proxy.example.com:3128", field: "proxy", file: file)
    }
    for (name, version) in tools where !Toolset.names.contains(name) || KubernetesVersion(version) == nil {
      throw EaselError(
        .usage, .invalidValue, "\(name): \(version) is not a known tool with a version such as v1.2.3",
        advice: "known tools: \(Toolset.names.joined(separator: ", "))", field: "tools.\(name)", file: file)
    }
    for (name, addresses) in mirrors {
      let isWrong = addresses.isEmpty || !addresses.allSatisfy { $0.hasPrefix("https://") || $0.hasPrefix("http://") }
      guard isWrong || name.contains("://") else { continue }
      throw EaselError(
        .usage, .invalidValue, "a mirror is a host (and path) with a list of addresses",
        advice: "for example: dl.k8s.io: [https://mirror.example/dl.k8s.io]", field: "mirrors.\(name)",
        file: file)
    }
  }

  /// The addresses for the published file `host/path`.
  func addresses(of place: String) -> [String] {
    let fitting = mirrors.keys.filter { place == $0 || place.hasPrefix($0.hasSuffix("/") ? $0 : $0 + "/") }
    guard let longest = fitting.max(by: { $0.count < $1.count }) else { return ["https://" + place] }
    return (mirrors[longest] ?? []).map { mirror in
      (mirror.hasSuffix("/") ? String(mirror.dropLast()) : mirror) + place.dropFirst(longest.count)
    }
  }
}

/// The host (and port) of an address.
func host(of address: String) -> String {
  let rest = address.withoutLogin.split(separator: "://", maxSplits: 1).last ?? ""
  return String(rest.prefix { $0 != "/" })
}

extension String {
  /// An address as it may be shown: without the name and password that a mirror can have in it.
  var withoutLogin: String {
    guard let start = firstRange(of: "://")?.upperBound else { return self }
    let host = self[start...].prefix { $0 != "/" }
    guard let end = host.lastIndex(of: "@") else { return self }
    return String(self[..<start] + self[index(after: end)...])
  }
}
