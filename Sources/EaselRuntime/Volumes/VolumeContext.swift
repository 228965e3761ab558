import EaselAgentProtocol
import EaselHostPlan
import EaselHosts
import EaselModel
import EaselPlans
import EaselProcess
import EaselStore

/// What the tasks about a volume need of the site and of their host.
struct VolumeContext: Sendable {
  let run: TaskRun
  let site: Site
  let client: AgentClient

  init(_ run: TaskRun) async throws {
    guard let site = try run.store.read({ try $0.objects(Site.self).first }) else {
      throw EaselError(.failed, .siteMissing, "the store contains no site")
    }
    self.run = run
    self.site = site
    client = try await run.session.client()
  }

  var directory: StateDirectory { run.backups.directory }
  var access: HostAccess { run.session.ways }
  var fence: Fence { run.fence }

  /// The names of the targets that get new backups.
  var targets: [String] { site.spec.backupTargets?.map(\.description) ?? [VolumeBackup.siteTarget] }

  /// A host that has left its cluster still has its copies.
  func hostsWithCopies(writes: Bool) throws -> [Host] {
    let (hosts, machines) = try run.store.read { (try $0.objects(Host.self), try $0.objects(Machine.self)) }
    let current = Host.keepingCopies(among: hosts, machines: machines)
    let others = writes ? [] : hosts.filter { $0.takesChanges && !current.contains($0) }
    guard current.count + others.count > 0 else {
      throw EaselError(
        .failed, .targetFailed, "no control plane responds that is a real machine other than the site's own")
    }
    return current + others
  }

  func start(_ action: VolumeRequest.Action) async throws -> VolumeSession {
    try await VolumeSession(VolumeRequest(action, fence: fence), over: client.transport)
  }

  @discardableResult
  func ask<Reply: Decodable>(_ action: VolumeRequest.Action, _ type: Reply.Type) async throws -> Reply {
    try await start(action).reply(type)
  }

  func open(_ target: String, writes: Bool) async throws -> [VolumeTarget] {
    try await onOwnThread { try VolumeTarget.open(target, writes: writes, self) }
  }

  /// Brings restic into the host's content store.
  func restic(for cluster: ObjectReference, key: BackupKey?) async throws -> Restic {
    let key = try RepositoryKey(of: cluster, backupKey: key, state: directory.path)
    return try await restic(on: run.host, client: client, key: key)
  }

  /// The same on the other members of the cluster that respond and have this hostname.
  func restics(onHostsNamed hostname: String, key: RepositoryKey) async throws -> [Restic] {
    var found: [Restic] = []
    for host in try run.store.read({ try $0.objects(Host.self) })
    where host.uid != run.host.uid && host.status.cluster == run.host.status.cluster && host.status.phase == .ready
      && host.status.inventory?.hostname == hostname
    {
      found.append(try await restic(on: host, client: access.client(for: host), key: key))
    }
    return found
  }

  private func restic(on host: Host, client: AgentClient, key: RepositoryKey) async throws -> Restic {
    let arch = ContentIndex.architecture(of: host.status.inventory?.architecture)
    guard let item = run.content.index.restic(arch: arch), let path = try run.content.file(sha256: item.sha256) else {
      let version = try run.store.read { try $0.objects(Cluster.self).first { $0.uid == run.task.scope } }?.spec
        .kubernetesVersion
      let name = version?.description ?? "VERSION"
      throw EaselError(
        .failed, .contentMissing, "the site's content lacks restic",
        advice: site.spec.downloads == .forbid ? .carry(name) : "fetch it: \(easel: "content pull \(name)")")
    }
    let program = ContentReference(sha256: item.sha256, size: item.size, name: item.path)
    _ = try await ContentPush(client).push([ContentPush.File(program, path: path)])
    return Restic(context: self, client: client, program: program, key: key)
  }
}
