import EaselContent
import EaselFiles
import EaselKube
import EaselModel
import EaselPlans
import EaselProcess
import Glibc

/// Runs scripts on a control plane in controller mode, by `kubectl exec` in its `HostPod`.
struct HostShell: Sendable {
  private let client: KubeClient
  private let kubectl: TemporaryProgram
  private let kubeconfig: MemoryFile
  private let cache: TemporaryFolder

  init(_ cluster: ControllerCluster, _ run: SiteTaskRun) async throws {
    client = try KubeClient(cluster.own())
    kubectl = try await run.program { try $0.kubectl(for: cluster.cluster.spec.kubernetesVersion) }
    (kubeconfig, cache) = (try cluster.kubeconfigFile(), try TemporaryFolder())
  }

  /// A pod that runs; another one each time, so that a retry can avoid a broken machine.
  func pod() async throws -> String {
    for _ in 0..<120 {
      let pods = try await client.list(.pod, in: ClusterResource.namespace, labels: HostPod.selector).objects
      // The pods of a deleted node stay Ready for a minute.
      let nodes = try await client.list(.node, labels: "node-role.kubernetes.io/control-plane").objects.filter(
        \.isUsable
      ).map(\.metadata.name)
      if let pod = pods.filter({ $0.isUsable && nodes.contains($0.spec.nodeName) }).randomElement() { return pod.name }
      try await Task.sleep(for: .seconds(1))
    }
    throw EaselError(
      .failed, .notHealthy, "no pod of the DaemonSet \(HostPod.name) runs",
      advice: "see why: kubectl describe daemonset,pods -n \(ClusterResource.namespace)")
  }

  /// - Parameters:
  ///   - input: the path of a file on this machine.
  ///   - output: the same; it is replaced.
  func run(_ script: String, _ arguments: [String] = [], in pod: String, input: String? = nil, output: String? = nil)
    async throws
  {
    let source = open(input ?? "/dev/null", O_RDONLY | O_CLOEXEC)
    let sink = open(output ?? "/dev/null", O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
    defer { _ = (close(source), close(sink)) }
    guard source >= 0, sink >= 0 else {
      throw EaselError(
        .failed, .fileNotWritten, "opening \(output ?? input ?? ""): \(String(cString: strerror(errno)))")
    }
    let options = [
      "--kubeconfig", kubeconfig.path, "--cache-dir=\(cache.path)", "--namespace", ClusterResource.namespace,
    ]
    var launch = ChildProcess.Launch(
      [kubectl.path, "exec", "--stdin=\(input != nil)", pod] + options + ["--"] + HostPod.shell + [script, "sh"]
        + arguments)
    (launch.input, launch.output, launch.errors) = (.descriptor(source), .descriptor(sink), .pipe)
    let child = try ChildProcess(launch)
    // A connection to a machine that has lost its power never ends.
    let timeout = Task {
      try? await Task.sleep(for: .seconds(1800))
      child.signal(SIGKILL)
    }
    defer { timeout.cancel() }
    let errors = try await child.errors?.text() ?? ""
    guard case let status = await child.wait(), status != .exited(0) else { return }
    let reason = errors.split(whereSeparator: \.isNewline).suffix(3).joined(separator: "; ")
    throw DurableTask.Failure(
      code: "CommandFailed", message: "in the pod \(pod): \(reason.isEmpty ? "\(status)" : reason)", retryable: true)
  }
}

extension ControllerCluster {
  /// Other programs read it as a file.
  func kubeconfigFile() throws -> MemoryFile {
    guard let file = MemoryFile(Array((ownKubeconfig?.text ?? "").utf8)) else {
      throw EaselError(.failed, .outOfMemory, "there is no memory for the kubeconfig of \(cluster.name)")
    }
    return file
  }
}

extension SiteTaskRun {
  /// A program of the site's content, which is downloaded if necessary.
  func program(_ find: @escaping @Sendable (ProfileSources) throws -> TemporaryProgram) async throws -> TemporaryProgram
  {
    guard let site = try store.read({ try $0.objects(Site.self).first }) else {
      throw EaselError(.failed, .siteMissing, "the store contains no site")
    }
    do {
      return try await onOwnThread {
        let sources = try ProfileSources(
          of: site, folder: directory.contentFolder(of: site), trust: TrustList(state: directory.path), stores: true)
        sources.log = { log($0) }
        return try find(sources)
      }
    } catch let error as EaselError where error.is(.downloadFailed, .contentBusy) {
      throw DurableTask.Failure(code: error.code, message: error.description, retryable: true)
    }
  }
}
