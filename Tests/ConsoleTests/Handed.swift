import EaselEngine
import EaselModel
import Synchronization

/// The site in trouble, which notes what it is asked for and accepts it.
final class Handed: FakeSite {
  private let site = FrozenSite(Fixture.site)
  private let kept = Mutex<[Intent]>([])

  var intents: [Intent] { kept.withLock { $0 } }

  func snapshot() throws -> SiteSnapshot { try site.snapshot() }
  func submit(
    _ intents: [Intent], as actor: Actor, placing: (Int, EaselError) -> EaselError
  ) -> [Submission] {
    kept.withLock { $0 += intents }
    return intents.map { _ in Submission(operation: nil, message: "noted") }
  }
  func events(after sequence: Int64, object: UID?, limit: Int) throws -> [EaselModel.Event] {
    try site.events(after: sequence, object: object, limit: limit)
  }
  func auditRecords(after sequence: Int64, limit: Int) throws -> [AuditRecord] {
    try site.auditRecords(after: sequence, limit: limit)
  }
  func log(ofTask name: String, from line: Int) throws -> [String] { try site.log(ofTask: name, from: line) }
}
