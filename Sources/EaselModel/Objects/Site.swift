/// The site itself; every store has exactly one.
package struct Site: Resource {
  package static let kind = Kind.site
  package static let words = ["site", "sites"]
  package var object: Object<Spec, Status>
  package init(_ object: Object<Spec, Status>) { self.object = object }

  package init(metadata: Metadata, spec: Spec = Spec()) {
    self.init(metadata: metadata, spec: spec, status: Status())
  }

  package struct Spec: Codable, Sendable, Hashable {
    /// Set if the site's hosts are simulated. Everything that shows the site says so.
    package var simulation: Simulation?
    /// The folder with `content.json` and its files; nil if not set.
    package var contentDirectory: String?
    /// How many hosts are prepared or joined at the same time; at least 1.
    package var workerParallelism: Int
    package var history = History()
    package var downloads = Downloads.ask
    /// Hours between two backups of a cluster that nobody asks for; 0 for none.
    package var backupHours = 24
    /// Whether backups include the volumes on the nodes; nil on a site of an earlier release, until somebody has decided.
    package var backupVolumes: Bool?
    package var automation: Automation {
      get { givenAutomation ?? Automation() }
      set { givenAutomation = newValue }
    }
    /// Nil on a site of an earlier release, until somebody has decided.
    package private(set) var givenAutomation: Automation?
    /// Each of these is nil for none.
    package var backupTargets: [BackupTarget]?
    package var backupKey: BackupKey?
    package var notify: [Receiver]?
    package var heartbeat: [Receiver]?
    package var metricsFile: String?

    fileprivate enum CodingKeys: String, CodingKey {
      case simulation, contentDirectory, workerParallelism, history, downloads, backupHours, backupVolumes
      case givenAutomation = "automation"
      case backupTargets, backupKey, notify, heartbeat, metricsFile
    }

    package init(simulation: Simulation? = nil, contentDirectory: String? = nil, workerParallelism: Int = 10) {
      (self.simulation, self.contentDirectory, self.workerParallelism) = (
        simulation, contentDirectory, workerParallelism
      )
    }
  }

  package struct Simulation: Codable, Sendable, Hashable {
    /// Seed of the simulated world's faults and durations.
    package var seed: UInt64
    /// The probability of a fault per task, 0...1. Default 0.
    package var faultRate: Double
    /// True if its hosts are boxes with the first of `OSImage.demos`.
    package var appliance: Bool?

    package init(seed: UInt64 = 1, faultRate: Double = 0) { (self.seed, self.faultRate) = (seed, faultRate) }
  }

  /// The copies at one backup target.
  package struct Copy: Codable, Sendable, Hashable {
    /// Of the last copy that was read back intact: its time, its file, and the version of the store that it includes.
    package var copiedAt: Timestamp?
    package var file: String?
    package var storeVersion: Int64?
    /// For a folder: whether it was on the file system of the state directory.
    package var isOnSiteDisk: Bool?
    /// Of the last attempt: its end, the site's generation, and why it failed.
    package var attemptedAt = Timestamp.zero
    package var generation: Int64 = 0
    package var error: String?
    /// Why older copies could not be deleted after the last good one.
    package var deletionError: String?

    package init() {}
  }

  /// What the receivers have made of a test notice.
  package struct NotificationTest: Codable, Sendable, Hashable {
    /// The value of `testsRequested` that it was sent for.
    package var number: Int
    package var accepted: [String] = []
    package var errors: [EaselError] = []

    package init(number: Int) { self.number = number }
  }

  package struct Status: ObjectStatus {
    package var conditions: [Condition]
    /// A simulated site's clock; nil on a real site, whose time is real time.
    package var simulatedNow: Timestamp?
    /// By target.
    package var copies: [String: Copy]?
    /// The last error of each delivery that fails, by what it does: `notify https://example.com`.
    package var deliveryErrors: [String: String]?
    /// Whoever wants the engine to send a test notice raises this number.
    package var testsRequested: Int?
    package var lastTest: NotificationTest?
    /// When the automation has tried something within the last day, by cluster and action.
    package var attempts: [String: [Timestamp]]?
    /// Since when the running engine has observed each fault that it may repair, by cluster and fault.
    package var faultsSince: [String: [String: Timestamp]]?
    /// A time at which an engine ran, at most a day before its end. It tells a wrong clock.
    package var activeAt: Timestamp?
    /// True if it is set to act automatically, but its last engine was one that ends when it is idle.
    package var needsEngine: Bool?

    package init() { self.init(conditions: []) }

    package init(conditions: [Condition], simulatedNow: Timestamp? = nil) {
      (self.conditions, self.simulatedNow) = (conditions, simulatedNow)
    }
  }
}

