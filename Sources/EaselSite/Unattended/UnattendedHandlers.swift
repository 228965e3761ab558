import EaselEngine
import EaselFleet
import EaselModel
import EaselSiteAPI
import EaselStore

extension CreateBackupKey: HandledRequest {
  func handle(_ call: Call) throws -> CreatedBackupKey {
    let secret = try RecoveryKey.generate()
    return CreatedBackupKey(publicKey: try RecoveryKey(secret).publicKey, recoveryKey: SentSecret(secret))
  }
}

extension TestNotifications: HandledRequest {
  func handle(_ call: Call) throws -> String {
    let site = try call.snapshot
    guard let receivers = site.site.spec.notify else {
      throw EaselError(
        .refused, .notDelivered, "the site has no receiver", advice: "add one: \(easel: "site set --notify URL")")
    }
    var (delivered, accepting, errors) = (0, [String](), [EaselError]())
    for receiver in receivers {
      do {
        try NoticeSender(receiver, of: site, store: call.store).send([Notice(.test)], delivered: &delivered)
        accepting.append(receiver.description)
      } catch {
        errors.append(EaselError(wrapping: error).wrapped("notifying \(receiver)"))
      }
    }
    let report = "the test notice was accepted by \(accepting.joined(separator: ", "))"
    guard let all = EaselError.all(errors) else { return report }
    if !accepting.isEmpty { call.say(report) }
    throw all
  }
}
