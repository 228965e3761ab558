/// The URL of a mirror or a proxy: `http[s]://host[:port][/path]`, without login, query or fragment.
package struct WebAddress: Sendable, Hashable {
  /// With its port, if one is given.
  package var host: String
  /// Empty, or from its first `/` on, without one at the end.
  package var path: String

  package init?(_ text: String) {
    guard let scheme = ["https://", "http://"].first(where: text.hasPrefix) else { return nil }
    let rest = text.dropFirst(scheme.count)
    host = String(rest.prefix { $0 != "/" })
    path = String(rest.dropFirst(host.count))
    while path.hasSuffix("/") { path.removeLast() }
    let isPlain = path.allSatisfy { $0.isASCII && ($0.isLetter || $0.isNumber || "/._-~".contains($0)) }
    guard isPlain, Self.isHost(host) else { return nil }
  }

  /// A DNS name or an IP address, with or without a port.
  package static func isHost(_ text: String) -> Bool { Endpoint(text) != nil || Endpoint(text + ":443") != nil }
}
