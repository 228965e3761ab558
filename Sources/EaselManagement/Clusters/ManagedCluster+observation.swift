import EaselClusterAPI
import EaselKube
import EaselModel

extension ManagedCluster {
  /// What both API servers say: this one of the machines, the cluster's own of its nodes.
  ///
  /// - Parameter own: the cluster's own API server, if that is known already.
  package func observe(own: KubeClient?) async throws -> ClusterObservation {
    guard let cluster = try await object() else {
      return ClusterObservation(apiHealthy: false, message: "the Cluster \(name) does not exist")
    }
    // Only a part of its objects may be here.
    if cluster.metadata.annotations[Journal.annotation] != .null {
      return ClusterObservation(apiHealthy: false, message: "the Cluster is being moved")
    }
    // One after another, so that they share a connection.
    let machines = try await client.list(served(Self.machine), in: namespace, labels: labels).objects
    let owners = try await inParallel([Self.controlPlane, Self.machineDeployment], atOnce: 1) {
      try await client.list(served($0), in: namespace, labels: labels).objects.filter { !$0.isBeingDeleted }
    }
    let waiting = machines.isEmpty ? [cluster] : machines.filter { $0.machinePhase != .running }
    let reports = (try? await infrastructure(of: waiting)) ?? [:]
    var seen = ClusterObservation(
      apiHealthy: false, message: reports[cluster.uid]?.failure ?? cluster.reason ?? "there is no control plane yet")
    let endpoint = cluster.spec.controlPlaneEndpoint
    if let host = endpoint.host.string, !host.isEmpty { seen.endpoint = "\(host):\(endpoint.port.int ?? 6443)" }
    if let own {
      do { try await observeNodes(in: own, &seen) } catch let error as EaselError { seen.message = error.message }
    }
    let after = owners.first?.first?.rolloutAfter
    seen.machines = machines.map {
      ClusterObservation.Machine($0, of: name, rolloutAfter: after, report: reports[$0.uid])
    }
    seen.certificates = machines.compactMap { ClusterObservation.Certificate($0) }
    seen.rollout = owners.joined().lazy.compactMap(\.rollout).first
    seen.wanted = ClusterObservation.Wanted(owners)
    return seen
  }

  /// The part that the cluster's own API server knows, in two requests.
  package func observeNodes(in own: KubeClient, _ observed: inout ClusterObservation) async throws {
    observed.nodes = try await own.list(.node).objects.map(ClusterObservation.Node.init)
    (observed.apiHealthy, observed.message) = (true, "")
    guard let object = try await AppliedDefinition.resource(of: name, in: own) else { return }
    let resource = try JSONWriter.encode(object.json).withUnsafeBytes {
      try JSONReader(texts: 64).decode(ClusterResource.Reading.self, from: $0)
    }
    (observed.addOns, observed.definition) = (resource.addOns, resource.spec)
    observed.appliedByAgent = (try? AppliedDefinition(of: object)).flatMap {
      $0.isFromAgent ? ClusterResource.Spec($0.spec) : nil
    }
  }

  /// Calls back whenever the Cluster changes, or its API server goes away or returns, until it is cancelled.
  package func watch(_ onChange: () async -> Void) async throws {
    var isListed = false
    for try await event in client.watch(
      try await served(Self.clusterKind), in: namespace, fields: "metadata.name=\(name)", metadataOnly: true)
    {
      if isListed { await onChange() }
      if event == .current { isListed = true }
    }
  }

  package func isSame(as other: ManagedCluster) -> Bool { client === other.client && name == other.name }
}

extension ClusterObservation.Node {
  fileprivate init(_ node: KubeObject) {
    self.init(
      name: node.name, ready: node.isReady,
      cordoned: node.spec.unschedulable == true, kubeletVersion: node.status.nodeInfo.kubeletVersion.string ?? "",
      bootID: node.status.nodeInfo.bootID.string)
  }
}

