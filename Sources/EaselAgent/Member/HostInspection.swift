import CSys
import EaselHostPlan
import EaselModel
import Glibc

/// The part of a poll that is about one member's host. It needs no API.
struct HostInspection {
  /// A kubelet that has run for this long has started its static pods, and no longer counts as restarting.
  static let startSeconds: Int64 = 60
  /// How long a restored network setting is reported.
  private static let restorationSeconds = 600.0

  /// What is kept of the baseline, whose lock a poll must not hold for long.
  private struct Comparison {
    let differences: [Defect]
    let baseline: Baseline.Stored
    let hasListedImages: Bool

    init(with source: Baseline) async throws {
      differences = try await source.defects()
      baseline = source.stored
      hasListedImages = !source.unobserved.contains(MemberDeclaration.imagePrefix)
    }
  }

  let address: String

  /// The row `inspected` says that all was observed.
  func rows() async -> [Row] {
    // The site ends this process after 12 s, and would lose all rows.
    let deadline = csys_boot_milliseconds() + 11_000
    async let listed = UnitStatus.read(["kubelet", "containerd", "easel-routes"])
    async let deadEndpoints = Files.status(MemberDeclaration.adoptedMark) == nil ? [] : EndpointInspection.defects()
    let comparison = try? await Comparison(with: Baseline())
    var defects = comparison?.differences ?? []
    let units = await listed
    var rows: [Row] = []
    if let service = await silentService(among: units, comparison) { rows.append(["silent", service]) }
    if let comparison, Files.status(Baseline.pendingFile) == nil {
      let restart = RestartInspection(differences: comparison.differences)
      defects += await restart.defects() + restart.runtimePrograms(of: units["containerd"])
      defects += await UnlistedCertificates.inMemory(among: comparison.baseline.renewed ?? [])
      if let file = await restart.untriedFile(units: units, baseline: comparison.baseline) {
        rows.append(["unread", file])
      }
      if let subject = restart.unjudged.first { rows.append(["unjudged", subject]) }
    }
    let kubelet = units["kubelet"]
    if let kubelet, kubelet.restarts >= 2, kubelet.activeSeconds < Self.startSeconds {
      rows.append(["restarting", "kubelet", await kubeletError() ?? ""])
    }
    if units["easel-routes"]?.isQueued == true {
      defects.removeAll { $0.kind == .networkSetting }
    } else {
      defects += networkSettings(routes: units["easel-routes"])
    }
    defects += readOnlyFilesystems() + addresses() + restorations()
    if hasManifest("etcd") {
      let directory = PodManifest(pod: "etcd")?.dataDirectory ?? MemberDeclaration.etcdData
      if directory != MemberDeclaration.etcdData { rows.append(["data-directory", directory]) }
      // A changed manifest may not be the one that runs.
      if !defects.contains(where: { $0.mismatch?.kind == .otherData }) {
        defects += etcdData(in: directory + "/member")
      }
      rows += EtcdHealth.local.rows()
    }
    if kubelet?.activeSeconds ?? 0 >= Self.startSeconds { defects += stoppedComponents() }
    if let login = Logins().first { rows.append(["login", login]) }
    var isComplete = comparison != nil
    if hasManifest("kube-apiserver") {
      rows += keys()
      let api = APIClient(address: address)
      api.deadline = deadline
      let hadTime = deadline - csys_boot_milliseconds() > 3000
      let isReady = (try? api.request("GET", "/readyz"))?.status == 200
      if isReady { rows.append(["api", "ok"]) }
      isComplete = isComplete && (isReady || hadTime)
    }
    defects += await deadEndpoints
    return rows + defects.flatMap(Row.all) + (isComplete ? [["inspected", "host"]] : [])
  }

