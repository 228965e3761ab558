internal import EaselModel
internal import EaselPlans

/// The intent that starts a workflow by its `WorkflowCommand`.
extension IntentRules {
  func run(
    _ verb: Operation.Verb, on name: String, about machineName: String?, _ arguments: [String: String],
    operationUID: UID
  ) throws -> Admitted {
    guard let command = WorkflowCommand.of(verb), (command.subject == .cluster) == (machineName == nil) else {
      throw EaselError(.usage, .unknownWorkflow, "this build cannot \(verb.words)")
    }
    let known = try cluster(name)
    try requireOwned(known)
    let volume = command.subject == .volume ? try site.volume(named: machineName ?? "", of: known) : nil
    let machine = volume == nil ? try machineName.map { try self.machine($0, of: known) } : nil
    let flags = Set(command.flags.map(\.name).filter { arguments[$0] == "true" })
    if let machine { try requireOwned(machine) }
    let superseded = try requireTurn(of: verb, on: known)
    if let machine, command.subject == .node, machine.status.joinedAt == nil {
      throw EaselError(
        .refused, .notJoined, "machine \(machine.name) has not joined cluster \(name), so it has no node")
    }
    if machine == nil, known.status.initializedAt == nil {
      throw EaselError(
        .refused, .notRunning, "cluster \(name) was never created completely", advice: "delete it and create it again")
    }
    if verb == .checkCluster { try known.requireCheckPods() }
    if verb == .patchCluster { try requireSomethingToPatch(in: known) }
    var cluster = try Platforms.of(known).admission.prepare(verb, on: known, about: machine, self)
    let workflow = Platforms.of(known).workflow(verb)
    if let workflow, workflow.command == nil, let key = arguments.keys.min() {
      throw EaselError(
        .refused, .notApplicable, "--\(key) does not apply in \(known.spec.mode.words) mode", advice: "leave it out")
    }
    var resolved: [String: ObjectReference] = [:]
    let choice = ItemChoice(arguments)
    for (key, value) in arguments.sorted(by: { $0.key < $1.key })
    where !flags.contains(key) && !(command.choosesItems && ItemChoice.keys.contains(key)) {
      resolved[key] = try resolve(key, value, of: command, in: cluster, acceptsAny: workflow?.admit != nil)
    }
    var repair: Operation.Repair?
    var writes = superseded
    if let admit = workflow?.admit {
      var request = RepairRequest(rules: self, cluster: cluster, machine: machine, arguments: resolved)
      request.choice = choice
      request.volume = volume?.status
      request.flags = flags
      try admit(&request)
      (cluster, resolved, repair) = (request.changedCluster, request.arguments, request.repair)
      writes += request.writes
    }
    let word = command.path[0]
    let subject = machine.map { ObjectReference($0) } ?? volume.map { ObjectReference($0) }
    var operation = makeOperation(
      verb, word, on: ObjectReference(cluster), subjects: subject.map { [$0] } ?? [],
      generation: cluster.metadata.generation, before: known.spec, uid: operationUID)
    var detail = subject != nil || command.path.last == "cluster" ? operation.title : "\(verb.words) of cluster \(name)"
    for (key, value) in resolved.sorted(by: { $0.key < $1.key }) { detail += " \(key) \(value.name)" }
    detail += flags.sorted().map { " --\($0)" }.joined()
    operation.spec.fetches = fetches(for: operation.spec.verb, repair, in: cluster)
    operation.spec.arguments = resolved.isEmpty ? nil : resolved
    operation.spec.repair = repair?.superseding(superseded)
    var admitted = accept(
      operation, word, detail + choice.options, writing: writes + (cluster == known ? [] : [Record(cluster)]))
    // With --yes, nobody has read the plan.
    if let untouched = repair?.untouched, choice.names.isEmpty {
      admitted.submission.message +=
        "; left out: \(untouched[0])" + (untouched.count > 1 ? "; and \(untouched.count - 1) more" : "")
    }
    return admitted
  }

  /// restic for volumes, and Kubernetes for the new hosts of a restore, as a restored site has no content. Where nothing may be
  /// downloaded, the task that lacks a file says so.
  private func fetches(for verb: Operation.Verb, _ repair: Operation.Repair?, in cluster: Cluster) -> [String]? {
    guard let content, cluster.spec.has(.hosts), site.site.spec.simulation == nil, site.site.spec.downloads != .forbid
    else { return nil }
    let needed = architectures(for: cluster.spec, cluster, repair: repair)
    let version = cluster.spec.kubernetesVersion
    let lacking = needed.affected(by: verb == .restoreCluster && repair?.hosts.isEmpty == false).filter {
      [.restoreCluster, .replaceMachine].contains(verb)
        && !content.missing(for: version, role: $0.role, arch: $0.name).isEmpty
    }
    var items = lacking.map { FetchItem("\(version)", arch: $0.name) }
    let saves = verb == .backupCluster && !cluster.volumesToSave(at: site.site).isEmpty
    if saves || repair?.volumes?.contains(where: \.bringsData) == true {
      // A version comes with restic.
      items += needed.map(\.name).filter { content.restic(arch: $0) == nil && !lacking.map(\.name).contains($0) }
        .map { FetchItem("restic", arch: $0) }
    }
    return items.isEmpty ? nil : items.map(\.description)
  }

  private func resolve(
    _ key: String, _ value: String, of command: WorkflowCommand, in cluster: Cluster, acceptsAny: Bool
  ) throws
    -> ObjectReference
  {
    guard let argument = command.arguments.first(where: { $0.name == key }) else {
      throw EaselError(.usage, .unknownArgument, "\(command.verb.words) has no option --\(key)")
    }
    if acceptsAny {
      if let object = site.objects.objects(of: argument.kind).first(where: { $0.name == value }) {
        return ObjectReference(object)
      }
      let word = argument.kind.rawValue.lowercased()
      throw EaselError(
        .notFound, reported: "Unknown\(argument.kind)", "there is no \(word) \"\(value)\"",
        advice: "list them with: \(easel: "get \(word)s")")
    }
    let choices = argument.choices(cluster, site)
    if let choice = choices.first(where: { $0.name == value }) { return choice }
    throw EaselError(
      .refused, .invalidArgument, "--\(key) cannot be \"\(value)\" for cluster \(cluster.name)",
      advice: choices.isEmpty ? "leave it out" : "choose one of: \(list(choices.map(\.name)))")
  }
}
