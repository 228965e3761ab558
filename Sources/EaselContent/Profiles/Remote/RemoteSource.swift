internal import EaselModel

/// A manifest or a chart that a profile names by its address.
enum RemoteSource: Hashable, Sendable {
  case file(url: String)
  /// In a Helm repository. The version can be a range.
  case repository(url: String, chart: String, version: String)
  /// In an OCI registry: `host/path`, and a tag, a range or a digest.
  case registry(repository: String, version: String)

  /// - Returns: nil for a chart in the profile's folder.
  static func chart(_ chart: String, repository: String?, version: String) throws -> RemoteSource? {
    var base = repository ?? ""
    while base.hasSuffix("/") { base.removeLast() }
    let address = repository == nil ? chart : "\(base)/\(chart)"
    guard repository != nil || chart.contains("://") else { return nil }
    try check(address, schemes: ["https", "http", "oci"])
    guard address.hasPrefix("oci://") else {
      return repository == nil ? .file(url: address) : .repository(url: base, chart: chart, version: version)
    }
    let path = address.dropFirst("oci://".count)
    let name = path[(path.lastIndex(of: "/") ?? path.startIndex)...]
    guard let end = name.firstIndex(where: { $0 == ":" || $0 == "@" }) else {
      return .registry(repository: String(path), version: version)
    }
    let pinned = name[name.index(after: name.firstIndex(of: "@") ?? end)...]
    return .registry(repository: String(path[..<end]), version: String(pinned))
  }

  static func manifest(_ url: String) throws -> RemoteSource {
    try check(url, schemes: ["https", "http"])
    return .file(url: url)
  }

  private static func check(_ address: String, schemes: [String]) throws {
    guard schemes.contains(where: { address.hasPrefix("\($0)://") }), !host(of: address).isEmpty,
      !address.unicodeScalars.contains(where: { $0.value <= 32 })
    else {
      throw EaselError(
        .usage, .invalidAddress, "\(address.withoutLogin) is not an address that Easel can fetch",
        advice: "it must start with \(schemes.map { "\($0)://" }.joined(separator: " or "))")
    }
    guard address == address.withoutLogin else {
      throw EaselError(
        .usage, .invalidAddress,
        "\(address.withoutLogin) contains a login, which everybody who reads the profile would see",
        advice: "remove it, and log in with: helm repo add --username, or helm registry login")
    }
  }

  /// Its name in `profile.lock` and in a content index.
  var key: String {
    switch self {
    case .file(let url): url
    case .repository(let url, let chart, let version): "\(url) \(chart) \(version)"
    case .registry(let repository, let version): "oci://\(repository) \(version)"
    }
  }
}
