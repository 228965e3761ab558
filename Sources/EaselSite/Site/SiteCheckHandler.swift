import EaselContent
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselStore

extension CheckSite: HandledRequest {
  func handle(_ call: Call) throws -> [SiteCheck] {
    var checks = [clock(), ssh(), agent()]
    do {
      let store = try call.directory.openStoreToRead()
      checks.append(
        SiteCheck(
          "state", store.refusal == nil ? .ok : .wrong, Advice(store.refusal?.description ?? call.directory.path)))
      checks += self.checks(of: store, in: call.directory)
      let hosts = (try? store.read { try $0.objects(Host.self) }) ?? []
      return checks
        + Dictionary(grouping: hosts, by: \.status.inventory?.machineID).values
        .compactMap { $0.last?.duplicateMachineID(among: $0) }.sorted().map { SiteCheck("hosts", .note, Advice($0)) }
    } catch {
      let failure = EaselError(wrapping: error)
      return checks + [SiteCheck("state", failure.is(.noSite) ? .note : .wrong, Advice(failure.description))]
    }
  }

  private func checks(of store: SQLiteStore, in directory: StateDirectory) -> [SiteCheck] {
    [
      check("database") {
        let defects = try store.checkIntegrity()
        return defects.isEmpty ? (.ok, "whole") : (.wrong, Advice(defects.joined(separator: "; ")))
      },
      check("keys") {
        try store.checkKeys()
        return (.ok, "present, and accessible only to their owner")
      },
      check("audit") {
        let result = try store.verifyAudit()
        if result.isIntact { return (.ok, "\(result.records) records, none changed, inserted, removed or truncated") }
        return (.wrong, Advice(result.findings.map(\.description).joined(separator: "; ")))
      },
      check("engine") {
        let lease = try store.read { try $0.lease() }
        if lease.isHeld(at: .wallClock()), let note = lease.leader?.buildAdvice { return (.note, note) }
        if let hindrance = lease.hindrance(in: directory) { return (.wrong, Advice(hindrance.reason)) }
        if lease.isLed(in: directory) { return (.ok, "leads: \(lease.holder), epoch \(lease.epoch)") }
        let open = try store.read { try $0.records(.operation, scope: nil) }.of(Operation.self)
          .filter(\.status.phase.isMoving)
        if open.isEmpty, try store.read({ try $0.objects(Site.self) }).first?.status.needsEngine == true {
          return (.note, Advice(Site.Spec.engineAdvice))
        }
        if open.isEmpty { return (.ok, "none is running, and nothing is waiting for one") }
        guard let end = LocalSite.engineEnd(lease, in: directory) else { return (.note, .standstill(of: open)) }
        return (.wrong, "\(Advice.standstill(of: open)); \(end.reason) (\(end.at))")
      },
      check("content") {
        guard let site = try store.read({ try $0.records(.site, scope: nil) }).first?.as(Site.self) else {
          return (.wrong, "the database contains no site")
        }
        if site.spec.simulation != nil { return (.ok, "not needed: the site is simulated") }
        if site.spec.contentDirectory == nil, try directory.content(of: site).items.isEmpty {
          return (.ok, "none yet; it is downloaded when needed, or added with: easel content add DIR")
        }
        let folder = directory.contentFolder(of: site)
        let (isWhole, summary) = try ContentFolder(path: folder).index.checkSizes(in: folder)
        return (isWhole ? .ok : .wrong, Advice(summary))
      },
    ]
  }

  private func check(_ name: String, _ body: () throws -> (SiteCheck.Result, Advice)) -> SiteCheck {
    do {
      let (result, message) = try body()
      return SiteCheck(name, result, message)
    } catch { return SiteCheck(name, .wrong, Advice(EaselError(wrapping: error).description)) }
  }

  private func clock() -> SiteCheck {
    let now = Timestamp.wallClock()
    // Earlier than this file was written: the machine's clock was never set.
    if let written = Timestamp("2026-01-01T00:00:00Z"), now > written { return SiteCheck("clock", .ok, "\(now)") }
    return SiteCheck("clock", .wrong, "it shows \(now): set it, or certificates will not be valid")
  }

  private func ssh() -> SiteCheck {
    findProgram("ssh").map { SiteCheck("ssh", .ok, Advice($0)) }
      ?? SiteCheck("ssh", .wrong, "not found on the PATH: remote hosts cannot be reached; install openssh-client")
  }

  private func agent() -> SiteCheck {
    AgentBinary.path().map { SiteCheck("agent", .ok, Advice($0)) }
      ?? SiteCheck(
        "agent", .wrong,
        "easel-agent was not found beside \(ThisMachine.program()) or in ../lib/easel/agents: hosts cannot be added")
  }
}
