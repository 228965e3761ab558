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
    var (delivered, errors) = (0, [EaselError]())
    for receiver in receivers {
      do {
        try NoticeSender(receiver, of: site, store: call.store).send([Notice(.test)], delivered: &delivered)
      } catch {
        errors.append(EaselError(wrapping: error).wrapped("notifying \(receiver)"))
      }
    }
    if let all = EaselError.all(errors) { throw all }
    return "the test notice was accepted by \(receivers.map(\.description).joined(separator: ", "))"
  }
}
