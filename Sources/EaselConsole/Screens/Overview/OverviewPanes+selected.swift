internal import EaselEngine
internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

extension OverviewPanes {
  /// More about the selected line.
  func selected(_ line: OverviewLine?, width: Int) -> OverviewPane {
    func pane(_ title: String, _ page: [[Span]]?) -> OverviewPane {
      OverviewPane(.selected, tr("Selected"), title, page: page ?? [], width: width)
    }
    if let finding = site.attention.first(where: { $0.place == line?.place })?.entry?.finding {
      return pane(
        "",
        [[Span(Words.prose(finding.summary), finding.severity.mark.style)]]
          + finding.evidence.map { [Span(Words.prose($0))] })
    }
    switch line?.place {
    case .pod(let pod, _)?: return pane(pod.id, pod.facts(at: site.now).lines)
    case .cluster(let name, _)? where line?.full == nil:
      return pane(name, site.cluster(name).map { ClusterPages.state(site.snapshot.current($0), site) })
    case .host(let name)? where line?.full == nil:
      return pane(
        name, site.host(name).map { Array(HostPages.overview($0, site, usage: nil, isPreview: true).dropFirst()) })
    default: return pane("", [[Span(line?.full ?? "")]])
    }
  }
}
