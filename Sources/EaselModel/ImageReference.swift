/// An image reference, with the defaults of Docker's short form filled in.
package struct ImageReference: Sendable, Hashable, CustomStringConvertible {
  /// `registry.k8s.io`, `docker.io`, `localhost:5000`.
  package var registry: String
  /// `coredns/coredns`.
  package var repository: String
  /// A tag, or `sha256:...`.
  package var version: String

  package var isDigest: Bool { version.contains(":") }
  package var description: String { "\(registry)/\(repository)\(isDigest ? "@" : ":")\(version)" }
  /// The last part of the repository: `coredns`.
  package var name: String { repository.split(separator: "/").last.map(String.init) ?? repository }

  package init(_ text: String) throws {
    var rest = text[...]
    var version = "latest"
    if let at = rest.firstIndex(of: "@") {
      version = String(rest[rest.index(after: at)...])
      rest = rest[..<at]
    }
    if let colon = rest.lastIndex(of: ":"), !rest[colon...].contains("/") {
      if !version.contains(":") { version = String(rest[rest.index(after: colon)...]) }
      rest = rest[..<colon]
    }
    var parts = rest.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    registry = "docker.io"
    if parts.count > 1, parts[0].contains(".") || parts[0].contains(":") || parts[0] == "localhost" {
      registry = parts.removeFirst()
    }
    // As ParseDockerRef of github.com/distribution/reference, which containerd uses.
    if registry == "index.docker.io" { registry = "docker.io" }
    if registry == "docker.io", parts.count == 1 { parts.insert("library", at: 0) }
    let allowed = Set("abcdefghijklmnopqrstuvwxyz0123456789._-")
    let isPlain = parts.allSatisfy { part in
      part.allSatisfy(allowed.contains) && part.first.map { $0.isLetter || $0.isNumber } ?? false
    }
    guard isPlain, !version.isEmpty,
      registry.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || ".-:[]".contains($0)) }),
      version.allSatisfy({ $0.isASCII && ($0.isLetter || $0.isNumber || "._-:".contains($0)) })
    else {
      throw EaselError(
        .usage, .invalidImage, "\"\(text)\" is not an image reference",
        advice: "write it like registry.k8s.io/pause:3.10")
    }
    repository = parts.joined(separator: "/")
    self.version = version
  }
}