extension ClusterObservation.Machine {
  /// - Parameter rolloutAfter: when control planes must have been created, at the earliest.
  fileprivate init(
    _ machine: KubeObject, of cluster: String, rolloutAfter: Timestamp?, report: ManagedCluster.InfrastructureReport?
  ) {
    let labels = machine.metadata.labels
    let isControlPlane = labels["cluster.x-k8s.io/control-plane"] != .null
    let deployment = labels["cluster.x-k8s.io/deployment-name"].string
    let isOld = isControlPlane && rolloutAfter.map { machine.createdAt < $0 } ?? false
    let isOutdated = isOld || machine.conditions.contains { $0.type == "UpToDate" && $0.status == "False" }
    self.init(
      name: machine.name, role: isControlPlane ? .controlPlane : .worker,
      pool: isControlPlane ? nil : deployment.map { Cluster.pool(of: $0, in: cluster) }, phase: machine.machinePhase,
      version: machine.spec.version.string.flatMap(KubernetesVersion.init)
        ?? KubernetesVersion(major: 0, minor: 0, patch: 0),
      isUpToDate: !isOutdated && !machine.isBeingDeleted,
      providerID: machine.spec.providerID.string ?? report?.providerID,
      nodeName: machine.status.nodeRef.name.string)
    if phase != .running { waiting = report?.failure ?? machine.reason }
    if nodeName == nil, phase != .deleting { waitingSince = machine.createdAt }
    if let drain = machine.conditions.first(where: { $0.type == "Deleting" && $0.reason == "DrainingNode" }) {
      waitingSince = machine.status.deletion.nodeDrainStartTime.string.flatMap { Timestamp($0) }
      // "Drain not completed yet", then a line for each group of pods.
      let pods = (drain.message.string ?? "").split(separator: "\n").filter { $0.hasPrefix("* ") }.prefix(3).map {
        $0.dropFirst(2)
      }
      if !pods.isEmpty { waiting = pods.joined(separator: "; ") }
    }
  }
}

extension ClusterObservation.Certificate {
  /// Cluster API reads the one of a machine's API server; nil for a worker.
  fileprivate init?(_ machine: KubeObject) {
    guard let node = machine.status.nodeRef.name.string,
      let expiry = machine.status.certificatesExpiryDate.string.flatMap({ Timestamp($0) })
    else { return nil }
    self.init(node: node, name: "apiserver", expiresAt: expiry)
  }
}

extension ClusterObservation.Wanted {
  /// - Parameter owners: the control plane, and the MachineDeployments.
  fileprivate init?(_ owners: [[KubeObject]]) {
    guard let planes = owners.first?.first, let version = planes.spec.version.string.flatMap(KubernetesVersion.init)
    else { return nil }
    self.init(
      version: version, controlPlane: planes.spec.replicas.int ?? 1,
      deployments: owners.dropFirst().joined().map { Deployment(name: $0.name, replicas: $0.spec.replicas.int ?? 1) })
    templates = Dictionary(owners.joined().map { ($0.name, $0.json.templateNames) }) { $1 }
    renewsCertificates = planes.spec.rollout.before.certificatesExpiryDays == .null ? nil : true
  }
}

extension KubeObject {
  fileprivate var machinePhase: Machine.Phase {
    if isBeingDeleted { return .deleting }
    return switch json.status.phase.string {
    case "Running", "Updating": .running
    case "Failed": .failed
    case "Provisioning", "Provisioned": .provisioning
    default: .pending
    }
  }

  var createdAt: Timestamp {
    json.metadata.creationTimestamp.string.flatMap { Timestamp($0) } ?? .zero
  }

  /// Of a control plane; the second is of v1beta1.
  fileprivate var rolloutAfter: Timestamp? {
    (json.spec.rollout.after.string ?? json.spec.rolloutAfter.string).flatMap { Timestamp($0) }
  }

  /// What the controller of a control plane or a pool has still to do.
  fileprivate var rollout: String? {
    let status = json.status
    if status.observedGeneration != json.metadata.generation { return "\(reference) has not been reconciled yet" }
    let wanted = json.spec.replicas.int ?? 1
    let (current, all) = (
      // Of v1beta1.
      status.upToDateReplicas.int ?? status.updatedReplicas.int ?? 0, status.replicas.int ?? 0
    )
    if current == wanted, all == wanted { return nil }
    // "Scaling up from 1 to 3 replicas is blocked because:", then a line for each reason.
    let blocker = conditions.compactMap(\.message.string).compactMap {
      $0.split(separator: "is blocked because:\n").dropFirst().first
    }.first
    return blocker.map { "\(reference) is blocked: \(String($0).firstLine)" }
      ?? "\(reference) has \(current) of \(wanted) machines up to date"
  }

  /// What its controllers wait for: the first condition that is not met, in the order in which they are met.
  fileprivate var reason: String? {
    let order = [
      "Deleting", "InfrastructureReady", "BootstrapConfigReady", "ControlPlaneInitialized", "NodeHealthy", "Ready",
    ]
    for type in order {
      let isMet = type == "Deleting" ? "False" : "True"
      guard let condition = conditions.first(where: { $0.type == .string(type) }), condition.status != .string(isMet)
      else { continue }
      let words = (condition.message.string ?? "").firstLine
      return "\(type): \(words.isEmpty ? condition.reason.string ?? "" : words)"
    }
    return nil
  }
}
