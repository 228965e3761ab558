import EaselAgentProtocol
import EaselHosts
import EaselKube
import EaselModel
import EaselProcess
import EaselSiteAPI

extension GetMonitoring: HandledRequest {
  func handle(_ call: Call) throws -> Monitoring {
    let (site, monitor) = (try call.snapshot, try call.handler.monitor())
    if let cluster { monitor.request(try site.require(Cluster.self, cluster).name) }
    return monitor.settled(in: site)
  }
}

extension ListWorkloads: HandledRequest {
  func handle(_ call: Call) throws -> Workloads {
    let (site, monitor) = (try call.snapshot, try call.handler.monitor())
    let cluster = try site.require(Cluster.self, cluster)
    guard site.site.spec.simulation == nil else {
      monitor.request(cluster.name)
      return try SimulatedMonitoring.listing(
        of: cluster, machines: site.machines.filter { $0.spec.cluster.uid == cluster.uid }, in: site)
    }
    let state = try monitor.listed(cluster, in: site)
    return Workloads(
      version: state.version, pods: Array((state.pods ?? [:]).values), claims: Array((state.claims ?? [:]).values),
      warnings: Array((state.warnings ?? [:]).values), at: site.now)
  }
}

extension GetPodLog: HandledRequest {
  func handle(_ call: Call) throws -> HostLogPage {
    let (site, missing) = (
      try call.snapshot, EaselError(.notFound, .noSuchLog, "cluster \(cluster) has no pod \(namespace)/\(pod)")
    )
    guard site.site.spec.simulation == nil else {
      guard
        let pod = try ListWorkloads(cluster: cluster).handle(call).pods.first(where: { $0.id == "\(namespace)/\(pod)" })
      else { throw missing }
      return SimulatedMonitoring.log(of: pod, container: container, after: cursor, at: site.now)
    }
    let state = try call.handler.monitor().listed(site.require(Cluster.self, cluster), in: site)
    guard let client = state.client, state.pods?["\(namespace)/\(pod)"] != nil else { throw missing }
    // The kubelet prints times of a fixed width, and takes `since` in whole seconds.
    let since = cursor.flatMap { $0.isEmpty ? nil : $0.prefix(19) + "Z" }.map(String.init)
    let new = try blocking {
      let log = try await client.logs(
        of: pod, in: namespace, container: container, last: min(max(1, lines), 5000), previous: previous,
        timestamps: true, since: since)
      return try await log.reduce(into: [(time: Substring, text: Substring)]()) { new, line in
        let time = line.prefix { $0 != " " }
        if time > cursor ?? "" { new.append((time, line.dropFirst(time.count).prefix(16 << 10))) }
      }
    }
    let last = new.last { Timestamp($0.time.prefix(19) + "Z") != nil }
    return HostLogPage(
      lines: call.masked(new.map { "\($0.time) \(container)\($0.text)" }),
      cursor: last.map { String($0.time) } ?? cursor ?? "")
  }
}

extension CheckNetwork: HandledRequest {
  func handle(_ call: Call) throws -> [NetworkCheck] {
    let site = try call.snapshot
    let host = try site.require(Host.self, host)
    let request = NetworkRequest(for: host, in: site)
    guard host.spec.transport == .simulated else {
      return try call.site.reading.ask(host) { try await $0.checkNetwork(request) }
    }
    guard host.status.phase == .ready else {
      throw EaselError(.failed, .hostUnreachable, "\(host.name) does not respond")
    }
    let down = Set(site.hosts.filter { $0.status.phase != .ready }.map(\.spec.address))
    return ["gateway", "DNS", "time"].map { NetworkCheck($0, .ok, "simulated") }
      + request.targets.map {
        NetworkCheck($0.subject, down.contains($0.host) ? .failed : .ok, "\($0.host):\($0.port), simulated")
      }
  }
}
