internal import EaselModel
internal import EaselSiteAPI
internal import EaselTerminal
internal import Synchronization

/// The kinds of site on the start page.
enum SiteChoice: Sendable, Hashable { case simulated(hosts: Int, withSample: Bool), thisMachine, overSSH, toWatch }

/// Creates the first site after a confirmation.
struct SiteMaking {
  private final class Progress: Sendable {
    let isRunning = Atomic(false)
  }

  private(set) var problem: EaselError?
  private let progress = Progress()

  /// The question, and the work after it.
  func requests(_ site: SiteChoice, _ environment: ConsoleEnvironment) -> [Request] {
    let note = Request.say(tr("Creating the site ..."), isProblem: false)
    if progress.isRunning.load(ordering: .relaxed) { return [note] }
    var body: [[Span]] =
      switch site {
      case .simulated(let hosts, _):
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
      case .toWatch: [[Span(tr("An empty site. You name a control plane of your cluster on the next page."))]]
      case .overSSH: [[Span(tr("An empty site. You add its first host on the next page."))]]
      }
    if !environment.statePath.isEmpty { body.append([Span(tr("The state is stored in \(environment.statePath)."))]) }
    var dialog = Dialog(tr("Create this site?"), body: body + [[]], confirm: tr("Create it"))
    if site != .thisMachine { dialog = dialog.harmless() }
    let work = Request.run(
      { [progress] environment in
        progress.isRunning.store(true, ordering: .relaxed)
        return try Self.create(site, environment)
      }, then: Reply.site)
    return [.ask(dialog, [note, work])]
  }

  private static func create(_ choice: SiteChoice, _ environment: ConsoleEnvironment) throws -> String {
    let client = environment.client
    if case .simulated(let hosts, let withSample) = choice {
      var request = CreateSite(simulation: Site.Simulation(), simulatedHosts: hosts)
      request.withSample = withSample
      return try client.send(request)
    }
    let path = try client.send(CreateSite(content: environment.newSiteContent))
    guard choice == .thisMachine else { return path }
    let name = environment.process.hostName
    let spec = try client.send(ResolveHosts(names: [name], specs: [Host.Spec(transport: .local, address: "")]))[0]
    try client.send(SubmitChanges(Changes([.addHost(name: name, spec: spec, labels: [:])])))
    return path
  }

  mutating func receive(_ reply: Reply, then screens: [any ConsoleScreen] = []) -> [Request] {
    guard case .site(let result) = reply else { return [] }
    switch result {
    case .failure(let error):
      problem = error
      progress.isRunning.store(false, ordering: .relaxed)
      return [.say(tr("no site was created"), isProblem: true)]
    case .success: return [.connect(then: screens)]
    }
  }
}