  /// The same for a cluster that is only watched: nothing is compared, and nothing is written.
  func watchedRows(_ layout: ControlPlaneLayout?) async -> [Row] {
    async let deadEndpoints = EndpointInspection.defects()
    let units = await UnitStatus.read(["kubelet"])
    var rows: [Row] = [["runtime", WatchCommand.runtime()]]
    if let service = await silentService(among: units, nil) { rows.append(["silent", service]) }
    if let kubelet = units["kubelet"], kubelet.restarts >= 2, kubelet.activeSeconds < Self.startSeconds {
      rows.append(["restarting", "kubelet", await kubeletError() ?? ""])
    }
    var defects = readOnlyFilesystems() + HostDiscovery.secondManifests()
    if let layout {
      rows += keys() + [["version", layout.version]]
      defects += await UnlistedCertificates.inMemory()
      if let directory = PodManifest(pod: "etcd")?.dataDirectory { defects += etcdData(in: directory + "/member") }
      if units["kubelet"]?.activeSeconds ?? 0 >= Self.startSeconds { defects += stoppedComponents() }
      if (try? layout.api().request("GET", "/readyz"))?.status == 200 { rows.append(["api", "ok"]) }
    }
    defects += await deadEndpoints
    return rows + defects.flatMap(Row.all) + [["inspected", "host"]]
  }

  /// A service that hangs is still active to systemd, and its node stays Ready for minutes.
  private func silentService(among units: [String: UnitStatus], _ comparison: Comparison?) async -> String? {
    if units["containerd"]?.activeSeconds ?? 0 >= 10, comparison?.hasListedImages == false,
      await Subprocess.run(["ctr", "version"], seconds: 2)?.succeeded(.reading([])) == false
    {
      return "containerd"
    }
    guard units["kubelet"]?.activeSeconds ?? 0 >= 10 else { return nil }
    return Socket.isSilent("127.0.0.1", port: 10248, timeoutMilliseconds: 3000) ? "kubelet" : nil
  }

  /// What all control planes must have alike. A file without keys is reported otherwise.
  private func keys() -> [Row] {
    let manifest = PodManifest(pod: "kube-apiserver")
    var keys = (MemberDeclaration.authorities.map { "\($0).crt" } + ["/etc/kubernetes/pki/sa.pub"]).map {
      (file: $0, keys: Array(Files.text($0)?.pemBlocks ?? []))
    }
    if let file = manifest?.hostPath(of: NodeSettings.encryptionFlag) {
      keys.append((file, Files.text(file)?.encryptionKeys.map { "\($0.name) \($0.secret)" } ?? []))
    }
    let rows = keys.filter { !$0.keys.isEmpty }.map {
      Row(["keys", $0.file, SHA256.hex(Set($0.keys).sorted().joined().utf8)])
    }
    return rows + (manifest?.value(of: NodeSettings.encryptionFlag).map { [["encryption-file", $0]] } ?? [])
  }

  private func hasManifest(_ pod: String) -> Bool { Files.status("\(MemberDeclaration.manifests)/\(pod).yaml") != nil }

  private func kubeletError() async -> String? {
    let log = await Subprocess.output(["journalctl", "-q", "-o", "cat", "-n", "400", "-u", "kubelet.service"]) ?? ""
    return log.split(separator: "\n").last { $0.contains("command failed") || $0.contains("Failed to start") }
      .map(String.init)
  }

  private func networkSettings(routes: UnitStatus?) -> [ClusterObservation.Defect] {
    guard Files.status(MemberDeclaration.completeMark) != nil else { return [] }
    // An adopted cluster has no routes unit, and its pod network may use no bridge.
    let isAdopted = Files.status(MemberDeclaration.adoptedMark) != nil
    let off = MemberDeclaration.sysctls.prefix(isAdopted ? 1 : .max).filter { Files.text("/proc/sys/\($0)") != "1" }
      .map { "the kernel parameter \($0.replacing("/", with: ".")) = 1" }
    // The unit of f52f45e runs only at a boot, and is inactive before the first one.
    let isStopped = routes.map { $0.state == "failed" || $0.state == "inactive" && !$0.isOneshot } ?? false
    return (off + (isStopped && !isAdopted ? ["the unit easel-routes"] : [])).map { .init(.networkSetting, $0) }
  }

  private func readOnlyFilesystems() -> [ClusterObservation.Defect] {
    ["/var/lib/kubelet", "/var/lib/containerd", "/var/lib/etcd", "/var/lib/cni", "/var/log", "/etc/kubernetes"]
      .filter { (path: String) in access(path, W_OK) != 0 && csys_errno() == EROFS }.map { .init(.readOnly, $0) }
  }

