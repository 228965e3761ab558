import EaselClusterAPI
import EaselClusterAgent
import EaselContent
import EaselKube
import EaselManagement
import EaselModel
import EaselPlans
import EaselProcess
import EaselYAML

/// The layers of a cluster's profile in controller mode.
///
/// The cluster's agent installs them. Before the pivot, and where no agent runs, the engine does the agent's work
/// until the layers are healthy. Both follow the same definition in the cluster, and its lease says who works.
extension SiteTask {
  static let installNetwork = controller(.installNetwork) { cluster, run, input in
    try await install(cluster, run, input) { $0.kind == .network }
  }

  static let installAddOns = controller(.installAddOns) { cluster, run, input in
    try await install(cluster, run, input) { _ in true }
    // One of them may be an autoscaler.
    if case let blueprint = try cluster.blueprint(), blueprint.needsAutoscaler, cluster.cluster.status.pivotedAt != nil
    {
      try await cluster.objects().applyAutoscaler(of: blueprint)
    }
  }

  private static func install(
    _ controller: ControllerCluster, _ run: SiteTaskRun, _ input: AgentInput,
    until isAwaited: @escaping @Sendable (Profile.Layer) -> Bool
  ) async throws {
    guard let agent = input.agent, let definition = agent.definition else { return }
    let client = try KubeClient(controller.own())
    let blueprint = try await writeDefinition(agent, definition, to: controller, run)
    let wanted = definition.addOns.filter(isAwaited)
    let needsDNS = controller.cluster.status.pivotedAt == nil
    if try await client.runsAgent() { return try await follow(wanted, of: blueprint, needsDNS: needsDNS, client, run) }
    let helm = definition.allAddOns.contains { $0.chart != nil } ? try await helm(run) : nil
    let kubeconfig = try controller.kubeconfigFile()
    defer { withExtendedLifetime((helm, kubeconfig)) {} }
    var worker = ClusterAgent(client, name: controller.cluster.name, identity: "easel-site-\(run.task.uid)") {
      run.log($0)
    }
    worker.helmEnvironment = ["KUBECONFIG": kubeconfig.path]
    worker.helmProgram = helm?.path
    try await withThrowingTaskGroup(of: Void.self) { [worker] group in
      group.addTask { try await worker.run() }
      group.addTask {
        try await follow(wanted, of: blueprint, needsDNS: needsDNS, client, run)
      }
      defer { group.cancelAll() }
      try await group.next()
    }
  }

  /// Applies all that the agent reads, and the agent itself if it has an image.
  static func writeDefinition(
    _ agent: ClusterAgentSpec, _ definition: ClusterAgentSpec.Definition, to controller: ControllerCluster,
    _ run: SiteTaskRun
  ) async throws -> Blueprint {
    let client = try KubeClient(controller.own())
    let blueprint = try await controller.pinnedBlueprint(renews: false)
    try await CredentialConsumers(in: client) { run.log($0) }.write(
      controller.configuration(of: definition.addOns, blueprint))
    var objects = try manifests(controller, agent, definition)
    // After the hand-over, the sizes and the version in the cluster count: its agent would apply older ones.
    if let resource = try await AppliedDefinition.resource(of: blueprint.name, in: client),
      try AppliedDefinition(of: resource) != nil,
      let index = objects.firstIndex(where: { $0.kind == resource.kind })
    {
      for field in AppliedDefinition.machineFields {
        objects[index].json.spec[field] = resource.spec[field]
      }
    }
    try await Applying(client).apply(objects.filter { $0.kind == .namespace })
    for content in definition.allAddOns.compactMap(\.content) {
      for part in AgentManifests.parts(of: content, try run.directory.layers.bytes(of: content)) {
        try await Applying(client).apply([KubeObject(part)])
      }
    }
    try await Applying(client).apply(objects)
    return blueprint
  }

  static func helm(_ run: SiteTaskRun) async throws -> TemporaryProgram { try await run.program { try $0.helm() } }

  static func manifests(
    _ controller: ControllerCluster, _ agent: ClusterAgentSpec, _ definition: ClusterAgentSpec.Definition
  ) throws -> [KubeObject] {
    var cluster = controller.cluster
    cluster.spec = definition.cluster
    let profile = Profile(
      metadata: Metadata(name: definition.cluster.profile.name, uid: "profile", createdAt: .zero),
      spec: definition.profile)
    let manifests = try AgentManifests.render(
      cluster: cluster, profile: profile, addOnProfiles: definition.addOnProfiles ?? [],
      variables: controller.maskedValues, image: agent.image,
      isUploaded: definition.cluster.infrastructure?.agentImage == nil)
    let objects = try manifests.flatMap { text in
      try YAMLReader.documents(bytes: Array(text.utf8), file: "the agent's manifests").flatMap { document in
        document.root.json.listed.map { KubeObject($0) }
      }
    }
    return agent.image.isEmpty ? objects.filter { $0.kind != .deployment } : objects
  }

  /// Waits until the agent says that all of these layers are healthy, and a node can run pods.
  private static func follow(
    _ layers: [Profile.Layer], of cluster: Blueprint, needsDNS: Bool, _ client: KubeClient, _ run: SiteTaskRun
  ) async throws {
    let kind = KubeKind(ClusterResource.apiVersion, ClusterResource.kind)
    let advice: Advice = "see the pods with: \(easel: "kubeconfig \(cluster.name)"), then kubectl get pods -A"
    try await run.wait(seconds: run.task.spec.timeLimitSeconds, advice: advice) {
      let resource = try await client.get(kind, cluster.name, in: ClusterResource.namespace)
      // What it reports of an earlier definition does not count.
      let isCurrent = resource.status.observedGeneration == resource.metadata.generation
      let seen = isCurrent ? resource.status.addOns.array ?? [] : []
      var left = layers.compactMap { layer -> String? in
        let addOn = seen.first { $0.name == .string(layer.name) }
        if addOn?.phase == "Healthy", addOn?.version == .string(layer.version) { return nil }
        let message = addOn?.message.string ?? ""
        return "\(layer.name) is \(addOn?.phase.string ?? "Pending")" + (message.isEmpty ? "" : ": \(message)")
      }
      let nodes = try await client.list(.node).objects
      left += [NodeReadiness.problem(nodes, cloudProvider: cluster.environment.cloudProvider)].compactMap(\.self)
      // After the pivot, the providers in the cluster resolve their environment through it.
      if left.isEmpty, needsDNS, let problem = await ComponentHealth(of: client, after: nil).dns?.problem {
        left = [problem]
      }
      return left.isEmpty ? nil : left.joined(separator: "; ")
    }
  }
}
