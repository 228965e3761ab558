import EaselConsole
import EaselContent
import EaselFiles
import EaselModel
import EaselSiteAPI
import Glibc
import Synchronization

let siteSetCommand = CommandDefinition(
  name: "set", summary: "Change the site's settings",
  discussion:
    "A running engine applies the change at once, and reloads content.json whenever it changes. The targets or receivers\n"
    + "of an option replace those that it had. The site acts automatically only while an engine runs: see docs/guides/unattended.md.",
  options: [
    .value(
      "content", "DIR", "The folder with content.json", completes: .files,
      field: FormField("Content folder", example: "/srv/content")),
    .value(
      "keep-operations", "N", "Keep N ended operations with their logs, and three of each cluster and host",
      field: FormField(
        "Operations to keep", example: "500",
        help: "This many ended operations are kept with their logs, and three of each cluster and host")),
    .value(
      "keep-days", "D",
      "Delete operations and backups of clusters after this long. Each cluster keeps one to ten regular backups, each cluster "
        + "and host its last few operations, and the site its audit log",
      field: FormField("Oldest history or backup", example: "90d", unit: .days)),
    .value(
      "downloads", "WHEN", "Download content on request (ask), always (allow) or never (forbid)",
      choices: Site.Downloads.allCases.map(\.rawValue),
      field: FormField("Download content", names: ["ask": "On request", "allow": "Always", "forbid": "Never"])),
    .value(
      "backup-every", "HOURS", "Back up each cluster this often (default 24h), or never with 0",
      field: FormField("Back up clusters every", example: "12h", unit: .hours, empty: "never", emptyValue: "0")),
  ] + SiteSetting.all.map(\.option) + [.flag("yes", "Has no effect, as this command asks nothing", short: "y")]
) { invocation in
  let (operations, days) = (
    try invocation.integer("keep-operations", in: 0...1_000_000),
    try invocation.integer("keep-days", in: 0...36_500)
  )
  let (folder, hours) = (try contentOption(invocation), try invocation.integer("backup-every", in: 0...8760))
  let downloads = try invocation.value("downloads").map { word in
    guard let known = Site.Downloads(rawValue: word) else {
      throw invocation.usage("--downloads must be ask, allow or forbid, not \"\(word)\"")
    }
    return known
  }
  var intents = folder.map { [Intent.setContent(folder: $0)] } ?? []
  if let downloads { intents.append(.setDownloads(downloads)) }
  if operations != nil || days != nil { intents.append(.setHistory(operations: operations, days: days)) }
  if let hours { intents.append(.setBackupInterval(hours: hours)) }
  let unattended = try UnattendedChange(invocation)
  if let unattended { intents.insert(unattended.intent, at: 0) }
  guard !intents.isEmpty else {
    throw invocation.usage("easel site set needs --content DIR, --backup-to TARGET or another option")
  }
  let console = Terminal.embedded
  // The paths of a remote site are not on this machine.
  if invocation.site.url == nil {
    try checkTargetsAreElsewhere(invocation)
    try checkTargetFolders(invocation)
    try checkPrograms(invocation)
    try checkMetricsFolder(invocation)
  }
  if let key = unattended?.recoveryKey { try handOver(key) }
  let submissions = try invocation.site.send(SubmitChanges(Changes(intents)))
  // The console shows the new values in the words of its form.
  for submission in submissions where console == nil { Terminal.out(submission.message) }
  if unattended?.reusesKey == true {
    Terminal.err(
      "note: the recovery key that you got earlier opens these copies. If it is lost, get another with: easel site set --backup-key new"
    )
  }
  if unattended?.needsEngine == true { Terminal.err("note: \(Site.Spec.engineAdvice)") }
}

/// Before the site uses its public key: copies for a key that nobody has are worthless.
private func handOver(_ key: Secret) throws {
  if let console = Terminal.embedded {
    guard console.ask(.recoveryKey(key)) == nil else { return }
    throw EaselError(.interrupted, .notConfirmed, "the recovery key was not kept; nothing was changed")
  }
  Terminal.out("The recovery key is: \(key.text)\n")
  Terminal.out("Keep it away from this site. It is shown only now, and no copy can be restored without it.")
  Terminal.out("It applies only if this command succeeds.\n")
  guard Terminal.outputError.load(ordering: .relaxed) == 0 else {
    throw EaselError(.failed, .fileNotWritten, "the recovery key could not be printed; nothing was changed")
  }
}

