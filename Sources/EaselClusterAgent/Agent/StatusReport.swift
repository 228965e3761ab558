import EaselKube
import EaselModel

/// What the agent needs to know about a node.
struct NodeState: Hashable, Sendable {
  var isReady: Bool
  var version: KubernetesVersion?

  init(_ node: KubeObject) {
    isReady = node.isReady
    version = node.status.nodeInfo.kubeletVersion.string.flatMap { KubernetesVersion($0) }
  }
}

/// The status of the cluster's custom resource.
struct StatusReport {
  private let resource: KubeObject
  private(set) var status: ClusterResource.Status

  /// - Parameters:
  ///   - problem: why the add-ons could not be looked at.
  ///   - machines: what came of applying sizes and version; nil where only a site can.
  init(
    spec: ClusterResource.Spec, resource: KubeObject, nodes: [NodeState], report: AddOns.Report?, problem: EaselError?,
    machines: Result<Void, EaselError>? = nil
  ) {
    self.resource = resource
    let previous = try? JSONWriter.encode(resource.status).withUnsafeBytes {
      try JSONReader(texts: 64).decode(ClusterResource.Status.self, from: $0)
    }
    let addOns = report?.addOns ?? previous?.addOns ?? []
    let healthy = addOns.count { $0.phase == .healthy }
    let version = nodes.compactMap(\.version).min()
    status = ClusterResource.Status(
      phase: problem == nil ? Self.phase(addOns) : .failed, version: version?.description ?? "",
      nodes: "\(nodes.count(where: \.isReady))/\(nodes.count)", healthyAddOns: "\(healthy)/\(addOns.count)",
      addOns: addOns, conditions: previous?.conditions ?? [],
      observedGeneration: Int64(resource.metadata.generation.int ?? 0))

    typealias Types = ClusterResource.ConditionType
    if let problem {
      set(Types.ready, .no, problem.code, problem.description)
    } else if let first = addOns.first(where: { $0.phase != .healthy }) {
      set(Types.ready, .no, "AddOn\(first.phase.rawValue)", "\(first.name): \(first.message)")
    } else {
      set(Types.ready, .yes, "AddOnsHealthy")
    }
    if let report {
      setList(Types.dataKept, report.kept, "LeftProfile", "name what may be deleted in spec.deleteData")
      if report.conflicts.isEmpty {
        setList(Types.drifted, report.drifted, "ChangedByOthers", "the layer's policy is to show it")
      } else {
        let advice = "repairs back off; name the field in the layer's ignoreFields, or set drift: show"
        set(Types.drifted, .yes, "Conflict", "\(report.conflicts.prefix(20).joined(separator: ", ")): \(advice)")
      }
    }
    switch machines {
    case nil:
      setWaitingForSite(spec, version, nodes.count)
      return
    case .success: set(Types.machinesApplied, .yes, "Applied")
    case .failure(let error): set(Types.machinesApplied, .no, error.code, error.description)
    }
    set(Types.waitingForSite, .no, "ManagesItself")
  }

  private static func phase(_ addOns: [ClusterObservation.AddOn]) -> ClusterResource.Status.Phase {
    let phases = Set(addOns.map(\.phase))
    if phases.contains(.failed) { return .failed }
    if !phases.isDisjoint(with: [.pending, .installing, .removing]) { return .installing }
    return phases.contains(.degraded) ? .degraded : .running
  }

  private mutating func setWaitingForSite(_ spec: ClusterResource.Spec, _ version: KubernetesVersion?, _ nodes: Int) {
    var changes: [String] = []
    if let version, version != spec.kubernetesVersion { changes.append("\(version) to \(spec.kubernetesVersion)") }
    let wanted = spec.nodeCounts
    if !wanted.contains(nodes) {
      changes.append("\(nodes) to \(nodes < wanted.lowerBound ? wanted.lowerBound : wanted.upperBound) nodes")
    }
    let type = ClusterResource.ConditionType.waitingForSite
    guard !changes.isEmpty else { return set(type, .no, "NothingToChange") }
    set(type, .yes, "SiteNeeded", changes.joined(separator: ", ") + ": only the cluster's site can change it")
  }

  private mutating func setList(_ type: String, _ places: [Place], _ reason: String, _ advice: String) {
    guard !places.isEmpty else { return set(type, .no, "None") }
    let names = places.prefix(20).map(\.description).joined(separator: ", ")
    set(type, .yes, reason, "\(names)\(places.count > 20 ? " and \(places.count - 20) more" : ""): \(advice)")
  }

  private mutating func set(_ type: String, _ state: Condition.Status, _ reason: String, _ message: String = "") {
    let old = status.conditions.first { $0.type == type }
    status.conditions.removeAll { $0.type == type }
    status.conditions.append(
      .init(
        type: type, status: state, reason: reason, message: message,
        lastTransitionTime: old.flatMap { $0.status == state ? $0.lastTransitionTime : nil } ?? .wallClock()))
  }

  /// Writes it if it differs from what is there.
  func write(to cluster: KubeClient) async throws {
    let json = try JSON(parsing: JSONWriter.encode(status)).omittingEmpty
    guard json != resource.status else { return }
    // In a merge patch only `null` removes a field.
    let removed = (resource.status.object ?? [:]).filter { json[$0.key] == .null }.mapValues { _ in JSON.null }
    let fields = (json.object ?? [:]).merging(removed) { new, _ in new }
    try await cluster.patch(
      resource.kind, resource.name, in: resource.namespace, below: "status", ["status": .object(fields)])
  }
}
