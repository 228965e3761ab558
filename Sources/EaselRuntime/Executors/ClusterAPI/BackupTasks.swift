import EaselEngine
import EaselHosts
import EaselContent
import EaselKube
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
        let ready = try? await client.list(.pod, labels: providers).objects.count(where: \.isUsable)
      else { return "waiting for the API server with the backup's data" }
      return ready >= count ? nil : "\(ready) of \(count) providers run"
    }
  }

  /// A task that a schedule starts. It does not wait for a cluster that is down, which would hold up the others.
  static func background<Input, Output>(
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
