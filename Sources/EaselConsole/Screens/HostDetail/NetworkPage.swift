internal import EaselAgentProtocol
internal import EaselModel
internal import EaselTerminal

/// The checks of a host's network, under their verdict.
enum NetworkPage {
  /// - Parameter result: nil before the first response.
  static func lines(_ result: Result<[NetworkCheck], EaselError>?, host: String) -> [[Span]] {
    switch result {
    case nil: return [[Span(tr("Checking the network of \(host) ..."), .muted)]]
    case .failure(let error):
      return [[Span(tr("The site cannot ask \(host)."), .critical)], [], [Span("  "), Span(error.description)]]
    case .success(let checks):
      let width = CellText.widest(of: checks.map(\.subject), least: 10, most: 30)
      return [[Span(checks.verdict, checks.contains { $0.verdict == .failed } ? .critical : .ok)], []]
        + checks.map { check in
          let (word, style): (String, Style) =
            switch check.verdict {
            case .ok: (tr("ok"), .ok)
            case .note: (tr("note"), .info)
            case .failed: (tr("FAILED"), .critical)
            }
          return [Span("  "), .padded(word, 7, style), .padded(check.subject, width), Span("  "), Span(check.message)]
        }
    }
  }
}
