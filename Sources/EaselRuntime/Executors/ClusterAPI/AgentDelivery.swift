import EaselAgentProtocol
import EaselClusterAgent
import EaselContent
import EaselFiles
import EaselEngine
import EaselClusterAPI
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess

extension SiteTask {
  static let deliverAgent = finding(.deliverAgent) { cluster, run, input in
    guard var agent = input.agent, let definition = agent.definition else { return PackResult() }
    let client = try KubeClient(cluster.own())
    let grows = try run.operation()?.buildsCluster == true
    agent.image = cluster.cluster.spec.infrastructure?.agentImage ?? ""
    let blueprint = try await writeDefinition(agent, definition, to: cluster, run)
    var result = PackResult()
    var shell: HostShell?
    do {
      if agent.image.isEmpty { shell = try await shellForUpload(to: cluster, run) }
    } catch  where grows && (error as? EaselError)?.isPassing != true {
      // The site can do the agent's part of a creation.
      result.obstacle = DurableTask.Failure(error).message
    }
    if let shell {
      result.image = try await upload(
        through: shell, to: cluster, needsHelm: definition.allAddOns.contains { $0.chart != nil }, run)
      agent.image = result.image
    } else {
      try await cluster.applyHostPod(image: nil)
    }
    // Before the agent starts, so that it begins with the machines: add-ons may wait for workers.
    if let resource = try await AppliedDefinition.resource(of: blueprint.name, in: client),
      try grows || AppliedDefinition(of: resource) == nil
    {
      var applied = AppliedDefinition(blueprint)
      // Another build would generate other objects.
      applied.hasPendingPools = grows && agent.image.contains(Build.current.digest) ? true : nil
      try await applied.write(to: resource, withSpec: grows, in: client)
    }
    guard shell != nil else { return result }
    try await Applying(client).apply(manifests(cluster, agent, definition).filter { $0.kind == .deployment })
    try await run.wait(seconds: 600, advice: "see why: kubectl describe pods -n \(ClusterResource.namespace)") {
      try await client.get(.deployment, "easel-agent", in: ClusterResource.namespace).waitingReason.map {
        "the agent: \($0)"
      }
    }
    return result
  }

  private static func shellForUpload(to cluster: ControllerCluster, _ run: SiteTaskRun) async throws -> HostShell {
    let planes = try await KubeClient(cluster.own()).list(.node, labels: "node-role.kubernetes.io/control-plane")
      .objects
    guard Set(planes.map(\.status.nodeInfo.architecture)) == [.string(Pull.ownArchitecture)] else {
      throw EaselError(
        .refused, .notApplicable, "this program is for \(Pull.ownArchitecture), and the control planes are not",
        advice: "run \(easel: "content push REGISTRY") on a machine of their architecture, and set agentImage")
    }
    return try await HostShell(cluster, run)
  }

  /// - Returns: the image's name.
  private static func upload(
    through shell: HostShell, to cluster: ControllerCluster, needsHelm: Bool, _ run: SiteTaskRun
  ) async throws -> String {
    // A later version of the profile may have charts.
    let helm = needsHelm ? try await Self.helm(run) : try? await Self.helm(run)
    let (name, folder) = (AgentImage.name(withHelm: helm != nil), try TemporaryFolder())
    defer { withExtendedLifetime((helm, folder)) {} }
    let path = "\(folder.path)/agent.tar"
    let (size, sha256) = try await onOwnThread { try ProgramImage.write(to: path, name: name, helm: helm?.path) }
    try await cluster.applyHostPod(image: (name, sha256))
    run.show("uploading the agent's image (\(size >> 20) MiB)")
    try await shell.run(HostPod.receiveImage, [sha256], in: shell.pod(), input: path)
    return name
  }
}

extension ControllerCluster {
  /// Returns when the pods of an earlier definition are on their way out.
  func applyHostPod(image: (name: String, sha256: String)?) async throws {
    let client = try KubeClient(own())
    var set = try await client.apply(
      KubeObject(HostPod.daemonSet(for: cluster.spec.kubernetesVersion, image: image)), as: "easel", force: true)
    for _ in 0..<60 where image != nil && set.status.observedGeneration != set.metadata.generation {
      try await Task.sleep(for: .milliseconds(500))
      set = try await client.get(set.kind, set.name, in: set.namespace)
    }
  }

  /// Waits for the agent to apply the definition that it was started with.
  ///
  /// - Returns: false if the site must do that.
  func isAppliedByAgent(_ run: SiteTaskRun) async throws -> Bool {
    guard cluster.status.pivotedAt != nil, try run.operation()?.buildsCluster == true,
      case let client = try KubeClient(own()), try await client.runsAgent()
    else { return false }
    for _ in 0..<120 {
      guard
        let applied = try await AppliedDefinition.resource(of: cluster.name, in: client).flatMap(
          AppliedDefinition.init(of:)),
        applied.spec == cluster.spec
      else { return false }
      if applied.hasPendingPools == nil { return applied.isFromAgent }
      try await Task.sleep(for: .milliseconds(500))
    }
    return false
  }
}

extension KubeClient {
  func runsAgent() async throws -> Bool {
    try await find(.deployment, "easel-agent", in: ClusterResource.namespace)?.status.availableReplicas.int ?? 0 > 0
  }
}

extension SiteTaskRun {
  /// Polls until `problem` returns nil, and shows what it returns meanwhile.
  func wait(seconds: Int, advice: Advice, _ problem: () async throws -> String?) async throws {
    var progress = ProgressWait(limit: seconds, advice: advice) { show($0) }
    (progress.interval, progress.code) = (.milliseconds(500), .notHealthy)
    try await progress.wait(problem)
  }
}
