import EaselContent
import EaselEngine
import EaselFiles
import EaselModel

/// Tells the receivers of one clone about silent sites, findings, stopped rollouts and failing syncs. Their addresses are in no commit.
package struct FleetNotifier {
  /// For one webhook or program in one sync. The others follow with the next ones.
  private static let maxNotices = 100

  private struct Sent: Codable {
    /// Nil if it is about the fleet itself.
    var site: String?
    var alert: Alert
  }

  private let fleet: Fleet
  private var receiversFile: String { fleet.git.folder + "/.git/receivers" }
  private var sentFile: String { fleet.cache + "/notified.json" }

  package init(_ fleet: Fleet) { self.fleet = fleet }

  package var receivers: [Receiver] { receiverTexts.compactMap { Receiver($0) } }

  private var receiverTexts: [String] {
    (TextFile.read(receiversFile) ?? "").split(whereSeparator: \.isNewline).map { String($0).trimmed }
  }

  /// - Parameter given: each must be a receiver. One that is written as it is shown, without its token, stays as it is.
  package func setReceivers(_ given: [String]) throws {
    // Of several that look alike, nobody can tell which one was left out.
    var kept = Dictionary(grouping: receiverTexts) { Receiver($0)?.description ?? $0 }
      .filter { shown, stored in given.count { $0 == shown } == stored.count }
    let texts = given.map { kept[$0]?.removeFirst() ?? $0 }
    for text in texts { _ = try Receiver(option: "to", text) }
    try TextFile.write(texts.map { $0 + "\n" }.joined(), to: receiversFile, mode: 0o600)
  }

  package func test(_ view: FleetView) -> [EaselError] {
    receivers.compactMap { receiver in
      var count = 0
      return send([Notice(.test)], to: receiver, view, delivered: &count)
    }
  }

  /// Sends what has begun or ended since each receiver was last told. The caller holds the clone's lock.
  ///
  /// - Returns: the deliveries that have failed; the next sync tries them again.
  func notify(_ view: FleetView, at now: Timestamp) throws -> [EaselError] {
    guard case let receivers = receivers, !receivers.isEmpty else { return [] }
    let statuses = view.statuses(at: now)
    let current = findings(of: view, statuses, at: now)
    // A finding also disappears when a worse one explains it, or while an operation changes its cluster.
    let unclear = Set(
      statuses.filter { [.critical, .silent, .changing].contains($0.health) }.map(\.name))
    let known =
      (try? InputFile.read(sentFile, limit: 1 << 30)).flatMap { try? [String: [String: Sent]](json: $0) } ?? [:]
    var all: [String: [String: Sent]] = [:]
    var failures: [EaselError] = []
    for receiver in receivers {
      let name = shortDigest([receiver.address.text])
      var sent = known[name] ?? [:]
      let keys = Set(current.map(\.alert.spec.fingerprint))
      // Alertmanager forgets an alert that is not repeated.
      let repeats = receiver.kind == .alertmanager
      var firing = current.compactMap { new -> Sent? in
        guard var old = sent[new.alert.spec.fingerprint] else { return new }
        guard old.alert.spec.severity != "critical", new.alert.spec.severity == "critical" else {
          return repeats ? old : nil
        }
        old.alert.spec = new.alert.spec
        return old
      }
      let gone = sent.filter { !keys.contains($0.key) }.sorted { $0.key < $1.key }.map(\.value)
      func mayBeHidden(_ entry: Sent) -> Bool {
        entry.site.map(unclear.contains) == true && entry.alert.spec.cause != "Silent"
      }
      let ended = gone.filter { !mayBeHidden($0) }
      if repeats { firing += gone.filter(mayBeHidden) }
      let due = (firing.map { (Notice.Kind.firing, $0) } + ended.map { (.resolved, $0) }).prefix(
        repeats ? .max : Self.maxNotices)
      let notices = due.map { kind, entry in
        var notice = Notice(kind, entry.alert)
        notice.origin = entry.site.map {
          Notice.Origin(name: $0, id: view.id, isSimulated: view.settings.simulated == true)
        }
        return notice
      }
      var count = 0
      if let failure = send(notices, to: receiver, view, delivered: &count) { failures.append(failure) }
      for (kind, entry) in due.prefix(count) { sent[entry.alert.spec.fingerprint] = kind == .firing ? entry : nil }
      all[name] = sent
    }
    try writeDurably(JSONWriter.encode(all), to: sentFile, mode: 0o600)
    return failures
  }

  private func send(_ notices: [Notice], to receiver: Receiver, _ view: FleetView, delivered: inout Int) -> EaselError?
  {
    let origin = Notice.Origin(name: view.settings.name, id: view.id, isSimulated: view.settings.simulated == true)
    do { try NoticeSender(receiver, of: origin).send(notices, delivered: &delivered) } catch {
      return EaselError(wrapping: error).wrapped("notifying \(receiver)")
    }
    return nil
  }

  /// The most urgent first.
  private func findings(of view: FleetView, _ statuses: [SiteStatus], at now: Timestamp) -> [Sent] {
    func entry(_ site: String?, _ cause: String, _ severity: String, _ summary: String, evidence: [String] = []) -> Sent
    {
      var spec = Alert.Spec()
      spec.fingerprint = shortDigest([view.id, site ?? "", cause])
      spec.cause = cause
      spec.severity = severity
      spec.summary = summary
      spec.evidence = evidence
      spec.command = "easel fleet status" + (site.map { " \($0)" } ?? "")
      spec.advice = "at headquarters, it shows the details"
      let uid = UID(spec.fingerprint).derived("\(now)")
      return Sent(site: site, alert: Alert(metadata: Metadata(name: cause, uid: uid, createdAt: now), spec: spec))
    }
    var found: [Sent] = []
    if let rollout = RolloutStatus(of: view, now: now), rollout.state == .stopped {
      found.append(entry(nil, "RolloutStopped", "critical", "rollout of \(rollout.summary)"))
    }
    if !view.problems.isEmpty {
      found.append(
        entry(nil, "FleetSyncFailed", "warning", "the sync at headquarters has failed", evidence: view.problems))
    }
    for site in statuses {
      found += site.alarms.map { cause in
        let summary =
          cause == "Silent"
          ? "it is silent, and has last reported: \(site.reportedAt?.description ?? "never")"
          : FindingGroup.words(cause)
        return entry(site.name, cause, site.severity, summary)
      }
    }
    return found
  }
}
