import EaselClusterAPI
import EaselEngine
import EaselHostPlan
import EaselKube
import EaselManagement
import EaselModel

/// Observes one cluster in controller mode, again and again.
actor ClusterPoller {
  struct Observed: Sendable {
    var value: ClusterObservation
    var secrets: [ObservationWithSecrets.MintedSecret] = []
  }

  /// What the last full poll has found.
  private struct Baseline {
    var value: ClusterObservation
    let objects: ManagedCluster
    let own: KubeClient?
    let expectsAgent: Bool
    let time = ContinuousClock.now
  }

  private let uid: UID
  private let store: any SiteStore
  private let clients: KubeClientCache
  /// Asks for the next poll.
  private let signal: Bell
  private var baseline: Baseline?
  private var hasChanged = false
  private var watch: (objects: ManagedCluster, task: Task<Void, Never>)?
  /// Seconds that the last full poll took.
  private var latency = 0.0
  /// The digest of Cluster API's kubeconfig when the CA was last read: a new CA comes with a new kubeconfig.
  private var authorityReadFor: String?
  private let components: ComponentMonitor
  private let environments: EnvironmentMonitor?
  private var hasCredentialsProblem = false
  /// The last answer of the environment, which outlives a failed request.
  private var images: [KubernetesVersion]?
  private var imagesAskedAt: ContinuousClock.Instant?

  init(
    _ uid: UID, store: any SiteStore, clients: KubeClientCache, environments: EnvironmentMonitor? = nil, signal: Bell
  ) {
    self.environments = environments
    (self.uid, self.store, self.clients, self.signal) = (uid, store, clients, signal)
    components = ComponentMonitor(signal: signal)
  }

  deinit { watch?.task.cancel() }

  /// - Returns: nil once the site no longer has the cluster.
  func poll(_ schedule: PollSchedule) async -> Observed? {
    let timeout = baseline?.value.apiHealthy == true ? min(60, max(schedule.timeoutSeconds, 3 * latency)) : 60
    do {
      guard try store.read({ try $0.record(.cluster, uid: uid) }) != nil else { return nil }
      var observed = try await withThrowingTaskGroup(of: Observed.self) { group in
        group.addTask { try await self.observe(schedule) }
        group.addTask {
          try await Task.sleep(for: .seconds(timeout))
          throw EaselError(.failed, .unreachable, "the API server has not answered in \(Int(timeout.rounded(.up))) s")
        }
        defer { group.cancelAll() }
        return try await group.next()
      }
      if observed?.value.apiHealthy == true, let own = baseline?.own,
        let health = await components.health(of: own, schedule, expectsAgent: baseline?.expectsAgent == true)
      {
        observed?.value.controlPlaneProblem = health.controlPlaneProblem
        observed?.value.dns = health.dns
        observed?.value.controllers = health.controllers
      }
      if let value = observed?.value, let environments,
        schedule.isRequested || hasCredentialsProblem || value.machines?.contains(where: { $0.nodeName == nil }) == true
      {
        let completed = await environments.completing(value, of: uid, in: store)
        observed?.value = completed
        hasCredentialsProblem = completed.credentialsProblem != nil
      }
      await askForImages()
      observed?.value.publishedImages = images
      return observed
    } catch {
      baseline?.value.apiHealthy = false
      // What was read may not have been stored.
      authorityReadFor = nil
      return Observed(
        value: ClusterObservation(apiHealthy: false, message: explanation(of: EaselError(wrapping: error))))
    }
  }

  /// Only the first poll waits for the answer.
  private func askForImages() async {
    let last = imagesAskedAt
    if let last, last.duration(to: .now) < EnvironmentMonitor.retryInterval { return }
    imagesAskedAt = .now
    let request = Task { images = await environments?.publishedVersions(for: uid, in: store) ?? images }
    if last == nil { await request.value }
  }

  private func explanation(of error: EaselError) -> String {
    guard let cluster = try? ControllerCluster(uid, in: store), cluster.cluster.status.pivotedAt != nil,
      let end = cluster.siteKubeconfig?.expiresAt, end < .wallClock()
    else { return error.message }
    return "the site's kubeconfig expired at \(end); \(SiteCertificate.advice(for: cluster.cluster.name))"
  }

  private func observe(_ schedule: PollSchedule) async throws -> Observed {
    if let baseline, baseline.value.apiHealthy, let own = baseline.own, !schedule.isRequested, !hasChanged,
      baseline.time.duration(to: .now) < .seconds(schedule.refreshSeconds)
    {
      if schedule.isEconomical { startWatch(baseline.objects) }
      var value = baseline.value
      try await baseline.objects.observeNodes(in: own, &value)
      if value.nodes == baseline.value.nodes { return Observed(value: value) }
    }
    hasChanged = false
    let start = ContinuousClock.now
    let observed = try await observeAll()
    latency = start.duration(to: .now) / .seconds(1)
    if schedule.isEconomical, let baseline { startWatch(baseline.objects) }
    return observed
  }

  private func observeAll() async throws -> Observed {
    let cluster = try ControllerCluster(uid, in: store)
    let (name, status) = (cluster.cluster.name, cluster.cluster.status)
    func ownClient() throws -> KubeClient { try clients.client(for: cluster.ownKubeconfig, cluster.own) }
    var own = try? ownClient()
    let home =
      try status.pivotedAt == nil ? clients.client(for: cluster.managementKubeconfig, cluster.management) : ownClient()
    var objects = ManagedCluster(name, in: cluster.namespace, on: home)
    var hasPivoted = false
    // A site that was restored from a backup may not know of the pivot.
    if status.pivotedAt == nil, status.initializedAt != nil, let own, try await objects.object() == nil {
      let itself = ManagedCluster(name, in: cluster.namespace, on: own)
      if (try? await itself.object()) != nil { (objects, hasPivoted) = (itself, true) }
    }
    var (kubeconfig, authority) = (cluster.siteKubeconfig, cluster.authority)
    var changed: [SiteCertificate: Secret] = [:]
    if cluster.isKubeconfigRenewed { changed[.kubeconfig] = kubeconfig?.secret }
    if let text = try await objects.kubeconfig() {
      if text != kubeconfig?.secret.text, case let found = SiteKubeconfig(Secret(text)),
        found.supersedes(kubeconfig, at: .wallClock())
      {
        kubeconfig = found
        changed[.kubeconfig] = found.secret
        own = try clients.client(for: found.secret) { try Access(kubeconfig: text, name: "the kubeconfig of \(name)") }
      }
      let digest = SHA256.hex(text.utf8)
      if digest != authorityReadFor, let found = try await objects.authority(), found.text != authority?.text {
        authority = found
        changed[.authority] = found
      }
      authorityReadFor = digest
    }
    let secrets = changed.map { kind, value in
      ObservationWithSecrets.MintedSecret(
        name: ObjectReference(cluster.cluster).secret(kind.rawValue), value: value, expiresAt: nil)
    }
    var value = try await objects.observe(own: own)
    // Without them, the engine keeps the certificates that it knows.
    if value.machines != nil { value.certificates += kubeconfig?.certificates(with: authority) ?? [] }
    baseline = Baseline(value: value, objects: objects, own: own, expectsAgent: status.agent?.image.isEmpty == false)
    value.hasPivotedUnnoticed = hasPivoted ? true : nil
    return Observed(value: value, secrets: secrets)
  }

  /// Cluster API sums up the state of all machines in the Cluster.
  private func startWatch(_ objects: ManagedCluster) {
    guard watch?.objects.isSame(as: objects) != true else { return }
    watch?.task.cancel()
    let task = Task { [weak self] in
      try? await objects.watch { await self?.noteChange() }
      if !Task.isCancelled { await self?.noteWatchEnded() }
    }
    watch = (objects, task)
  }

  private func noteChange() {
    hasChanged = true
    signal.ring()
  }

  private func noteWatchEnded() { (hasChanged, watch) = (true, nil) }
}
