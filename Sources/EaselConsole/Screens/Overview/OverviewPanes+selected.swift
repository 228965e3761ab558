internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension OverviewPanes {
  /// More about the selected line.
  func selected(_ line: OverviewLine?, width: Int) -> OverviewPane {
    var (title, page) = ("", [[Span]]())
    switch line?.place {
    case .finding(let summary, let target)?:
      let finding = target.diagnosis(in: site)?.entries.first { $0.summary == summary }
      title = summary
      page =
        (finding?.evidence ?? []).prefix(2).map { [Span(Words.prose($0), .muted)] } + [
          [Span(tr("Remedies, cheapest first; Enter opens them"), .heading)]
        ]
        + (finding?.remedies ?? []).map { [Span("  " + RemedyPage.title(of: $0, nil))] }
    case .pod(let pod, _)?: (title, page) = (pod.id, pod.facts(at: site.now).lines)
    case .cluster(let name, _)? where line?.full == nil:
      (title, page) = (
        name, site.cluster(name).map { Array(ClusterPages.overview(site.snapshot.current($0), site).dropFirst()) } ?? []
      )
    case .host(let name)? where line?.full == nil:
      (title, page) = (
        name, site.host(name).map { Array(HostPages.overview($0, site, usage: nil, isPreview: true).dropFirst()) } ?? []
      )
    default: page = [[Span(line?.full ?? "")]]
    }
    let lines = page.flatMap { CellText.wrap($0, width: max(1, width - 3), hang: 4) }.map { OverviewLine(spans: $0) }
    return OverviewPane(.selected, tr("Selected"), title, lines)
  }
}
