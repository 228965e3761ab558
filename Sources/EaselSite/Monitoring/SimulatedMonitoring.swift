import EaselAgentProtocol
import EaselModel
import EaselSiteAPI

/// Pods and load for a simulated site, as functions of its snapshot.
package enum SimulatedMonitoring {
  package static func of(_ clusters: [(cluster: Cluster, machines: [Machine])], in site: SiteSnapshot) -> Monitoring {
    var monitoring = Monitoring()
    for (cluster, machines) in clusters {
      do {
        let workloads = try listing(of: cluster, machines: machines, in: site)
        monitoring.pods[cluster.name] = PodSummary(of: workloads.pods, version: workloads.version, at: site.now)
      } catch {
        monitoring.problems[cluster.name] = error.message
      }
    }
    for machine in clusters.flatMap(\.machines).prefix(Monitoring.nodeLimit) {
      monitoring.nodes[machine.name] = load(of: machine, in: site)
    }
    return monitoring
  }

  /// What the node on a host uses now; nil for a free host.
  package static func usage(ofHost name: String, in site: SiteSnapshot) -> HostUsage? {
    let machine = site.hosts.first(named: name)?.status.machine.flatMap { site.machines.first(named: $0) }
    return machine.flatMap { load(of: $0, in: site).usage }
  }

  /// Slow waves that differ by machine, and end when its host stopped responding.
  package static func load(of machine: Machine, in site: SiteSnapshot) -> NodeLoad {
    let host = machine.host.flatMap { site.hosts.first($0.uid) }
    let (seed, inventory) = (machine.name.utf8.reduce(7) { ($0 * 31 + Int64($1)) % 1009 }, host?.status.inventory)
    func sample(_ minute: Int64) -> LoadSample {
      func wave(_ period: Int64) -> Double { abs(Double((minute + seed) % period) / Double(period) * 2 - 1) }
      let (noise, height) = (Double((minute * minute + seed * minute) % 7) / 100, machine.isControlPlane ? 0.12 : 0.45)
      return LoadSample(
        cpu: 0.06 + height * wave(37 + seed % 11) * wave(13) + noise,
        memory: (machine.isControlPlane ? 0.27 : 0.36) + height / 3 * wave(83))
    }
    let isDown = host.map { $0.status.phase != .ready } ?? false
    let end = isDown ? host?.status.conditions["Reachable"]?.since ?? site.now : site.now
    let (minute, total) = (end.milliseconds / 60_000, inventory?.memoryBytes ?? 8 << 30)
    let usage = HostUsage(
      cpu: Double(sample(minute).cpu) / 100,
      memory: HostUsage.Amount(usedBytes: total / 100 * Int64(sample(minute).memory), totalBytes: total),
      disks: inventory?.disks ?? [])
    var load = NodeLoad()
    load.record(usage, history: (minute - Int64(LoadSample.limit)..<minute).map(sample), at: end)
    if isDown { load.record(nil, at: site.now) }
    return load
  }

  /// The workloads as the cluster's API lists them.
  package static func listing(of cluster: Cluster, machines: [Machine], in site: SiteSnapshot) throws(EaselError)
    -> Workloads
  {
    guard cluster.status.observed?.apiHealthy != false else {
      throw EaselError(.failed, .unreachable, "the API does not respond")
    }
    return workloads(of: cluster, machines: machines, in: site)
  }

  package static func workloads(of cluster: Cluster, machines: [Machine], in site: SiteSnapshot) -> Workloads {
    let nodes = machines.filter { $0.status.joinedAt != nil }.sorted { NaturalOrder.precedes($0.name, $1.name) }
    let unready = Set(cluster.status.observed?.nodes.filter { !$0.ready }.map(\.name) ?? [])
    let up = nodes.filter { !unready.contains($0.spec.nodeName) }
    let workers = up.contains { !$0.isControlPlane } ? up.filter { !$0.isControlPlane } : up
    var pods: [Pod] = []
    func add(
      _ namespace: String, _ container: String, _ suffix: String, on machine: Machine?, sidecars: [String] = [],
      _ edit: (inout Pod) -> Void = { _ in }
    ) {
      guard let machine = machine ?? workers.dropFirst(pods.count % max(1, workers.count)).first else { return }
      var pod = Pod(namespace: namespace, name: "\(container)-\(suffix)")
      pod.node = machine.spec.nodeName
      pod.status = "Running"
      pod.containers = [container] + sidecars
      pod.containerCount = pod.containers.count
      pod.readyContainers = pod.containers.count
      pod.createdAt = machine.status.joinedAt ?? site.now
      if unready.contains(pod.node) {
        pod.readyContainers = 0
        pod.unreadySince =
          machine.host.flatMap { site.hosts.first($0.uid)?.status.conditions["Reachable"] }.flatMap {
            $0.status == .no ? $0.since : nil
          } ?? site.now
      }
      edit(&pod)
      pods.append(pod)
    }
    for machine in nodes {
      let programs =
        machine.isControlPlane ? ["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] : []
      for program in programs + ["kube-proxy"] { add("kube-system", program, machine.spec.nodeName, on: machine) }
    }
    for suffix in ["5d78c-k4wzn", "5d78c-tq7hx"] { add("kube-system", "coredns", suffix, on: nil) }
    for addOn in cluster.status.observed?.addOns ?? [] { add(addOn.name, addOn.name, "0", on: nil) }
    var (claims, warnings) = ([Workloads.Claim](), [Workloads.Warning]())
    if SampleSite.runsShop(cluster) {
      for suffix in ["6b9f4-8rk2p", "6b9f4-m5vxd", "6b9f4-zw9cs"] {
        add("shop", "web", suffix, on: nil, sidecars: ["proxy"])
      }
      let volumeNode = nodes.first { $0.spec.nodeName == cluster.volumes.first?.node }
      add("shop", "db", "0", on: volumeNode, sidecars: ["metrics", "archiver"]) { $0.claims = ["data-db-0"] }
      add("shop", "cart", "7d9c8-x2lqj", on: nil) { pod in
        (pod.status, pod.readyContainers, pod.restarts, pod.reason) = (
          "CrashLoopBackOff", 0, 14, "cart exited with status 1 (Error)"
        )
        pod.unreadySince = pod.createdAt
      }
      claims.append(
        Workloads.Claim([
          "metadata": ["namespace": "shop", "name": "data-db-0"], "spec": ["storageClassName": "local"],
          "status": ["phase": "Bound", "capacity": ["storage": "20Gi"]],
        ]))
      warnings.append(
        Workloads.Warning([
          "involvedObject": ["namespace": "shop", "kind": "Pod", "name": "cart-7d9c8-x2lqj"], "reason": "BackOff",
          "count": 61,
          "message": "Back-off restarting failed container cart", "lastTimestamp": .string(site.now.description),
        ]))
    }
    return Workloads(version: pods.hashValue, pods: pods, claims: claims, warnings: warnings, at: site.now)
  }

  package static func log(of pod: Pod, container: String, after cursor: String?, at now: Timestamp) -> HostLogPage {
    let container = pod.containers.contains(container) ? container : pod.containers[0]
    let lines =
      ["this pod is simulated", "starting \(container)"]
      + (pod.restarts > 0 ? ["connecting to cache.shop.svc:6379", "error: no such host; exiting"] : ["ready"])
    return HostLogPage(lines: cursor == nil ? lines.map { "\(now) \(container) \($0)" } : [], cursor: "end")
  }
}
