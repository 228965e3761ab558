internal import EaselModel

/// The intent that replaces the site's spec.
extension IntentRules {
  func configureSite(_ given: Site.Spec, expecting: Int64?) throws -> Admitted {
    let old = site.site
    guard expecting == nil || expecting == old.metadata.generation else {
      throw EaselError(
        .conflict, .conflict, "the site was changed since it was read", advice: "reload it and repeat the change")
    }
    var new = old
    new.spec = old.stored(given)
    try validate(new.spec, receivers: given.receivers)
    if new.spec != old.spec { new.metadata.generation += 1 }
    // A person vouches for the clock.
    new.status.activeAt = now
    var changes = SiteSetting.options(from: old.spec, to: new.spec)
    func note<Value: Equatable>(_ name: String, _ field: KeyPath<Site.Spec, Value>) {
      if new.spec[keyPath: field] != old.spec[keyPath: field] { changes.append("\(name) \(new.spec[keyPath: field])") }
    }
    note("--backup-every", \.backupHours)
    note("--downloads", \.downloads.rawValue)
    note("--keep-operations", \.history.operations)
    note("--keep-days", \.history.days)
    note("workerParallelism", \.workerParallelism)
    var admitted = nothing(
      ObjectReference(old), "site-set",
      changes.isEmpty ? "the site's settings are unchanged" : "the site now has: \(changes.joined(separator: " "))")
    admitted.writes = [Record(new)]
    admitted.forgottenSecrets = old.spec.receivers.filter { $0.isMasked && !new.spec.receivers.contains($0) }.map {
      $0.secretName(in: old)
    }
    for receiver in given.receivers where receiver.hasSecret {
      admitted.newSecrets[receiver.masked(in: old).secretName(in: old)] = receiver.address
    }
    return admitted
  }

  private func validate(_ spec: Site.Spec, receivers: [Receiver]) throws {
    let old = site.site.spec
    var problems: [EaselError] = []
    func require(_ holds: Bool, _ field: String, _ message: String, _ advice: Advice = "") {
      if !holds {
        problems.append(EaselError(.usage, .invalidSetting, message, advice: advice, field: "spec.\(field)"))
      }
    }
    require(spec.simulation == old.simulation, "simulation", "the simulation of a site cannot be changed")
    require(
      spec.contentDirectory == old.contentDirectory, "contentDirectory", "a file cannot change the content folder",
      "use: \(easel: "site set --content DIR")")
    require((1...1000).contains(spec.workerParallelism), "workerParallelism", "it must be from 1 to 1000")
    let minutes = spec.automation.replaceAfterMinutes
    require(
      minutes == 0 || (5...525_600).contains(minutes), "automation.replaceAfterMinutes",
      "a dead machine is replaced after 5 to 525600 minutes, or never with 0")
    require(
      spec.automation.repairAfterMinutes.map((2...525_600).contains) ?? true, "automation.repairAfterMinutes",
      "an automatic repair waits for 2 to 525600 minutes")
    let enforceable = Site.Automation.enforceable
    for item in spec.automation.enforce ?? [] {
      require(
        enforceable.contains(item), "automation.enforce", "\"\(item)\" cannot be enforced",
        "choose among the items that no data and no pod depends on: \(enforceable.joined(separator: ", "))")
    }
    require(
      spec.backupTargets == nil || spec.backupKey != nil, "backupKey", "copies need a key",
      "create one with: \(easel: "site set --backup-key new")")
    require(
      spec.metricsFile.map { $0.hasPrefix("/") && $0.hasSuffix(".prom") } ?? true, "metricsFile",
      "the metrics file needs an absolute path that ends with .prom, as node-exporter reads no others")
    for receiver in receivers where receiver.isMasked {
      require(
        old.receivers.contains(receiver), "notify", "this site does not know the hidden part of \(receiver)",
        "give the whole URL")
    }
    try throwAll(problems)
    _ = try setBackupInterval(hours: spec.backupHours)
    _ = try setHistory(spec.history.operations, spec.history.days)
  }
}
