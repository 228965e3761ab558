import EaselModel

/// What the API server answers instead of what was asked for: a `Status` of meta/v1, or anything from what stands before it.
struct Refusal {
  /// Of a conflict between managers of fields.
  private static let ownedField = "FieldManagerConflict"

  var status: JSON
  var code: Int
  var reason: String
  private var causes: [JSON] { status.details.causes.array ?? [] }

  /// - Parameter code: the answer's status.
  init(_ code: Int, _ status: JSON) {
    self.status = status.kind.string == "Status" ? status : [:]
    self.code = code
    let known = [
      400: "BadRequest", 401: "Unauthorized", 403: "Forbidden", 404: "NotFound", 409: "Conflict", 410: "Expired",
      422: "Invalid", 429: "TooManyRequests", 500: "InternalError", 504: "Timeout",
    ]
    // "Gone" is what some versions say for "Expired".
    reason =
      code == 410
      ? "Expired"
      : self.status.reason.string ?? known[code]
        ?? ((400..<500).contains(code) ? "BadRequest" : "ServiceUnavailable")
    if causes.contains(where: { $0.reason.string == "DisruptionBudget" }) { reason = "DisruptionBudget" }
    if causes.contains(where: { $0.reason.string == Self.ownedField }) { reason = Self.ownedField }
  }

  /// - Parameter doing: what was tried, as a gerund: `applying Deployment default/web`.
  func error(_ doing: String) -> EaselError {
    let words = causes.compactMap(\.message.string)
    let message =
      switch reason {
      case "DisruptionBudget": words.joined(separator: "; ")
      case Self.ownedField: causes.count == 1 ? "a field belongs to another manager" : "fields belong to others"
      default: status.message.string ?? "the server answers \(code)"
      }
    var error = EaselError(category, reported: reason, "\(doing): \(message)", advice: advice)
    let details = causes.compactMap { cause -> EaselError? in
      guard let field = cause.field.string, reason != "DisruptionBudget" else { return nil }
      let words = cause.message.string ?? ""
      let path = field.hasPrefix(".") ? String(field.dropFirst()) : field
      var detail = EaselError(category, reported: reason, owner(in: words).map { "\($0) owns it" } ?? words)
      detail.field = path
      return detail
    }
    error.also = details.isEmpty ? nil : details
    return error
  }

  /// `conflict with "kubectl" using apps/v1`: it gives the manager's name nowhere else.
  private func owner(in words: String) -> String? {
    let parts = words.split(separator: "\"", omittingEmptySubsequences: false)
    return reason == Self.ownedField && parts.count > 2 ? String(parts[1]) : nil
  }

  private var category: EaselError.Category {
    switch reason {
    case "NotFound": .notFound
    case "Conflict", "AlreadyExists", Self.ownedField: .conflict
    case "Forbidden", "DisruptionBudget": .refused
    case "Invalid", "BadRequest": .usage
    default: .failed
    }
  }

  private var advice: Advice {
    switch reason {
    case Self.ownedField: "leave these fields out, or take them over"
    case "DisruptionBudget": "try again when more pods are ready"
    case "Unauthorized": "get new credentials for this cluster"
    default: ""
    }
  }
}

extension EaselError {
  /// Whether the same request to the API server may work later.
  package var isPassing: Bool {
    [
      "Unreachable", "TooManyRequests", "InternalError", "ServiceUnavailable", "ServerTimeout", "Timeout",
      "InvalidAnswer",
    ].contains(code)
  }
}