extension Site.Spec {
  /// All fields are optional in a definition.
  package init(from decoder: any Decoder) throws {
    let fields = try decoder.container(keyedBy: CodingKeys.self)
    self.init()
    simulation = try fields.decodeIfPresent(Site.Simulation.self, forKey: .simulation)
    contentDirectory = try fields.decodeIfPresent(String.self, forKey: .contentDirectory)
    workerParallelism = try fields.decodeIfPresent(Int.self, forKey: .workerParallelism) ?? workerParallelism
    history = try fields.decodeIfPresent(Site.History.self, forKey: .history) ?? history
    downloads = try fields.decodeIfPresent(Site.Downloads.self, forKey: .downloads) ?? downloads
    backupHours = try fields.decodeIfPresent(Int.self, forKey: .backupHours) ?? backupHours
    backupVolumes = try fields.decodeIfPresent(Bool.self, forKey: .backupVolumes)
    givenAutomation = try fields.decodeIfPresent(Site.Automation.self, forKey: .givenAutomation)
    backupTargets = try fields.decodeIfPresent([BackupTarget].self, forKey: .backupTargets)
    backupKey = try fields.decodeIfPresent(BackupKey.self, forKey: .backupKey)
    notify = try fields.decodeIfPresent([Receiver].self, forKey: .notify)
    heartbeat = try fields.decodeIfPresent([Receiver].self, forKey: .heartbeat)
    metricsFile = try fields.decodeIfPresent(String.self, forKey: .metricsFile)
  }

  package var includesVolumes: Bool {
    get { backupVolumes == true }
    set { backupVolumes = newValue }
  }

  package var receivers: [Receiver] { (notify ?? []) + (heartbeat ?? []) }
}

extension Site {
  package static let columns: [PrintedColumn<Site>] = [
    .name, PrintedColumn("KIND") { site, _ in site.spec.simulation == nil ? "real" : "simulated" }, .age,
    PrintedColumn("KEEPS") { site, _ in "\(site.spec.history.operations) operations, \(site.spec.history.days) days" },
    PrintedColumn("BACKUPS") { site, _ in site.spec.backupHours == 0 ? "none" : "every \(site.spec.backupHours) h" },
    PrintedColumn("CONTENT", wide: true) { site, _ in site.spec.contentDirectory ?? "-" },
  ]

  /// A definition as it is stored: with what it must not lose by omission, and without the secrets of receivers.
  package func stored(_ given: Spec) -> Spec {
    func unique<Value, Key: Hashable>(_ values: [Value]?, by key: (Value) -> Key) -> [Value]? {
      var listed: Set<Key> = []
      return values?.isEmpty == true ? nil : values?.filter { listed.insert(key($0)).inserted }
    }
    var new = given
    new.simulation = given.simulation ?? spec.simulation
    new.contentDirectory = given.contentDirectory ?? spec.contentDirectory
    new.backupKey = given.backupKey ?? spec.backupKey
    new.backupVolumes = given.backupVolumes ?? spec.backupVolumes
    if let automation = given.givenAutomation ?? spec.givenAutomation { new.automation = automation }
    new.backupTargets = unique(given.backupTargets, by: \.normalizedLocation)
    new.notify = unique(given.notify?.map { $0.masked(in: self) }, by: \.self)
    new.heartbeat = unique(given.heartbeat?.map { $0.masked(in: self) }, by: \.self)
    return new
  }

  package func change(in site: SiteSnapshot, generation: Int64?) throws -> Intent? {
    guard name == site.site.name else {
      throw EaselError(
        .refused, .notApplicable, "this site is called \(site.site.name), not \(name)", field: "metadata.name")
    }
    return site.site.stored(spec) == site.site.spec ? nil : .configureSite(spec: spec, expecting: generation)
  }
}

extension Kind {
  package static let site = Kind("Site")
}