/// A disk may be mounted there, so this is no error.
private func checkTargetsAreElsewhere(_ invocation: Invocation) throws {
  for target in invocation.all("backup-to").compactMap({ BackupTarget($0) }) {
    guard case .folder(let path) = target.location, let state = try invocation.site.connect().stateDirectory,
      (OperatorFile.normalized(path) + "/").hasPrefix(OperatorFile.normalized(state) + "/")
    else { continue }
    try warn("\(path) is in the site's state directory, so its copies can be lost with the site")
  }
}

/// The engine creates no folder for copies, as its disk may not be mounted. The console offers to, and a script gets a warning.
private func checkTargetFolders(_ invocation: Invocation) throws {
  for target in invocation.all("backup-to").compactMap({ BackupTarget($0) }) {
    guard case .folder(let path) = target.location, !TextFile.exists(path + "/") else { continue }
    if TextFile.exists(path) {
      try warn("\(path) is not a folder, so no copy can arrive there")
      continue
    }
    guard Terminal.embedded != nil else {
      Terminal.err("warning: \(path) does not exist; no copy arrives there until you create or mount it")
      continue
    }
    // Its disk may be away while another target is added.
    if try invocation.snapshot.site.spec.backupTargets?.contains(target) == true { continue }
    try confirm("\(path) does not exist. If it belongs on another disk, cancel and mount that first. Create it?")
    try makeFolder(path)
  }
}

/// A program may be installed later, so a missing one is no error.
private func checkPrograms(_ invocation: Invocation) throws {
  let receivers = (invocation.all("notify") + invocation.all("heartbeat")).compactMap { Receiver($0) }
  for receiver in receivers where receiver.kind == .program {
    if !TextFile.exists(receiver.address.text) {
      try warn("\(receiver) does not exist; nothing is sent to it until you install it")
    } else if access(receiver.address.text, X_OK) != 0 {
      try warn("\(receiver) is not executable; nothing is sent to it until you change its mode")
    }
  }
}

private func checkMetricsFolder(_ invocation: Invocation) throws {
  guard let file = invocation.value("metrics-file"), file.hasPrefix("/") else { return }
  let parent = folder(of: file)
  if !TextFile.exists(parent) { try warn("\(parent) does not exist; no metrics are written until you create it") }
}

/// The console asks, as a mere line would go unnoticed there.
private func warn(_ warning: String) throws {
  if Terminal.embedded == nil {
    Terminal.err("warning: \(warning)")
  } else {
    try confirm("\(warning). Continue?")
  }
}

/// What the options of `SiteSetting` ask for.
private struct UnattendedChange {
  let intent: Intent
  let needsEngine: Bool
  /// Copies begin again, for the key that the site already had.
  let reusesKey: Bool
  /// Set if a key for the copies was created.
  private(set) var recoveryKey: Secret?

  /// Nil if none of them is given.
  init?(_ invocation: Invocation) throws {
    let given = SiteSetting.all.filter { invocation.has($0.name) }
    guard !given.isEmpty else { return nil }
    let (site, wantsKey) = (try invocation.snapshot.site, invocation.value("backup-key") == "new")
    var spec = site.spec
    for setting in given where !(wantsKey && setting.name == "backup-key") {
      if setting.option.field?.unit != nil, invocation.value(setting.name).flatMap({ Int($0) }) == nil {
        _ = try invocation.integer(setting.name, in: 0...525_600)
      }
      try setting.set(&spec, invocation.all(setting.name))
    }
    if wantsKey || spec.backupTargets != nil && spec.backupKey == nil {
      let key = try invocation.site.send(CreateBackupKey())
      (spec.backupKey, recoveryKey) = (key.publicKey, key.recoveryKey.secret)
    }
    reusesKey = site.spec.backupTargets == nil && spec.backupTargets != nil && spec.backupKey == site.spec.backupKey
    needsEngine = try spec.actsByItself && (site.status.needsEngine == true || !invocation.snapshot.engineRuns)
    intent = .configureSite(spec: spec, expecting: site.metadata.generation)
  }
}
