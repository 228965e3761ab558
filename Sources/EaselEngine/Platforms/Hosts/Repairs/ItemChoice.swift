package import EaselModel
internal import EaselPlans

/// The differences that a person has chosen to restore or accept. It travels in the arguments of an intent.
package struct ItemChoice: Sendable {
  package static let keys: Set<String> = ["item", "force", "expecting"]

  /// Empty for all.
  package var names: [String] = []
  /// Whether they are restored although data may depend on them.
  package var isForced = false
  /// The `fingerprint` of the plan that the person has read.
  package var expecting: String?

  package init(names: [String] = [], isForced: Bool = false) {
    self.names = names
    self.isForced = isForced
  }

  package init(_ arguments: [String: String]) {
    names = arguments["item"]?.split(separator: "\n", omittingEmptySubsequences: false).map(String.init) ?? []
    isForced = arguments["force"] != nil
    expecting = arguments["expecting"]
  }

  package var arguments: [String: String] {
    [
      "item": names.isEmpty ? nil : names.joined(separator: "\n"), "force": isForced ? "true" : nil,
      "expecting": expecting,
    ]
    .compactMapValues(\.self)
  }

  /// As they follow a command.
  package var options: String { names.map { " --item \($0.shellWord)" }.joined() + (isForced ? " --force" : "") }

  /// Changes whenever someone writes one of the chosen items.
  package func fingerprint(of cluster: Cluster) -> String {
    let chosen = (cluster.status.observed?.defects ?? []).filter { $0.kind.isDrift || $0.digest != nil }.filter(
      includes)
    return cluster.uid.derived(chosen.map { "\($0.item) \($0.digest ?? "")" }.sorted().joined(separator: "\n")).text
  }

  func includes(_ defect: Defect) -> Bool { names.isEmpty || names.contains(where: defect.isNamed) }

  /// Adds the items that belong to the named ones.
  ///
  /// - Throws: unless each name stands for one item, which may be on several hosts.
  mutating func resolve(among defects: [Defect], in cluster: Cluster) throws {
    if let expecting, expecting != fingerprint(of: cluster) {
      throw EaselError(
        .conflict, .conflict, "files or objects of \(cluster.name) were changed since the plan was made",
        advice: "repeat the command, and read its new plan")
    }
    if isForced, names.isEmpty { throw EaselError(.usage, .usage, "--force needs --item") }
    for name in names {
      let matches = defects.filter { $0.isNamed(name) }
      guard Set(matches.map(\.subject)).count != 1 else { continue }
      let others = (matches.isEmpty ? defects : matches).map(\.item.shellWord)
      throw EaselError(
        .refused, .invalidArgument,
        matches.isEmpty
          ? "cluster \(cluster.name) has no such difference: \"\(name)\"" : "\"\(name)\" names several items",
        advice: others.isEmpty
          ? "see: \(easel: "diagnose \(cluster.name)")" : "choose among: \(others.prefix(20).joined(separator: ", "))")
    }
    let named = defects.filter(includes)
    names += defects.filter { !named.contains($0) && named.contains(where: $0.belongs) }.map(\.item)
  }
}

extension ClusterObservation.Defect {
  /// The host and the beginning of the path can be left out.
  fileprivate func isNamed(_ name: String) -> Bool {
    let rest = node.map { name.trimmingPrefix("\($0):") } ?? name[...]
    return name == item || rest == subject || !rest.isEmpty && item.hasSuffix("/\(rest)")
  }

  /// A certificate and its key, or a file and the one that has taken its place.
  fileprivate func belongs(to other: Defect) -> Bool {
    let isPair = subject.contains("/pki/") && subject.dropLast(4) == other.subject.dropLast(4)
    return node == other.node && (isPair || successor == other.subject || other.successor == subject)
  }

  func isAbout(_ other: Defect) -> Bool { item == other.item || belongs(to: other) }

  /// The mismatch that a repair would undo. A file that is missing or damaged returns with its last edit instead.
  package var mismatchAtRisk: Mismatch? { (kind == .missing || isDamaged == true) && !isProgram ? nil : mismatch }

  /// Why no repair undoes it; nil if one can.
  package var obstacleToRepair: String? { mismatchAtRisk.flatMap { $0.isReversible ? nil : $0.loss } }

  /// Why it cannot become part of the baseline; nil if it can.
  package func obstacleToAcceptance(in cluster: Cluster) -> String? {
    let raised = cluster.status.observed?.mismatches.compactMap(\.componentVersion).max()
    switch kind {
    case .nodeMark: return "labels and taints come from the cluster's definition"
    case .duplicateManifest: return "the kubelet could run either of the two manifests"
    case .networkSetting: return "the pod network needs it"
    case .missing, .lost:
      return isEssential && (successor == nil || isManifest) ? "the cluster cannot start without it" : nil
    default: break
    }
    if isDamaged == true, isEssential { return "the cluster cannot start with it" }
    if let unusable = cluster.status.observed?.defects(.unusable).first(where: isAbout) { return unusable.text }
    if subject == NodeSettings.encryptionFile, let detail {
      return "the definition asks for encrypted Secrets, and \(detail)"
    }
    if mismatch?.kind == .replacedEncryptionKey { return "the stored Secrets need the old key of that name" }
    let differing = cluster.status.observed?.defects(.keysDiffer) ?? []
    if mismatch != nil, differing.contains(where: { $0.subject.dropLast(4) == subject.dropLast(4) }) {
      return "the control planes must have the same keys first"
    }
    guard let version = kubernetesVersion else { return nil }
    if mismatch?.kind == .lowerVersion { return "Kubernetes cannot be downgraded" }
    if version.minor > KubernetesMinor.newest.number { return "this Easel does not know Kubernetes \(version)" }
    guard version > max(cluster.spec.kubernetesVersion, raised ?? cluster.spec.kubernetesVersion) else { return nil }
    return "a kubelet must not be newer than the control plane, so upgrade the cluster to \(version)"
  }
}

extension Intent {
  /// The same intent, refused if the differences are no longer those of this snapshot.
  package func expectingDifferences(of site: SiteSnapshot) -> Intent {
    guard case .run(let verb, let name, let machine, let arguments) = self,
      WorkflowCommand.of(verb)?.choosesItems == true,
      // A site before 1.0.0 observes no such revision, and does not know the argument.
      let cluster = site.clusters.first(named: name), cluster.status.observed?.lastRevision != nil
    else { return self }
    var choice = ItemChoice(arguments)
    choice.expecting = choice.fingerprint(of: cluster)
    return .run(verb, cluster: name, machine: machine, arguments: choice.arguments)
  }
}
