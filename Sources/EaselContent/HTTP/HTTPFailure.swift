internal import EaselModel

/// A request without a successful response.
package struct HTTPFailure: Error, CustomStringConvertible {
  var url: String
  /// The response status; nil if there was no response.
  var status: Int?
  package var reason: String
  /// Whether a retry can succeed.
  var isTransient: Bool
  /// The value of `Retry-After` in seconds.
  var retryAfter: Double?

  init(url: String, reason: String, isTransient: Bool) {
    (self.url, self.reason, self.isTransient) = (url, reason, isTransient)
  }

  static let webPageReason = "a web page came instead"

  static func webPage(_ url: String) -> HTTPFailure { HTTPFailure(url: url, reason: webPageReason, isTransient: false) }

  /// What to do about it; nil where the cause is not known.
  var advice: Advice? {
    let server = host(of: url)
    switch status {
    case 403 where server == "api.github.com", 429 where server == "api.github.com":
      return
        "GitHub answers only some requests an hour: repeat the command later, set EASEL_GITHUB_TOKEN, or name a mirror in sources.yaml"
    case 401:
      return isRegistry
        ? "log in with podman login or docker login \(server); credential helpers are not asked, so the login must be in their file"
        : "put the login into the mirror's address in sources.yaml"
    case 407: return "put the login into the proxy's address: proxy: http://USER:PASSWORD@HOST:PORT in sources.yaml"
    case 429:
      return
        "\(server) limits its requests: \(isRegistry ? "log in with docker login, " : "")name a mirror in sources.yaml, or wait"
    default: break
    }
    if reason == Self.webPageReason {
      return "a login portal or a proxy has answered: open \(server) in a browser to see what it wants"
    }
    guard status == nil, reason.lowercased().contains("certificate") else { return nil }
    return
      "if a proxy inspects TLS, or the server has a private authority, name its certificate with certificates: FILE in sources.yaml"
  }

  private var isRegistry: Bool { url.contains("/v2/") || url.contains("scope=") }

  /// An answer that is no success.
  init(url: String, _ response: HTTPClient.Response) {
    let status = response.status
    (self.url, self.status) = (url, status)
    isTransient = status >= 500 || [408, 425, 429].contains(status)
    retryAfter = response.headers["retry-after"].flatMap { Double($0) }
    let words =
      switch status {
      case 401: " (login required)"
      case 403 where response.headers["x-ratelimit-remaining"] == "0":
        " (rate limit"
          + (response.headers["x-ratelimit-reset"].flatMap { Int32($0) }.map {
            " until \(Timestamp(milliseconds: Int64($0) * 1000))"
          } ?? "") + ")"
      case 403: " (forbidden)"
      case 404: " (not found)"
      case 407: " (proxy login required)"
      case 429: " (too many requests)"
      default: ""
      }
    reason = "the server returned \(status)\(words)"
  }

  package var description: String { "\(url.withoutLogin): \(reason)" }
}
