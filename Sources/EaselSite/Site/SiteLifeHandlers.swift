import EaselHosts
import EaselEngine
import EaselModel
import EaselProcess
import EaselRuntime
import EaselSiteAPI
import EaselStore

extension CreateSite: HandledRequest {
  func handle(_ call: Call) throws -> String {
    call.markAudited()
    let directory = call.directory
    let store = try SiteFounding.found(
      in: directory, name: name, simulation: simulation, contentDirectory: content, as: call.actor)
    // Simulated hosts are added like real ones, by an engine that runs at full speed.
    let site = LocalSite(directory: directory, store: store, starter: EngineStarter(directory: directory))
    let hosts = (0..<min(max(0, simulatedHosts), 10_000)).map { Host.simulated($0 + 1) }
    func run(_ intents: [Intent]) throws {
      try site.submit(intents, as: call.actor)
      while case let snapshot = try site.snapshot(),
        snapshot.operations.contains(where: { $0.status.phase != .succeeded })
      {
        if let failure = snapshot.operations.lazy.compactMap(\.failure).first { throw failure }
        if snapshot.lacksEngine { try site.startEngine() }
        Wakeup().wait(milliseconds: 50)
      }
    }
    try run(hosts.map { .addHost(name: $0.name, spec: $0.spec, labels: [:]) })
    if withSample == true, simulation != nil {
      try run(SampleSite.intents(in: site.snapshot()))
      try SampleSite.addVolume(to: store, in: site.snapshot())
      try run([.run(.backupCluster, cluster: SampleSite.clusterName)])
    }
    return directory.path
  }
}

extension LoadSite: HandledRequest {
  func handle(_ call: Call) throws -> String {
    call.markAudited()
    _ = try SiteLoading.load(
      in: call.directory, name: name, clusters: clusters, machines: machines, freeHosts: 0, version: version,
      as: call.actor)
    return "loaded \(clusters) simulated clusters of \(machines) machines into \(call.directory.path)"
  }
}

extension BackUpSite: HandledRequest {
  func handle(_ call: Call) throws -> String {
    try SiteFiles.protect(from: file)
    call.markAudited()
    try SiteBackup.make(
      of: call.directory, in: file, passphrase: passphrase.secret, as: call.actor, pulse: call.checkInterruption)
    return "backed up the site in \(call.directory.path) to \(file)"
  }
}

extension RestoreSite: HandledRequest {
  func handle(_ call: Call) throws -> RestoredSite {
    call.markAudited()
    let result = try SiteRestoration.restore(
      file, into: call.directory, passphrase: passphrase.secret, as: call.actor, pulse: call.checkInterruption)
    return RestoredSite(
      summary:
        "restored the site \(result.site.name) of \(result.madeAt) into \(call.directory.path); it changes nothing on its hosts until you confirm an operation",
      warnings: [result.warning].compactMap(\.self)
        + result.audit.findings.map { "the audit log was restored as it was: \($0)" })
  }
}

extension ExportBackup: HandledRequest {
  func handle(_ call: Call) throws -> [String] {
    let backup = try call.snapshot.require(Backup.self, backup)
    guard try call.snapshot.site.spec.simulation == nil else {
      throw EaselError(.refused, .simulatedSite, "backup \(backup.name) is simulated: it has no files")
    }
    // Before the keys leave the site.
    try call.audit(
      "export-backup", of: ObjectReference(backup), detail: "snapshot and keys, not encrypted, to \(directory)")
    return try BackupFolder(directory: call.directory).write(backup.name, to: directory).map(\.path)
  }
}

extension Call {
  func checkInterruption() throws {
    if observer(.progress(line: "")) == false {
      throw EaselError(.interrupted, .interrupted, "stopped; nothing was written")
    }
  }
}

extension RecordUserChange: HandledRequest {
  func handle(_ call: Call) throws -> String { change }
}
