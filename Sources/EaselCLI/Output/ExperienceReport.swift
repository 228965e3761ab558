import EaselAgentProtocol
import EaselEngine
import EaselFiles
import EaselModel
import EaselSiteAPI

/// What `easel doctor --report` writes: on which hardware and in which clouds Easel has run, and what came of it.
///
/// It may be published. So it takes only versions, numbers, descriptions of systems and Easel's own codes, and never a name or a message.
struct ExperienceReport: Encodable {
  struct Computer: Encodable {
    var system: String?
    var kernel: String?
    var model: String?
  }

  struct Check: Encodable {
    var name: String
    var result: String
  }

  struct Box: Encodable {
    var hasSecureBoot: Bool
    var isEncrypted: Bool
    var isBlessed: Bool
    var failedImages: Int
    var missingDisks: Int
  }

  struct HostEntry: Encodable {
    var phase: Host.Phase
    var transport: String
    var agent: String?
    var architecture: String?
    var system: String?
    var kernel: String?
    var cpus: Int?
    var memoryBytes: Int64?
    var cgroups: String?
    var securityModule: String?
    var traits: [String]?
    var missing: [String]?
    var box: Box?
    var conditions: [String]
  }

  struct ClusterEntry: Encodable {
    var phase: Cluster.Phase
    var mode: String
    var environment: String?
    var kubernetes: KubernetesVersion
    var controlPlanes: Int
    var workers: Int
    var conditions: [String]
    var findings: [Finding.Cause]
  }

  struct OperationEntry: Encodable {
    var verb: String
    /// The index in `clusters`; nil for a host, or a cluster that is gone.
    var cluster: Int?
    var phase: Operation.Phase
    var seconds: Int?
    var unfinishedStep: String?
    var errors: [String]
  }

  private static let operationLimit = 100

  let kind = "ExperienceReport"
  let easel = "\(Build.current)"
  let machine = Computer.current
  let checks: [Check]
  private(set) var isSimulated: Bool?
  private(set) var findings: [Finding.Cause] = []
  private(set) var hosts: [HostEntry] = []
  private(set) var clusters: [ClusterEntry] = []
  private(set) var operations: [OperationEntry] = []

  /// - Parameter site: nil if there is none, or it cannot be read.
  init(checks: [SiteCheck], site: SiteSnapshot?) {
    self.checks = checks.map { Check(name: $0.name, result: $0.result.rawValue) }
    guard let site else { return }
    let causes = Dictionary(grouping: SiteFindings(site).all, by: \.cluster?.uid).mapValues { $0.map(\.finding.cause) }
    isSimulated = site.site.spec.simulation != nil
    findings = causes[nil] ?? []
    hosts = site.hosts.map(HostEntry.init)
    clusters = site.clusters.map { ClusterEntry($0, findings: causes[$0.uid] ?? []) }
    let latest = site.operations.sorted { $0.spec.requestedAt < $1.spec.requestedAt }.suffix(Self.operationLimit)
    operations = latest.map { OperationEntry($0, in: site) }
  }
}

extension ExperienceReport.Computer {
  static var current: Self {
    func line(_ path: String) -> String? { TextFile.read(path).map { String($0.prefix { $0 != "\0" }).trimmed } }
    let release = TextFile.read("/etc/os-release")?.split(separator: "\n").first { $0.hasPrefix("PRETTY_NAME=") }
    let system = release.map { String($0.trimmingPrefix("PRETTY_NAME=").filter { $0 != "\"" }) }
    let product = ["sys_vendor", "product_name"].compactMap { line("/sys/class/dmi/id/\($0)") }
    let model = product.isEmpty ? line("/proc/device-tree/model") : product.joined(separator: " ")
    return Self(system: system, kernel: line("/proc/sys/kernel/osrelease"), model: model)
  }
}

extension ExperienceReport.HostEntry {
  init(_ host: Host) {
    let inventory = host.status.inventory
    phase = host.status.phase
    transport = host.spec.transport.rawValue
    agent = host.status.agentVersion
    architecture = inventory?.architecture
    system = inventory?.operatingSystem
    kernel = inventory?.kernel
    cpus = inventory?.cpuCount
    memoryBytes = inventory?.memoryBytes
    cgroups = inventory?.cgroupMode
    securityModule = inventory?.securityModule
    traits = inventory?.traits
    missing = inventory?.missing
    box = host.appliance.map { status in
      ExperienceReport.Box(
        hasSecureBoot: status.secureBoot, isEncrypted: status.encrypted, isBlessed: status.blessed,
        failedImages: status.failedVersions.count, missingDisks: status.missingDisks?.count ?? 0)
    }
    conditions = host.status.conditions.map(\.codes)
  }
}

extension ExperienceReport.ClusterEntry {
  init(_ cluster: Cluster, findings: [Finding.Cause]) {
    phase = cluster.status.phase
    mode = cluster.spec.mode.rawValue
    environment = cluster.spec.infrastructure?.environment
    kubernetes = cluster.spec.kubernetesVersion
    controlPlanes = cluster.spec.controlPlane.replicas
    workers = cluster.spec.pools.reduce(0) { $0 + $1.replicas }
    conditions = cluster.status.conditions.map(\.codes)
    self.findings = findings
  }
}

extension ExperienceReport.OperationEntry {
  init(_ operation: Operation, in site: SiteSnapshot) {
    let status = operation.status
    verb = operation.spec.verb.rawValue
    cluster = site.clusters.map(\.uid).firstIndex(of: operation.spec.target.uid)
    phase = status.phase
    seconds = status.startedAt.map { Int((status.finishedAt ?? site.now).seconds(since: $0)) }
    unfinishedStep = status.steps.first { $0.state != .done && $0.state != .skipped }?.name
    let tasks = site.tasks.filter { $0.spec.operation?.uid == operation.uid }
    errors = Set(tasks.compactMap(\.status.failure?.code)).sorted()
  }
}

extension Condition {
  /// For example `Ready=False HostDown`.
  fileprivate var codes: String { "\(type)=\(status.rawValue) \(reason)".trimmed }
}
