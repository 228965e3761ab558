internal import EaselModel

/// A request without a successful response.
struct HTTPFailure: Error, CustomStringConvertible {
  var url: String
  /// The response status; nil if there was no response.
  var status: Int?
  var reason: String
  /// Whether a retry can succeed.
  var isTransient: Bool
  /// The value of `Retry-After` in seconds.
  var retryAfter: Double?

  init(url: String, reason: String, isTransient: Bool) {
    (self.url, self.reason, self.isTransient) = (url, reason, isTransient)
  }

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

  var description: String { "\(url.withoutLogin): \(reason)" }
}
