internal import EaselModel
internal import EaselPlans

/// The steps that give a cluster its agent, and wait for the add-ons that the agent installs. Clusters without an agent and without
/// add-ons go through none of them.
extension WorkflowStep {
  /// Only where a control plane lacks the image.
  static let packAgent = WorkflowStep(
    "pack-agent", "Pack the image of the cluster's agent",
    items: { state in
      state.keepsAddOns && state.needsAgentImage || !state.recorded("pack-agent").isEmpty ? Item.cluster(state) : []
    }, expected: \.expectsAgentImage,
    [
      Stage(
        name: "pack-agent", title: "packing the agent's image",
        isDone: { state, item in state.succeeded(item: item.name, stage: "pack-agent") },
        act: { _, _ in .task(TaskRequest(.packAgent, on: .site)) })
    ])

  /// Control planes need the agent's image, and all machines those of the add-ons.
  static let importImages = WorkflowStep(
    "import-images", "Import the images of add-ons",
    items: { state in
      guard state.keepsAddOns, state.agentImage != nil else { return [] }
      let known = state.recorded("import-images")
      return state.joinedMachines.filter {
        $0.status.phase != .deleting && (known.contains($0.name) || state.lacksImages($0))
      }.map { .machine($0) }
    }, lane: { state, _ in .parallel(state) }, expected: { $0.expectsAgentImage || $0.keepsAddOns && $0.grows },
    [
      Stage(
        name: "import-images", title: "importing the images of add-ons",
        skip: .item("its pods need the registries that the images name"),
        isDone: { state, item in state[item].map { !state.lacksImages($0) } ?? true },
        gate: { state, item in state.hostGate(item) },
        act: { state, item in state.importImages(item) })
    ])

  /// Also where only the definition has changed: the agent reports what it differs from.
  static let installAgent = WorkflowStep(
    "install-agent", "Give the definition to the cluster's agent",
    items: { $0.keepsAddOns ? Item.cluster($0) : [] }, expected: \.keepsAddOns,
    [
      Stage(
        name: "install-agent", title: "installing the cluster's agent",
        skip: .stage("the add-ons stay as they are until the next change"),
        isDone: { state, item in state.succeeded(item: item.name, stage: "install-agent") },
        act: { state, _ in state.installAgent() })
    ])

  /// One item for each layer, in the order of the profile, and for each that leaves it.
  static let installAddOns = WorkflowStep(
    "install-add-ons", "Install add-ons",
    items: { state in
      guard state.changesAddOns else { return [] }
      let wanted = state.addOns.map(\.name)
      let known = state.recorded("install-add-ons").union(state.cluster?.status.observed?.addOns?.map(\.name) ?? [])
      return (wanted + known.subtracting(wanted).sorted()).map { Item(name: $0) }
    }, lane: { state, _ in state.addOns.contains { $0.dependsOn != nil } ? .unlimited : .serial },
    expected: { $0.changesAddOns && !($0.addOns.isEmpty && $0.operation?.spec.verb == .createCluster) }, [.healthy])
}

extension Stage {
  /// The cluster's agent does the work; what it reports is all that is known here.
  fileprivate static let healthy = Stage(
    name: "healthy", title: "waiting for the add-on",
    skip: .item("the cluster's agent continues with the add-on without being waited for"), sticky: true,
    isDone: { state, item in
      guard let seen = state.cluster?.status.observed, let at = state.cluster?.status.observedAt,
        at > state.agentInstalledAt, let addOns = seen.addOns
      else { return false }
      let addOn = addOns.first { $0.name == item.name }
      guard let wanted = state.addOns.first(where: { $0.name == item.name }) else { return addOn == nil }
      return addOn?.phase == .healthy && addOn?.version == wanted.version
    },
    act: { state, item in
      let since = state.agentInstalledAt
      guard let seen = state.observation(after: since) else { return .blocked(.waiting("asking the cluster's agent")) }
      guard seen.apiHealthy else {
        return .blocked(
          state.waitFor("APINotAnswering", "the cluster's API does not respond: \(seen.message)", since: since))
      }
      guard let addOn = seen.addOns?.first(where: { $0.name == item.name }) else {
        return .blocked(state.waitFor("AgentSilent", "the cluster's agent has not reported it yet", since: since))
      }
      state.recheck()
      let message = addOn.message.isEmpty ? "" : ": \(addOn.message)"
      guard addOn.phase == .failed else { return .blocked(.waiting("\(addOn.phase.words)\(message)")) }
      return .blocked(Block("AddOnFailed", "failed\(message)", needsOperator: true))
    })
}

extension DecisionState {
  /// The layers that the cluster's agent installs.
  var addOns: [Profile.Layer] { before.profile?.spec.addOns ?? [] }

  /// Whether the cluster has an agent of its own, or is to have one.
  var keepsAddOns: Bool {
    guard let cluster else { return false }
    return !addOns.isEmpty || cluster.status.agent != nil || operation?.spec.verb == .upgradeAgent
      || operation?.spec.verb == .createCluster && agentImage != ""
  }

