internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal

/// Creates the first site after a confirmation.
struct SiteMaking {
  private(set) var problem: EaselError?

  /// The question, and the work after it.
  static func requests(_ site: SiteChoice, _ environment: ConsoleEnvironment) -> [Request] {
    var body: [[Span]] =
      switch site {
      case .simulated(let hosts):
        [
          [
            Span(
              tr(
                hosts, one: "A simulated site with \(hosts) host, in memory: no real host is touched.",
                other: "A simulated site with \(hosts) hosts, in memory: no real host is touched."))
          ]
        ]
      case .thisMachine:
        [
          [Span(tr("This machine becomes the first host of a site: Easel installs its agent on it."), .warning)],
          [Span(tr("Nothing else changes here until a cluster is created. The host can be reset and removed again."))],
        ]
      case .overSSH: [[Span(tr("An empty site. You add its first host on the next page."))]]
      }
    if !environment.statePath.isEmpty { body.append([Span(tr("The state is stored in \(environment.statePath)."))]) }
    return [
      .ask(
        Dialog(tr("Create this site?"), body: body + [[]], confirm: tr("Create it")),
        [
          .say(tr("Creating the site ..."), isProblem: false),
          .perform {
            .site(
              await Result(doing: tr("creating the site")) {
                try await environment.services.site.create(site, as: environment.actor)
              })
          },
        ])
    ]
  }

  mutating func receive(_ reply: Reply, then screens: [any ConsoleScreen] = []) -> [Request] {
    guard case .site(let result) = reply else { return [] }
    switch result {
    case .failure(let error):
      problem = error
      return [.say(tr("no site was created"), isProblem: true)]
    case .success(let site): return [.connect(site, then: screens)]
    }
  }
}
