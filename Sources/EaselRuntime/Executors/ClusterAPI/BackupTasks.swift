import EaselClusterAPI
import EaselEngine
import EaselHosts
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans

extension SiteTask {
  static let saveSnapshot = background(.saveSnapshot) { cluster, run in
    let (shell, folder) = (try await HostShell(cluster, run), BackupFolder(directory: run.directory))
    let (pod, name) = (try await shell.pod(), BackupResult.name(for: cluster.cluster.name, at: .wallClock()))
    do {
      let size = try await folder.take(name) { file, path in
        try await shell.run(HostPod.printBackup[file] ?? "false", in: pod, output: path)
      }
      try folder.accept(name, kubeconfig: cluster.ownKubeconfig)
      return BackupResult(backup: name, backupBytes: Quoted(size))
    } catch {
      folder.remove(name)
      throw error
    }
  }

  static let restoreSnapshot = controller(.restoreSnapshot) { cluster, run, _ in
    let (client, providers) = (try KubeClient(cluster.own()), "cluster.x-k8s.io/provider")
    // Only the backup has them.
    if try await client.list(.deployment, labels: providers).objects.isEmpty {
      let (folder, name) = (
        BackupFolder(directory: run.directory), try run.operation()?.spec.arguments?["from"]?.name ?? ""
      )
      let shell = try await HostShell(cluster, run)
      try await cluster.applyHostPod(image: nil)
      defer { folder.removeDecrypted(name) }
      if let tool = try await cluster.restoreTool(run) {
        defer { withExtendedLifetime(tool) {} }
        try await shell.run(HostPod.receiveRestoreTool, in: shell.pod(), input: tool.path)
      }
      run.show("uploading \(name)")
      try await shell.run(
        HostPod.restoreSnapshot, [cluster.cluster.name], in: shell.pod(), input: folder.decrypt(name)[0].path)
    }
    // The status of their Deployments is the backup's, so their pods are counted.
    try await run.wait(seconds: 900, advice: "see why: kubectl get pods -A") {
      guard let count = try? await client.list(.deployment, labels: providers).objects.count, count > 0,
        let ready = try? await client.list(.pod, labels: providers).objects.count(where: \.isReady)
      else { return "waiting for the API server with the backup's data" }
      return ready >= count ? nil : "\(ready) of \(count) providers run"
    }
  }

  static let saveObjects = background(.saveObjects) { cluster, run in
    try await cluster.saveObjects(in: run.store)
    return NoResult()
  }

  static let reclaimMachines = controller(.reclaimMachines) { cluster, run, _ in
    let home = try await ManagementCluster(cluster.management(), name: "the management cluster")
    let objects = ManagedCluster(cluster.cluster.name, in: cluster.namespace, on: home.client)
    if try await objects.object().map({ $0.spec.paused == true }) ?? true {
      do {
        // A cluster that still works would replace its machines, and knows them best.
        try await cluster.objects().setPaused(true)
        try await cluster.saveObjects(in: run.store)
      } catch let error as EaselError { run.log("using the site's last copy of the objects: \(error.message)") }
      var copy = try cluster.savedObjects(in: run.store)
      for (id, deployment) in try await cluster.deployments(of: copy) where deployment != copy.deployments[id] {
        run.log("\(id) is left alone: it has been deployed again since")
        copy.remove(providerID: id)
      }
      try await objects.update(cluster.companions())
      try await copy.create(on: home)
    }
    try await objects.deleteMachines(within: run.task.spec.timeLimitSeconds) { run.show($0) }
  }

  /// A task that a schedule starts. It does not wait for a cluster that is down, which would hold up the others.
  private static func background<Input, Output>(
    _ task: TaskDefinition<Input, Output>,
    _ perform: @escaping @Sendable (ControllerCluster, SiteTaskRun) async throws -> Output
  ) -> SiteTask {
    finding(task) { cluster, run, _ in
      do { return try await ConcurrencyLimit.background.run { try await perform(cluster, run) } } catch let error
        as EaselError
      {
        throw DurableTask.Failure(error, isRetryable: error.isPassing)
      }
    }
  }
}

extension ControllerCluster {
  /// Nil where etcd's own etcdctl can restore.
  func restoreTool(_ run: SiteTaskRun) async throws -> TemporaryProgram? {
    let version = cluster.spec.kubernetesVersion
    return version.knownMinor.etcd.hasPrefix("3.5") ? nil : try await run.program { try $0.etcdutl(for: version) }
  }
}

/// The copy is one of the cluster's secrets, so it is in the site's backups and is deleted with the cluster.
extension ControllerCluster {
  private var copyName: String { ObjectReference(cluster).secret("objects") }

  fileprivate func saveObjects(in store: any SiteStore) async throws {
    var copy = try await ObjectCopy(of: cluster.name, in: namespace, on: ManagementCluster(own(), name: cluster.name))
    copy.deployments = try await deployments(of: copy)
    let text = Secret(String(decoding: try JSONWriter.encode(copy), as: UTF8.self))
    try store.write(epoch: nil) { writer in
      if try writer.record(.cluster, uid: cluster.uid) != nil { try writer.setSecret(copyName, text, expiresAt: nil) }
    }
  }

  fileprivate func savedObjects(in store: any SiteStore) throws -> ObjectCopy {
    guard let text = try store.read({ try $0.secret(copyName) })?.text else {
      throw EaselError(.notFound, .noObjects, "the site has no copy of the Cluster API objects of \(cluster.name)")
    }
    return try Array(text.utf8).withUnsafeBytes { try JSONReader(texts: 64).decode(ObjectCopy.self, from: $0) }
  }

  fileprivate func deployments(of copy: ObjectCopy) async throws -> [String: String] {
    try await ask { blueprint, api in
      try copy.providerIDs.reduce(into: [:]) {
        $0[$1] = try blueprint.environment.machineQueries.deployment(of: $1, api)
      }
    }
  }
}