  /// The built-in network gives each node a /24, of which 253 addresses are for pods.
  private func addresses() -> [ClusterObservation.Defect] {
    let directory = MemberDeclaration.podAddresses
    let used = Files.names(in: directory)?.count { $0.first?.isNumber == true } ?? 0
    return used >= 253 ? [.init(.addressesExhausted, directory)] : []
  }

  private func restorations() -> [ClusterObservation.Defect] {
    var last: [Substring: Timestamp] = [:]
    for line in (Files.text(MemberDeclaration.restorations) ?? "").split(separator: "\n") {
      let fields = line.split(separator: " ", maxSplits: 1)
      if fields.count == 2, let time = Timestamp(String(fields[0])) { last[fields[1]] = time }
    }
    return last.filter { Timestamp.wallClock().seconds(since: $1) < Self.restorationSeconds }.sorted { $0.key < $1.key }
      .map { .init(.restored, String($0), detail: "at \($1)") }
  }

  /// A running etcd keeps its deleted files open, and fails only later.
  private func etcdData(in member: String) -> [ClusterObservation.Defect] {
    guard Socket.isListening(address, port: 2379) else { return [] }
    let hasLog = Files.names(in: "\(member)/wal")?.contains { $0.hasSuffix(".wal") } == true
    return hasLog && Files.status("\(member)/snap/db") != nil
      ? [] : [.init(.etcdDataMissing, member)]
  }

  private func stoppedComponents() -> [ClusterObservation.Defect] {
    [("kube-scheduler", UInt16(10259)), ("kube-controller-manager", 10257)]
      .filter { pod, usual in
        let port = PodManifest(pod: pod)?.value(of: "secure-port").flatMap { UInt16($0) } ?? usual
        return hasManifest(pod) && !["127.0.0.1", address].contains { Socket.isListening($0, port: port) }
      }
      .map { pod, _ in .init(.componentDown, pod) }
  }
}

/// What systemd says of a service.
struct UnitStatus {
  let state: String
  /// Automatic restarts.
  let restarts: Int
  /// 0 unless it is active.
  let activeSeconds: Int64
  /// Whether it waits for another unit, as after a boot.
  let isQueued: Bool
  let isOneshot: Bool
  /// 0 unless it runs.
  var processID = 0

  var isStarting: Bool { state == "active" && restarts == 0 && activeSeconds < HostInspection.startSeconds }

  /// systemd keeps the count of a unit that is stopped between two automatic restarts, so a kubelet that a plan has cured would still
  /// seem to crash.
  static func resetRestarts(of name: String) async {
    guard let unit = await read([name])[name], unit.state == "active", unit.restarts > 0 else { return }
    _ = await Subprocess.output(["systemctl", "reset-failed", "\(name).service"])
  }

  /// By name, without `.service`.
  static func read(_ names: [String], on host: HostReader = HostReader()) async -> [String: UnitStatus] {
    let properties = "--property=Id,ActiveState,NRestarts,ActiveEnterTimestampMonotonic,Job,Type,MainPID"
    let text = await host.output(["systemctl", "show", properties] + names.map { "\($0).service" }) ?? ""
    var now = timespec()
    clock_gettime(CLOCK_MONOTONIC, &now)
    var units: [String: UnitStatus] = [:]
    for block in text.split(separator: "\n\n") {
      let lines = block.split(separator: "\n")
      func value(_ name: String) -> Substring {
        lines.first { $0.hasPrefix("\(name)=") }?.dropFirst(name.count + 1) ?? ""
      }
      let started = (Int64(value("ActiveEnterTimestampMonotonic")) ?? 0) / 1_000_000
      units[String(value("Id").dropLast(".service".count))] = UnitStatus(
        state: String(value("ActiveState")), restarts: Int(value("NRestarts")) ?? 0,
        activeSeconds: value("ActiveState") == "active" ? Int64(now.tv_sec) - started : 0,
        isQueued: !value("Job").isEmpty, isOneshot: value("Type") == "oneshot", processID: Int(value("MainPID")) ?? 0)
    }
    return units
  }
}
