internal import EaselModel

/// Tells people when the site acts on a finding, and how to prevent that.
extension RepairSchedule {
  /// A sentence for each different answer.
  func forecast(of finding: Finding) -> [String] {
    guard cluster.spec.has(.hosts) else { return [] }
    let faults = finding.faults
    guard !faults.isEmpty else { return [otherAction(on: finding) ?? "the site does not act on this"] }
    let verdicts = faults.map { fault in
      let verdict = verdict(on: fault)
      return if case .due(let time) = verdict { Verdict.due(max(time, nextAttempt(at: fault))) } else { verdict }
    }
    let distinct = verdicts.indices.filter { verdicts.firstIndex(of: verdicts[$0]) == $0 }.map { verdicts[$0] }
    var sentences = distinct.map { verdict in
      let own = zip(faults, verdicts).filter { $1 == verdict }.map(\.0)
      let first = own[0].isDrift ? own[0].summary : "\"\(own[0].summary)\""
      return sentence(
        verdict, about: distinct.count == 1 ? "this" : first + (own.count > 1 ? " and \(own.count - 1) more" : ""))
    }
    if finding.cause == .mismatch, let host = finding.hosts.first, site.site.spec.isSupervised {
      sentences.append("no automatic repair, renewal or move touches \(host) until this is restored or accepted")
    }
    guard verdicts.contains(where: { if case .never = $0 { false } else { true } }) else { return sentences }
    return sentences + [prevention(finding)]
  }

  private func sentence(_ verdict: Verdict, about subject: String) -> String {
    switch verdict {
    case .never(let reason): return "the site does not repair \(subject), as \(reason)"
    case .held(let reason): return "the site does not repair \(subject) while \(reason)"
    case .due(let next):
      if site.site.status.needsEngine == true { return Site.Spec.engineAdvice }
      if let operation = site.operations.active(on: cluster.uid), !operation.isWaitingAsPlanned {
        return "the site begins no repair of \(subject) before \(operation.name) has ended"
      }
      guard next > site.now else { return "the site repairs \(subject) now" }
      return
        "the site repairs \(subject) at \(next.description.prefix(19))Z, in \(next.seconds(since: site.now).asDuration)"
    }
  }

  private func prevention(_ finding: Finding) -> String {
    let host = finding.hosts.first ?? machines.compactMap(\.host?.name).min() ?? "HOST"
    return "to keep the site away: easel host maintenance \(host) on"
  }

  private func otherAction(on finding: Finding) -> String? {
    func unlessHeld(_ verb: Operation.Verb, _ sentence: String) -> String {
      let reason = AutomationHold(cluster, machines: machines, in: site).reason(against: verb)
      return reason.map { "the site does not act while \($0)" } ?? sentence
    }
    switch finding.cause {
    case .certificatesExpired, .certificatesExpiring:
      guard policy.renewCertificates, finding.remedies.first?.intent != nil else { return nil }
      return unlessHeld(
        .renewCertificates,
        "the site renews them as soon as clocks and quorum allow; to prevent that: easel site set --renew-certificates off"
      )
    case .hostDown where policy.replaceAfterMinutes > 0 && finding.replacement != nil:
      return unlessHeld(
        .replaceMachine,
        "the site replaces the machine after \(policy.replaceAfterMinutes) minutes, if a host is free; \(prevention(finding))"
      )
    case .hostDown, .addressChanged, .quorumLost, .noAccess:
      guard policy.followAddresses else { return nil }
      return unlessHeld(
        .changeAddresses, "the site moves a machine when it finds its new address; \(prevention(finding))")
    case .operationStopped, .operationBlocked:
      let isOwn = site.operations.active(on: cluster.uid)?.spec.actor == Actor.automation.name
      return isOwn ? "the site aborts or retries its own operation after ten minutes" : nil
    default: return nil
    }
  }
}
