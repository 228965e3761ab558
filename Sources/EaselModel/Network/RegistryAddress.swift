/// A registry with an optional path, below which images keep their own paths: `harbor.example/k8s`, `http://10.0.0.5:5000`.
package struct RegistryAddress: Sendable, Hashable {
  package let isSecure: Bool
  package let host: String
  /// Empty, or with a slash at its start.
  package let path: String

  package init?(_ text: String) {
    isSecure = !text.hasPrefix("http://")
    let parts = text.trimmingPrefix(isSecure ? "https://" : "http://").split(separator: "/")
    let isValid = parts.dropFirst().joined().allSatisfy {
      $0.isASCII && ($0.isLowercase || $0.isNumber || "._-".contains($0))
    }
    guard let first = parts.first, !text.hasPrefix("/"), WebAddress.isHost(String(first)), isValid else { return nil }
    (host, path) = (String(first), parts.dropFirst().map { "/" + $0 }.joined())
  }

  package var origin: String { "\(isSecure ? "https" : "http")://\(host)" }
}
