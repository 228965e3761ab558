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
