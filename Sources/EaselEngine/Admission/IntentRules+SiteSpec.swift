internal import EaselModel

/// The intents that change the site's spec.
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

  func setContent(_ folder: String) throws -> Admitted {
    guard site.site.spec.simulation == nil else {
      throw EaselError(
        .refused, .simulatedSite, "a simulated site needs no content folder", field: "spec.contentDirectory")
    }
    guard folder.hasPrefix("/") else {
      throw EaselError(
        .usage, .notAbsolute, "the content folder must be an absolute path, not \"\(folder)\"",
        field: "spec.contentDirectory")
    }
    let before = site.site.spec.contentDirectory
    let message =
      before == folder
      ? "the content folder is already \(folder)"
      : "the content folder is now \(folder)" + (before.map { ", before: \($0)" } ?? "")
    var admitted = try set(\.contentDirectory, to: folder, verb: "site-content") { _ in message }
    if before != folder {
      admitted.events = [Event(at: now, reason: "Content", message: message, object: ObjectReference(site.site))]
    }
    return admitted
  }

  func setDownloads(_ downloads: Site.Downloads) throws -> Admitted {
    let words =
      switch downloads {
      case .ask: "content is downloaded for confirmed operations"
      case .allow: "content is downloaded for operations, and the console checks for new versions"
      case .forbid: "nothing is downloaded"
      }
    return try set(\.downloads, to: downloads, verb: "site-downloads") { "\(words) \($0)" }
  }

  func setBackupInterval(hours: Int) throws -> Admitted {
    let words = hours == 0 ? "scheduled backups are off" : "each cluster is backed up every \(count(hours, "hour"))"
    return try set(\.backupHours, to: hours, verb: "site-backups") { "\(words) \($0)" }
  }

  func setHistory(_ operations: Int?, _ days: Int?) throws -> Admitted {
    let old = site.site.spec.history
    let history = Site.History(operations: operations ?? old.operations, days: days ?? old.days)
    let words = "at most \(count(history.operations, "ended operation")), for \(count(history.days, "day"))"
    let backups = history.days < old.days ? ", and deletes older backups too, except the newest of each cluster" : ""
    return try set(\.history, to: history, verb: "site-history") { _ in
      history == old ? "the site already keeps \(words)" : "the site keeps \(words) from now on\(backups)"
    }
  }

  /// Sets one field, with its own verb in the audit log.
  ///
  /// - Parameter message: gets "already" or "from now on".
  private func set<Value: Equatable>(
    _ field: WritableKeyPath<Site.Spec, Value>, to value: Value, verb: String, message: (String) -> String
  ) throws -> Admitted {
    var new = site.site
    guard new.spec[keyPath: field] != value else { return nothing(ObjectReference(new), verb, message("already")) }
    new.spec[keyPath: field] = value
    try validateRetention(new.spec)
    new.metadata.generation += 1
    var admitted = nothing(ObjectReference(new), verb, message("from now on"))
    admitted.writes = [Record(new)]
    return admitted
  }

  private func validateRetention(_ spec: Site.Spec) throws {
    guard (0...8760).contains(spec.backupHours) else {
      throw EaselError(
        .usage, .badInterval, "backups are made every 1 to 8760 hours, or never with 0", field: "spec.backupHours")
    }
    guard spec.history.operations >= 0, spec.history.days >= 0 else {
      throw EaselError(
        .usage, .negativeNumber, "the number of operations and days must not be negative", field: "spec.history")
    }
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
    try validateRetention(spec)
  }
}