  /// Whether the running operation changes the add-ons, or what they are made of.
  var changesAddOns: Bool {
    guard keepsAddOns, let operation, let cluster else { return false }
    guard ![.createCluster, .changeProfile, .upgradeAgent].contains(operation.spec.verb) else { return true }
    guard let old = operation.spec.before else { return false }
    return old.profiles != cluster.spec.profiles || old.variables != cluster.spec.variables
  }

  /// In a new cluster, once every machine has begun to join: before that, the first control plane must issue their secrets.
  var canImportBesideJoins: Bool {
    isNewAndInitialized && agentImage != nil
      && machines.values.allSatisfy { $0.status.joinedAt != nil || !attempts(item: $0.name, stage: "join").isEmpty }
  }

  /// What the running operation has packed, else what the cluster has.
  fileprivate var agentImage: String? {
    let packed = cluster.flatMap { attempts(item: $0.name, stage: "pack-agent").last { $0.status.state == .succeeded } }
    return packed.flatMap(TaskDefinition.packAgent.result)?.image ?? cluster?.status.agent?.image
  }

  fileprivate var needsAgentImage: Bool {
    guard let image = cluster?.status.agent?.image, operation?.spec.verb != .upgradeAgent else { return true }
    // An agent before 1.0.0 would install a layer whatever its `onlyIf` says.
    if changesAddOns, let spec = cluster?.spec,
      before.profiles.composed(spec.profile, spec.addOnProfiles)?.spec.layers.contains(where: { $0.onlyIf != nil })
        == true
    {
      return true
    }
    if needsContentReader, cluster?.status.agent?.readsContent != true { return true }
    return standingControlPlanes.contains { $0.status.images?.contains(image) != true }
  }

  /// The agents of the first releases read neither layers with content nor add-on profiles.
  private var needsContentReader: Bool {
    addOns.contains { $0.content != nil } || cluster?.spec.addOnProfiles.isEmpty == false
  }

  fileprivate var expectsAgentImage: Bool { keepsAddOns && (needsAgentImage || lacking(.controlPlane) > 0) }

  /// When the running operation has given the agent its definition: what it reported before is old.
  fileprivate var agentInstalledAt: Timestamp {
    cluster.flatMap { attempts(item: $0.name, stage: "install-agent").last { $0.status.state == .succeeded } }?
      .status.finishedAt ?? operation?.status.startedAt ?? .zero
  }

  /// What the machine's host needs of the agent and the add-ons.
  private func images(for machine: Machine) -> [String] {
    let agent = machine.isControlPlane ? [agentImage].compactMap(\.self) : []
    return agent + (before.profile?.spec.images(values: cluster?.spec.variables ?? [:]).all ?? [])
  }

  /// Somebody who has brought a missing image to the site's content gives it to the hosts with the agent.
  func lacksImages(_ machine: Machine) -> Bool {
    let wanted = images(for: machine)
    if operation?.spec.verb == .upgradeAgent, !wanted.isEmpty, !succeeded(item: machine.name, stage: "import-images") {
      return true
    }
    return !Set(wanted).isSubset(of: machine.status.images ?? [])
  }

  fileprivate func importImages(_ item: Item) -> Act {
    guard let machine = self[item], let image = agentImage else { return .done }
    return request(
      .importImages, AgentInput(agent: ClusterAgentSpec(image: image, images: images(for: machine))), on: machine)
  }

  fileprivate func installAgent() -> Act {
    guard let cluster, let image = agentImage, var agent = agent(image) else { return .done }
    agent.skipsWait = addOns.isEmpty && operation?.spec.verb != .upgradeAgent ? true : nil
    guard let speaker = speaker() else {
      return .blocked(Block("NoControlPlane", "no control-plane machine is available"))
    }
    let secrets = (agent.definition?.masked ?? []).map { ObjectReference(cluster).secret(Cluster.variableSecret + $0) }
    return request(.installAgent, AgentInput(agent: agent), on: speaker, secrets: secrets)
  }

  /// The agent with all that it is to keep; nil where the profile is not known.
  func agent(_ image: String) -> ClusterAgentSpec? {
    guard let cluster, let composed = before.profile else { return nil }
    let profile = before.profiles.first(cluster.spec.profile) ?? composed
    let masked = composed.spec.variables.filter(\.masked).map(\.name).filter(cluster.maskedValues.contains)
    var definition = ClusterAgentSpec.Definition(
      cluster: cluster.spec, profile: profile.spec, deleteData: operation?.spec.deletesData ?? [], masked: masked)
    definition.merged = mergedDefinition
    let others = cluster.spec.addOnProfiles.compactMap { before.profiles.first($0)?.spec }
    definition.addOnProfiles = others.isEmpty ? nil : others
    definition.readsContent = needsContentReader ? true : cluster.status.agent?.readsContent
    return ClusterAgentSpec(image: image, definition: definition)
  }
}
