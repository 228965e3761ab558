import EaselModel
import EaselProcess
import EaselSiteAPI
import EaselStore

extension CreateBackupKey: HandledRequest {
  func handle(_ call: Call) throws -> CreatedBackupKey {
    let secret = try RecoveryKey.generate()
    return CreatedBackupKey(publicKey: try RecoveryKey(secret).publicKey, recoveryKey: SentSecret(secret))
  }
}

/// The engine sends the notice, as it does the alerts: a service has neither the variables nor the proxy of a login.
extension TestNotifications: HandledRequest {
  /// Alertmanager gets two requests, and each can take 20 seconds.
  private static let secondsPerReceiver = 45.0
  private static let secondsToStart = 30.0

  func handle(_ call: Call) throws -> String {
    guard let receivers = try call.snapshot.site.spec.notify else {
      throw EaselError(
        .refused, .notDelivered, "the site has no receiver", advice: "add one: \(easel: "site set --notify URL")")
    }
    let number = try call.store.write(epoch: nil) { writer in
      guard var site = try writer.objects(Site.self).first else { return 0 }
      let number = (site.status.testsRequested ?? 0) + 1
      site.status.testsRequested = number
      try writer.put(site, expecting: nil)
      return number
    }
    let seconds = Self.secondsToStart + Self.secondsPerReceiver * Double(receivers.count)
    let test = try Self.result(of: number, within: seconds, call)
    let report = "the test notice was accepted by \(test.accepted.joined(separator: ", "))"
    guard let all = EaselError.all(test.errors) else { return report }
    if !test.accepted.isEmpty { call.say(report) }
    throw all
  }

  private static func result(of number: Int, within seconds: Double, _ call: Call) throws -> Site.NotificationTest {
    let start = MonotonicClock.milliseconds()
    var engineCheckedAt: Int64?
    while Double(MonotonicClock.milliseconds() - start) < seconds * 1000 {
      let test = try call.store.read { try $0.objects(Site.self).first?.status.lastTest }
      if let test, test.number >= number { return test }
      // The engine may be killed meanwhile.
      if engineCheckedAt.map({ MonotonicClock.milliseconds() - $0 > 5000 }) ?? true {
        try call.site.ensureEngine()
        engineCheckedAt = MonotonicClock.milliseconds()
      }
      Wakeup().wait(milliseconds: 100)
    }
    throw EaselError(
      .timedOut, .notDelivered, "the engine has not sent the test notice within \(seconds.asDuration)",
      advice: "see whether it runs: \(easel: "engine status")")
  }
}
