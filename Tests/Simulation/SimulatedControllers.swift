import EaselKube
import EaselModel

/// SIMULATED: Cluster API's controllers and Kubernetes' garbage collection on one API server. They work through the API alone, by what is
/// stored, and in the order in which the real ones were recorded; `RecordingTests` holds them against that.
package actor SimulatedControllers {
  /// How the infrastructure provider takes a pause.
  package enum Provider: String, CaseIterable, Sendable {
    case acknowledges
    /// As AWS's: its templates keep `Paused=False`.
    case neverAcknowledges
    /// As AWS's: its cluster notices a pause only when the object itself changes.
    case acknowledgesLate
    /// Its cluster has no condition `Paused`, and is reconciled all the time.
    case ignoresPause
    /// As MAAS's: the same, and it publishes the running control planes that it sees, also none.
    case emptiesDNS
  }

  package struct Settings: Sendable {
    package var provider = Provider.acknowledges
    /// Between two looks at a cluster.
    package var pause = Duration.milliseconds(50)
    /// Whether they sleep through a look.
    package var isLagging: @Sendable () -> Bool = { false }
    /// Where a cluster's own API server is.
    package var endpoint: @Sendable (String) -> (host: String, port: Int) = { _ in ("127.0.0.1", 6444) }
    package var kubeconfig: @Sendable (String) -> String = { _ in "simulated" }
    /// The end of a new object's name.
    package var suffix: @Sendable () -> String = { String(UInt32.random(in: 0x10000...0xfffff), radix: 16) }

    package init() {}
  }

  private let client: KubeClient
  private let namespace: String?
  private let cloud: SimulatedCloud
  private let settings: Settings
  /// All objects by the cluster that they belong to, then by kind and name.
  private var objects: [String: [String: KubeObject]] = [:]
  private var gone: Set<String> = []
  /// The objects that were created or annotated since their cluster was last active.
  private var touched: Set<String> = []
  private var due: Set<String> = []
  private var busy: Set<String> = []
  private var isHeld = false
  /// Why they do not work any more.
  private var failure: (any Error)?

  /// - Parameter namespace: nil for all.
  package init(_ client: KubeClient, in namespace: String?, cloud: SimulatedCloud, settings: Settings = Settings()) {
    (self.client, self.namespace, self.cloud, self.settings) = (client, namespace, cloud, settings)
  }

  /// Works until the task is cancelled; first it waits until Cluster API is installed.
  package func run() async throws {
    for kind in KubeKind.clusterAPI {
      while (try? await client.list(kind, in: namespace).objects) == nil {
        try await Task.sleep(for: .milliseconds(200))
      }
    }
    do {
      try await withThrowingTaskGroup(of: Void.self) { group in
        for kind in KubeKind.clusterAPI {
          group.addTask { [client, namespace] in
            for try await event in client.watch(kind, in: namespace) { await self.take(event) }
          }
        }
        group.addTask { try await self.work() }
        try await group.next()
        group.cancelAll()
      }
    } catch {
      failure = error
      throw error
    }
  }

  /// Waits until there is nothing left to do.
  ///
  /// - Throws: what has ended them.
  package func rest() async throws {
    while !due.isEmpty || !busy.isEmpty {
      if let failure { throw failure }
      try await Task.sleep(for: settings.pause)
    }
  }

  /// Waits until they have observed and reconciled the current version of every object. Unlike `rest`, this includes changes whose watch
  /// events have not arrived yet.
  package func waitUntilReconciled() async throws {
    try await waitUntil("the controllers have reconciled every object") {
      if let failure { throw failure }
      guard let observed = reconciledVersions else { return false }
      return try await storedVersions() == observed && reconciledVersions == observed
    }
  }

  /// Lets them see the writes of several requests together, so that what follows does not depend on the time between the requests.
  package func observeTogether(_ writes: @Sendable () async throws -> Void) async throws {
    isHeld = true
    defer { isHeld = false }
    try await writes()
    try await waitUntil("the controllers have observed every object") {
      if let failure { throw failure }
      return try await storedVersions() == observedVersions
    }
  }

  /// The resource versions by UID, as the API server has them.
  private func storedVersions() async throws -> [String: Int] {
    var stored: [String: Int] = [:]
    for kind in KubeKind.clusterAPI {
      for object in try await client.list(kind, in: namespace).objects { stored[object.uid] = object.version }
    }
    return stored
  }

  private var observedVersions: [String: Int] {
    Dictionary(objects.values.flatMap(\.values).map { ($0.uid, $0.version) }, uniquingKeysWith: max)
  }

  /// Nil while there is work.
  private var reconciledVersions: [String: Int]? { due.isEmpty && busy.isEmpty ? observedVersions : nil }

  private func work() async throws {
    try await withThrowingDiscardingTaskGroup { group in
      while true {
        for cluster in due.subtracting(busy).prefix(isHeld ? 0 : max(0, 32 - busy.count)) {
          due.remove(cluster)
          busy.insert(cluster)
          group.addTask { await self.look(at: cluster) }
        }
        try await Task.sleep(for: settings.pause)
      }
    }
  }

  // MARK: What is known

  private func take(_ event: Watch.Event) {
    switch event {
    case .changed(let object): take(object)
    case .deleted(let object):
      for (cluster, known) in objects {
        guard let old = known[object.description], object.uid.isEmpty || object.uid == old.uid else { continue }
        gone.insert(old.uid)
        objects[cluster]?[object.description] = nil
        haveChanged(cluster)
      }
      if !object.uid.isEmpty { gone.insert(object.uid) }
    default: return
    }
  }

  /// An answer can be newer than what the watch tells, and older too.
  private func take(_ object: KubeObject) {
    guard !gone.contains(object.uid) else { return }
    let cluster = "\(object.namespace ?? "")/\(object.cluster ?? "")"
    let known = objects[cluster]?[object.description]
    guard known?.uid != object.uid || known?.version ?? 0 < object.version else { return }
    if known?.uid != object.uid || known?.metadata.annotations != object.metadata.annotations {
      touched.insert(object.uid)
    }
    objects[cluster, default: [:]][object.description] = object
    haveChanged(cluster)
  }

  /// Those without a label can belong to any cluster of the namespace.
  private func haveChanged(_ cluster: String) {
    due.formUnion(cluster.hasSuffix("/") ? objects.keys.filter { $0.hasPrefix(cluster) } : [cluster])
  }

  /// Its objects, and those without its label that they refer to: clusterctl's templates have some.
  private func members(of cluster: String) -> [KubeObject] {
    let own = (objects[cluster] ?? [:]).values
    let others = (objects[cluster.prefix { $0 != "/" } + "/"] ?? [:]).values
    let references = others.isEmpty ? "" : own.map(\.spec.text).joined()
    return (own + others.filter { references.contains("\"name\":\"\($0.name)\"") }).sorted {
      $0.description < $1.description
    }
  }

  // MARK: What is done

  private func look(at cluster: String) async {
    defer { busy.remove(cluster) }
    if settings.isLagging() {
      due.insert(cluster)
      return
    }
    let members = members(of: cluster)
    await collectGarbage(members)
    let pass = ClusterPass(members, cloud, settings, touched: touched)
    if let pass, pass.cluster.spec.paused != true { touched.subtract(members.map(\.uid)) }
    // Nothing is done to what another one has changed meanwhile.
    var versions = Dictionary(uniqueKeysWithValues: members.map { ($0.uid, $0.resourceVersion) })
    for change in pass?.changes ?? [] {
      do { try await perform(change, &versions) } catch { due.insert(cluster) }
    }
    if pass?.isWaiting == true { due.insert(cluster) }
  }

  private func perform(_ change: ClusterPass.Change, _ versions: inout [String: String]) async throws {
    switch change {
    case .create(let object): take(try await client.create(object, isRepeatable: true))
    case .delete(let object):
      try await client.delete(object.kind, object.name, in: object.namespace, uid: object.uid)
    case .patch(let object, let below, var fields):
      fields.metadata.resourceVersion = versions[object.uid].map { .string($0) } ?? .null
      let changed = try await client.patch(object.kind, object.name, in: object.namespace, below: below, fields)
      versions[object.uid] = changed.resourceVersion
      take(changed)
    }
  }

  /// Deletes what belongs only to objects that are gone, also of a paused cluster.
  private func collectGarbage(_ members: [KubeObject]) async {
    let known = Set(members.map(\.uid))
    for object in members where !object.isBeingDeleted && !object.owners.isEmpty {
      guard !object.owners.contains(where: { known.contains($0.uid.string ?? "") }) else { continue }
      var isOwned = false
      for owner in object.owners {
        let kind = KubeKind(owner.apiVersion.string ?? "", owner.kind.string ?? "")
        do {
          let found = try await client.get(kind, owner.name.string ?? "", in: object.namespace)
          isOwned = isOwned || .string(found.uid) == owner.uid
        } catch let error as EaselError { isOwned = isOwned || error.code != "NotFound" } catch { return }
      }
      if !isOwned { _ = try? await client.delete(object.kind, object.name, in: object.namespace, uid: object.uid) }
    }
  }
}

extension KubeObject {
  fileprivate var version: Int { Int(resourceVersion) ?? 0 }
  fileprivate var cluster: String? {
    if kind == .cluster { return name }
    return json.metadata.labels["cluster.x-k8s.io/cluster-name"].string ?? json.spec.clusterName.string
  }
}
