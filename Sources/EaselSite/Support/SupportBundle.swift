import EaselModel
import EaselSiteAPI
import EaselYAML

extension CollectSupportFiles: HandledRequest {
  func handle(_ call: Call) throws -> [String: String] {
    var bundle = try SupportBundle(
      of: cluster.map { try call.snapshot.require(Cluster.self, $0) }, suspects: suspects, call)
    return try bundle.collect(with: reports)
  }
}

private struct SupportBundle {
  private static let limits = (hosts: 12, operations: 5, events: 2000, logLines: 1000)

  private let call: Call
  private let site: SiteSnapshot
  private let cluster: Cluster?
  private let hosts: [Host]
  private var files: [(path: String, text: String)] = []

  init(of cluster: Cluster?, suspects: [String], _ call: Call) throws {
    let site = try call.snapshot
    (self.call, self.site, self.cluster) = (call, site, cluster)
    let members = site.machines.filter { $0.spec.cluster.uid == cluster?.uid }
    let names = suspects + (members.filter(\.isControlPlane) + members).compactMap(\.host?.name)
    var seen: Set<String> = []
    hosts = names.filter { seen.insert($0).inserted }.compactMap { site.hosts.first(named: $0) }
  }

  mutating func collect(with reports: [String: String]) throws -> [String: String] {
    try addObjects()
    for host in hosts.prefix(Self.limits.hosts) { addLogs(of: host) }
    let filter = SecretFilter(values: try secrets())
    let folder = "easel-\(cluster?.name ?? hosts.first?.name ?? "site")"
    // Filtering the caller's own text by the site's secrets would tell which of its words are right guesses.
    let all = reports.map { ($0, SecretFilter(values: []).filter($1)) } + files.map { ($0, filter.filter($1)) }
    return Dictionary(all.map { ("\(folder)/\($0)", $1) }) { $1 }
  }

  private func secrets() throws -> [String] {
    // Without a cluster, the hosts can be members of any.
    let clusters = cluster.map { [$0] } ?? Array(site.clusters)
    return try call.store.read { reader in
      try clusters.flatMap { try reader.secrets(of: ObjectReference($0)).values.map(\.text) }
    }
  }

  private mutating func addObjects() throws {
    let targets = Set(hosts.map(\.uid) + (cluster.map { [$0.uid] } ?? []))
    let operations = site.operations.filter { targets.contains($0.spec.target.uid) }
      .sorted { $0.spec.requestedAt < $1.spec.requestedAt }.suffix(Self.limits.operations)
    var objects: [any Resource] = hosts
    if var cluster {
      // The values of variables are the user's, also those that the profile does not mask.
      cluster.spec.variables = cluster.spec.variables.mapValues { _ in SecretFilter.mask }
      cluster.status.observed?.definition = nil
      objects = [cluster] + site.machines.filter { $0.scope == cluster.uid } + hosts
      objects += site.objects[Backup.self].filter { $0.belongs(to: cluster) }
    }
    files.append(("objects.yaml", try ManifestWriter.yaml(list: objects.map { Record(site.upToDate($0)) })))
    let uids = targets.union(objects.map(\.metadata.uid))
    let events = try ListEvents().handle(call).filter { uids.contains($0.object.uid) }
    let lines = events.suffix(Self.limits.events).map { "\($0.at) \($0.object.name) \($0.reason): \($0.message)\n" }
    files.append(("events.log", lines.joined()))
    for operation in operations { try add(operation) }
  }

  private mutating func add(_ operation: Operation) throws {
    files.append(("operations/\(operation.name)/status.yaml", try ManifestWriter.yaml(value: operation.status)))
    for task in try ListTasks(operation: operation.name).handle(call) {
      let lines = try GetTaskLog(task: task.name).handle(call).suffix(Self.limits.logLines)
      if !lines.isEmpty { files.append(("operations/\(operation.name)/\(task.name).log", Self.text(lines))) }
    }
  }

  /// What cannot be read is named in the archive.
  private mutating func addLogs(of host: Host) {
    let folder = "hosts/\(host.name)"
    do {
      let units = try ListUnits(host: host.name).handle(call)
      files.append(("\(folder)/units.txt", Self.text(units.map { "\($0.shortName) \($0.state) \($0.detail)" })))
      for unit in units {
        do {
          let page = try GetUnitLog(unit: unit.name, host: host.name, cursor: nil, lines: Self.limits.logLines).handle(
            call)
          files.append(("\(folder)/\(unit.shortName).log", Self.text(page.lines)))
        } catch {
          files.append(("\(folder)/\(unit.shortName).error.txt", "\(EaselError(wrapping: error))\n"))
        }
      }
    } catch {
      files.append(("\(folder)/error.txt", "\(EaselError(wrapping: error))\n"))
    }
  }

  private static func text(_ lines: some Sequence<String>) -> String { lines.map { $0 + "\n" }.joined() }
}
