import EaselFiles
import EaselModel
import EaselSiteAPI

private let passphraseFile = OptionDefinition.value(
  "passphrase-file", "FILE", "Read the passphrase from the first line of a file instead of asking",
  completes: .files)

let backupCommand = CommandDefinition(
  name: "backup", summary: "Back up the whole site to one encrypted file",
  discussion:
    "A consistent copy of the state directory, also while an engine runs. Logs and content are not included.\n"
    + "Without the passphrase nobody can read the file, including you.",
  arguments: [
    ArgumentDefinition(
      name: "FILE", help: "The file to write; an existing one is replaced", completes: .newFiles,
      field: FormField("Save as", example: "/media/stick/site.backup"))
  ],
  options: [passphraseFile]
) { invocation in
  _ = try invocation.snapshot
  let request = BackUpSite(
    file: OperatorFile.absolute(invocation.arguments[0]), passphrase: try passphrase(invocation, isNew: true))
  Interrupts.catchThem()
  Terminal.out(try invocation.site.send(request))
}

let restoreCommand = CommandDefinition(
  name: "restore", summary: "Restore a site from a backup into a new state directory",
  discussion:
    "The restored site only observes its hosts until you confirm its first operation. The plan of that operation says so: from\n"
    + "then on they refuse changes from the original site.",
  arguments: [
    ArgumentDefinition(
      name: "FILE", help: "A file of easel site backup, or a copy, whose passphrase is the recovery key",
      completes: .files, field: FormField("Backup or copy", example: "/media/stick/site.backup"))
  ],
  options: [passphraseFile]
) { invocation in
  let request = RestoreSite(
    file: OperatorFile.absolute(invocation.arguments[0]), passphrase: try passphrase(invocation, isNew: false))
  Interrupts.catchThem()
  let restored = try invocation.site.send(request)
  for warning in restored.warnings { Terminal.err("warning: \(invocation.site.text(warning))") }
  Terminal.out(restored.summary)
}

let verifyBackupCommand = CommandDefinition(
  name: "verify", summary: "Restore backups into a scratch etcd, and decrypt their Secrets",
  discussion:
    "That etcd runs on the site's machine, from the site's content. No cluster is touched. With --file, no site is needed. "
    + "The data of volumes is not verified here: each backup reads a sample of it.",
  arguments: [
    ArgumentDefinition(
      name: "BACKUP", help: "The backup's name (default: the newest of each cluster)", required: false,
      completes: .backups, field: FormField("Backup", example: "edge-backup-3"))
  ],
  options: [
    .value(
      "file", "FILE", "Verify the snapshots in this copy or backup of a site", completes: .files,
      field: FormField("Copy of a site", example: "/media/stick/site.backup")), passphraseFile,
    .value(
      "content", "DIR", "Take etcd from this content folder, such as a fleet's", completes: .files,
      field: FormField("Content folder", example: "/srv/content")),
  ],
  formats: OutputFormat.structures
) { invocation in
  var request = VerifyBackups(backup: invocation.argument(0))
  request.content = invocation.value("content").map(OperatorFile.absolute)
  if let file = invocation.value("file") {
    (request.file, request.passphrase) = (OperatorFile.absolute(file), try passphrase(invocation, isNew: false))
  }
  Interrupts.catchThem()
  for result in try invocation.site.send(request) {
    let counts = ["namespaces", "deployments", "pods", "secrets", "configmaps"].map {
      "\($0): \(result.resources[$0] ?? 0)"
    }
    try invocation.print(result) {
      Terminal.out("\(result.backup) restores with \(result.objects) objects (\(counts.joined(separator: ", ")))")
      if let count = result.decrypted, count > 0 { Terminal.out("  decrypted with its own keys: \(count)") }
      if let count = result.externallyEncrypted, count > 0 {
        Terminal.out("  not read, as a key management service has their keys: \(count)")
      }
    }
  }
}

/// - Parameter isNew: nobody would notice a slip of the finger before it is too late: it is asked for twice.
private func passphrase(_ invocation: Invocation, isNew: Bool) throws -> SentSecret {
  var text: String?
  if let file = invocation.value("passphrase-file") {
    guard let data = try InputFile.read(file) else {
      throw EaselError(.usage, .noPassphrase, "the passphrase file \(file) cannot be read")
    }
    text = String(decoding: data, as: UTF8.self).split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
      .first.map(String.init)
    if isNew { warnIfWeak(text) }
  } else {
    guard Terminal.canAsk else {
      throw EaselError(
        .usage, .noPassphrase, "there is no terminal to ask for the passphrase",
        advice: "give --passphrase-file FILE")
    }
    if !isNew, Terminal.embedded != nil { Terminal.err("For a copy of a site, the passphrase is its recovery key.") }
    text = Terminal.askSecret("Passphrase: ")
    if isNew { warnIfWeak(text) }
    if isNew, let first = text, !first.isEmpty, Terminal.askSecret("Repeat it: ") != first {
      throw EaselError(.usage, .passphrasesDiffer, "the passphrases do not match; nothing was written")
    }
  }
  guard let text, !text.isEmpty else { throw EaselError(.usage, .noPassphrase, "the passphrase is empty") }
  return SentSecret(Secret(text))
}

private func warnIfWeak(_ passphrase: String?) {
  guard let passphrase, !passphrase.isEmpty,
    passphrase.count < 12 || Set(passphrase).count < 6 || passphrase.allSatisfy(\.isNumber)
  else { return }
  Terminal.err(
    "warning: this passphrase is weak, and the backup has the keys of all clusters. Four unrelated words are much harder to guess."
  )
}
