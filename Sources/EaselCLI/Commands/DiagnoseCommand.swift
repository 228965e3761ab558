import EaselAgentProtocol
import EaselConsole
import EaselEngine
import EaselFiles
import EaselModel
import EaselSiteAPI

let diagnoseCommand = CommandDefinition(
  name: "diagnose", summary: "Name what is wrong with a cluster, a host or the site, and what repairs it",
  discussion:
    "It observes the cluster now, also while its API is down, runs the test pods of `check cluster`, and repairs nothing.\n"
    + "For that it starts the site's engine, unless that would continue an interrupted operation.\n"
    + "The exit status is 0 whatever it finds; with -o json, read the field healthy. See docs/guides/recovery.md.",
  arguments: [
    ArgumentDefinition(
      name: "NAME",
      help:
        "A cluster, a host or a machine; also cluster/NAME or host/NAME. Without it, the whole site as last observed",
      required: false, repeats: true, completes: .clusters,
      field: FormField("Cluster or host", example: "edge", help: "A cluster, a host or a machine"))
  ],
  options: [
    .value(
      "bundle", "FILE", "Also write a support archive (.tar.gz) with status and logs, without secrets",
      completes: .newFiles, field: FormField("Support bundle", example: "support.tar.gz"))
  ],
  formats: OutputFormat.structures, run: diagnose)

private func diagnose(_ invocation: Invocation) throws {
  let before = try invocation.site.send(GetSnapshot())
  let (cluster, host) = try subject(invocation, in: before.snapshot)
  // A site on a full disk can still be read.
  var writeError = before.writeError
  var site = before.snapshot
  do {
    if let cluster, writeError == nil { site = try poll(cluster: cluster, in: invocation.site) }
  } catch let error as EaselError where error.is(.diskFull) {
    writeError = error
  }
  let current = try cluster.map { try site.require(Cluster.self, $0) }
  var diagnosis: Diagnosis
  if let current, host == nil {
    diagnosis = Diagnosis(of: current, in: site)
  } else if host == nil {
    diagnosis = Diagnosis(of: site)
  } else {
    let known = try site.require(Host.self, host ?? "")
    diagnosis = Diagnosis(of: current == nil ? try invocation.site.send(ProbeHost(host: known.name)) : known, in: site)
  }
  if let writeError { diagnosis.noteUnwritableSite(writeError, in: site) }
  let (format, text) = (invocation.format, diagnosis.text(at: site.now, program: invocation.site.program))
  if format.isStructured { try printValue(diagnosis, format: format) } else { Terminal.out(text) }
  guard let file = invocation.value("bundle").map(OperatorFile.absolute) else { return }
  let suspects = (host.map { [$0] } ?? []) + diagnosis.findings.flatMap(\.hosts)
  let reports = [
    "diagnosis.txt": text + "\n", "diagnosis.json": try jsonText(diagnosis) + "\n",
    "version.txt": "easel \(Build.current)\n",
  ]
  let files = try invocation.site.send(CollectSupportFiles(cluster: cluster, suspects: suspects, reports: reports))
  let archive = try TarBuilder()
  for (name, text) in files.sorted(by: { $0.key < $1.key }) {
    try archive.add(name, Array(text.utf8), modified: Int(Timestamp.wallClock().milliseconds / 1000))
  }
  try OperatorFile.replace(file, with: archive.finish(), mode: 0o600)
  Terminal.err("wrote \(files.count) files to \(file); secrets were removed, but names and addresses were not")
}

/// A cluster comes before a host of the same name. For a member, both are returned.
private func subject(_ invocation: Invocation, in site: SiteSnapshot) throws -> (cluster: String?, host: String?) {
  let words = invocation.arguments.flatMap { $0.split(separator: "/", maxSplits: 1).map(String.init) }
  if invocation.arguments.isEmpty { return (nil, nil) }
  guard let name = words.last, words.count <= 2 else { throw invocation.usage("give one cluster or host") }
  let kinds: [Kind] = words.count == 2 ? [try Kind(word: words[0])] : [.cluster, .host, .machine]
  if kinds.contains(.cluster), site.clusters.first(named: name) != nil { return (name, nil) }
  if kinds.contains(.host), let host = site.hosts.first(named: name) { return (host.status.cluster, name) }
  if kinds.contains(.machine), let machine = try? machine(named: name, in: site) {
    return (machine.spec.cluster.name, machine.host?.name)
  }
  guard kinds.count > 1 else { throw site.notFound(kinds[0], name) }
  throw EaselError(
    .notFound, .noSuchObject, "there is no cluster, host or machine \"\(name)\"",
    advice: suggestion(name, among: site.clusters.map(\.name) + site.hosts.names)
      ?? "list them with: \(easel: "get clusters")")
}

extension Diagnosis {
  fileprivate func text(at now: Timestamp, program: String) -> String {
    let subject =
      host.map { "host \($0)" + (cluster.map { " of cluster \($0)" } ?? "") } ?? cluster.map { "cluster \($0)" }
      ?? "site"
    let count = findings.count
    let state = healthy ? "no problem found" : count == 1 ? "1 finding" : "\(count) findings"
    let event =
      cluster == nil && host != nil && findings.contains { [.hostDown, .noAccess].contains($0.cause) }
      ? "last response" : "observed"
    let age = observedAt.map { "\(event) \(max(0, now.seconds(since: $0)).asDuration) ago" } ?? "never observed"
    var lines = ["\(subject): \(state) (\(age)\(simulated ? ", simulated" : ""))"]
    if let operation { lines.append("operation \(operation) has not ended") }
    for finding in entries {
      let place = cluster == nil ? finding.cluster.map { "\($0): " } ?? "" : ""
      lines += ["", "\(finding.severity.rawValue): \(place)\(finding.summary) [\(finding.cause.rawValue)]"]
      lines += finding.evidence.map(Console.prose).map { $0.hasPrefix(" ") ? "    \($0)" : "  - \($0)" }
      for (index, remedy) in finding.remedies.enumerated() {
        lines += [
          "  \(index == 0 ? "run:" : "or: ") \(remedy.command(for: program))",
          "       \(Advice(remedy.advice, commands: finding.commands).addressed(to: program))",
        ]
      }
      lines += (finding.automation ?? []).map { "  \(Console.prose($0).replacing(": easel ", with: ": \(program) "))" }
    }
    if !verified.isEmpty, findings.allSatisfy({ $0.severity == .notice }) {
      lines += ["", "shown to work:"] + verified.map { "  - \($0)" }
    }
    let pods = host == nil ? ["the pods of applications; those that fail are in: \(program) status"] : []
    if case let limits = (limits ?? []) + pods, !limits.isEmpty {
      lines += ["", "not covered:"] + limits.map { "  - \($0)" }
    }
    return lines.joined(separator: "\n")
  }
}
