import EaselAgentProtocol
import EaselContent
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI

extension UpgradeSite: HandledRequest {
  func handle(_ call: Call) throws -> ReleaseNumber {
    call.markAudited()
    let index = try call.directory.content(of: call.snapshot.site)
    let usable = index.easelReleases.filter { !index.files(ofEasel: $0, arch: Pull.ownArchitecture).isEmpty }
    guard let release = version ?? usable.last, usable.contains(release) else {
      throw EaselError(
        .notFound, .versionNotFound,
        "the site's content has no \(version.map { "Easel \($0)" } ?? "release of Easel") for \(Pull.ownArchitecture)",
        advice: "add the content folder of that release: \(easel: "content add DIR")")
    }
    guard let running = ReleaseJournal.running, running < release else {
      throw EaselError(
        .refused, .downgrade, "the site runs Easel \(Build.current.version), and \(release) is no later release",
        advice: "to go back, restore a backup of the site with the earlier release")
    }
    if !isDryRun {
      try SiteUpgrade.request(
        release, index.files(ofEasel: release, arch: Pull.ownArchitecture), at: call.site, as: call.actor)
    }
    return release
  }
}

extension GetSiteRelease: HandledRequest {
  /// From the journal alone: the store may be of a release that this process cannot read.
  func handle(_ call: Call) throws -> SiteRelease {
    let journal = ReleaseJournal(in: call.directory)
    let isAbandoned = journal.isInTrial && (try? call.directory.releaseLock(waiting: 0)) != nil
    // Its engine was killed, and a new one recovers.
    if isAbandoned {
      try EngineStarter(directory: call.directory).ensure(Lease(epoch: 0, holder: "", expiresAt: .zero))
    }
    return SiteRelease(
      running: journal.isAhead ? journal.current?.version : ReleaseJournal.running, next: journal.next?.version,
      isInTrial: journal.isInTrial, failure: journal.failure)
  }
}

extension PackRelease: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let target = try call.contentFolder(changing: folder)
    guard let agent = AgentBinary.path(), let release = ReleaseJournal.running else {
      throw EaselError(.failed, .agentBinaryMissing, "easel-agent was not found beside \(ThisMachine.program())")
    }
    var others: [String: String] = [:]
    for name in ContentIndex.filesForOtherHosts {
      others[name] = AgentBinary.path(of: name, for: AgentBinary.otherMachine)
    }
    try ReleaseContent.add(release, program: ThisMachine.executable(), agent: agent, others: others, to: target)
    return "Easel \(release) for \(Pull.ownArchitecture) is in \(target)"
  }
}
