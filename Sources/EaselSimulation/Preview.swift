internal import EaselEngine
package import EaselModel
package import EaselPlans

/// Runs an intent against a copy of a site, in the simulated world, until its operation ends or waits.
package enum Preview {
  /// - Parameter tellsPlans: each task's plan comes along in full, which may be long.
  /// - Throws: what the door would throw for the intent itself: nothing is changed either way.
  package static func of(
    _ intent: Intent, as actor: Actor, in site: SiteSnapshot, content: ContentIndex? = nil, tellsPlans: Bool = false
  ) throws -> PlanPreview {
    var rehearsal = Rehearsal(of: site)
    return try of(intent, as: actor, after: &rehearsal, content: content, tellsPlans: tellsPlans)
  }

  /// Several intents, each on what those before it lead to.
  ///
  /// - Parameters:
  ///   - content: what an intent is checked against.
  ///   - placing: gives the error of the intent at an index its place, for example in a file.
  /// - Throws: what the door would throw for the first of them that it refuses.
  package static func of(
    _ intents: [Intent], as actor: Actor, in site: SiteSnapshot,
    content: (Intent) throws -> ContentIndex? = { _ in nil },
    tellsPlans: Bool = false, placing: (Int, EaselError) -> EaselError
  ) throws -> [PlanPreview] {
    var rehearsal = Rehearsal(of: site)
    return try intents.enumerated().map { index, intent in
      do {
        return try of(intent, as: actor, after: &rehearsal, content: try content(intent), tellsPlans: tellsPlans)
      } catch let error as EaselError { throw placing(index, error) }
    }
  }

  /// The same on what the intents before it lead to.
  package static func of(
    _ intent: Intent, as actor: Actor, after rehearsal: inout Rehearsal, content: ContentIndex? = nil,
    tellsPlans: Bool = false
  ) throws -> PlanPreview {
    guard case .addHost = intent else {
      let site = try rehearsal.site()
      let admitted = try Admission.admit(
        intent, as: actor, in: site, content: content, now: site.now, newUID: { rehearsal.newUID() })
      return try of(intent, admitted, in: site, after: &rehearsal, content: content, tellsPlans: tellsPlans)
    }
    // Adding a host touches nothing else. On a copy of the whole site, a file of many hosts would take quadratic time.
    let (admitted, empty) = try rehearsal.admitAlone(intent, as: actor)
    var alone = Rehearsal(of: empty)
    let plan = try of(intent, admitted, in: empty, after: &alone, content: content, tellsPlans: tellsPlans)
    rehearsal.add(try alone.site())
    return plan
  }

  private static func of(
    _ intent: Intent, _ admitted: Admitted, in site: SiteSnapshot, after rehearsal: inout Rehearsal,
    content: ContentIndex?,
    tellsPlans: Bool
  ) throws -> PlanPreview {
    guard let reference = admitted.submission.operation, isNew(intent),
      !site.operations.contains(where: { $0.uid == reference.uid })
    else {
      try rehearsal.take(admitted)
      return PlanPreview(
        summary: announcement(of: admitted), operation: nil,
        steps: [], permanent: takeOver(admitted, of: site), interruptions: [], obstacles: [], hosts: [],
        credentials: [], expectedSeconds: 0, completes: true, timing: [], losses: [], machines: [:])
    }
    let target = admitted.writes.of(Operation.self).first { $0.uid == reference.uid }?.spec.target.uid
    let copy = try self.copy(of: site, changing: target)
    try copy.store.write(epoch: nil) { writer in
      for host in admitted.releasedClaims { try writer.deleteClaim(host: host) }
      for claim in admitted.newClaims { try writer.insert(claim) }
      for (kind, uid) in admitted.deletes { try writer.delete(kind, uid: uid) }
      for var record in admitted.writes where record.kind != .task {
        // A plan shows the work of one operation, without the wait for its time.
        if var operation = record.as(Operation.self), !operation.status.phase.isFinal {
          guard operation.uid == reference.uid else { continue }
          operation.spec.approvedBy = operation.spec.actor
          record = Record(operation)
        }
        let known = try writer.record(record.kind, uid: record.uid)
        try writer.put(record, expecting: known?.version ?? 0)
      }
    }
    for host in admitted.writes.of(Host.self) { copy.world.ensureHost(host) }
    // A cluster that is taken over stands already.
    switch intent {
    case .adoptCluster:
      copy.world.mirror(try copy.snapshot())
      try copy.replaceLeader()
    case .adoptObjects: copy.world.mirror(try copy.snapshot())
    case .changeAddresses:
      // They respond at their new addresses.
      let hosts = try copy.snapshot().hosts
      for machine in site.machines {
        guard let host = machine.host.flatMap({ hosts.first($0.uid) }), host.spec.address != machine.address else {
          continue
        }
        copy.world.revive(host.uid)
      }
    default: break
    }
    let takeOver = takeOver(admitted, of: site)
    var operation = try copy.run(reference.name, limit: 7200)
    var obstacles = self.obstacles(of: operation)
    // What stands in the way is passed over where that may be, so that what would follow is told as well.
    for _ in 0..<8 where operation.status.phase == .stopped {
      guard try passOver(operation, copy) else { break }
      operation = try copy.run(reference.name, limit: 7200)
      obstacles += self.obstacles(of: operation).filter { !obstacles.contains($0) }
    }
    rehearsal.leads(to: copy)
    var plan = try describe(
      operation, copy, from: site, message: admitted.submission.message, obstacles: obstacles,
      content: content, tellsPlans: tellsPlans)
    plan.fetches = operation.spec.fetches ?? []
    plan.permanent = takeOver + plan.permanent
    let after = try copy.snapshot()
    (plan.layers, plan.nodes) = layers(operation, plan, from: site, to: after)
    plan.settings = settings(operation, in: after)
    if case .adoptCluster(let adoption) = intent { plan.sections = adoption.sections }
    plan.machineChanges = machineChanges(operation, from: site, to: after)
    describeRollout(operation, in: &plan, copy.handedOut, from: site, to: after)
    plan.permanent += replacements(operation, from: site, to: after) + lostVolumes(operation, from: site, to: after)
    plan.permanent += lostManagements(operation, in: site) + networkLimits(operation, in: after)
    let joining = plan.hosts.compactMap { site.hosts.first(named: $0) }.filter { $0.status.cluster == nil }
    let changed = after.clusters.first(operation.spec.target.uid)
    plan.downloads = addOnDownloads(plan, of: changed, in: after, content: content)
    var warnings: [String] = joining.flatMap { host -> [String] in
      [host.duplicateMachineID(among: site.hosts), leaseWarning(host, site.site)].compactMap(\.self)
        + HostNeeds(host.status.inventory).warnings(host: host.name)
    }
    warnings += layerWarnings(plan, of: changed, in: site, content: content)
    warnings += controllerWarnings(operation, from: site, to: after) + spareMachineWarnings(plan, operation, in: after)
    warnings += boxWarnings(plan, image: changed?.spec.image, in: site)
    warnings += site.clusters.first(operation.spec.target.uid).map { Diagnosis.hazards(of: $0, for: operation) } ?? []
    warnings += overwrittenObjects(operation, in: site) + versionWarnings(operation, in: after)
    warnings += redundancyWarnings(operation, in: after) + endpointWarnings(operation, from: site, to: after)
    plan.warnings = warnings.isEmpty ? nil : warnings
    return plan
  }

  private static func leaseWarning(_ host: Host, _ site: Site) -> String? {
    guard host.status.inventory?.leasedAddresses?.contains(host.spec.address) == true else { return nil }
    return "\(host.name): \(host.spec.address) is leased by DHCP; reserve it there, "
      + (site.spec.automation.followAddresses
        ? "as following a new address restarts the node"
        : "or let the site follow it: easel site set --follow-addresses on")
  }

  /// What new boxes lack of Trusted Boot, and which boxes have fallen back from the image before.
  private static func boxWarnings(_ plan: PlanPreview, image: OSImage.Reference?, in site: SiteSnapshot) -> [String] {
    guard let image else { return [] }
    let booted = Set(plan.steps.filter { $0.verb == .bootImage }.map(\.host))
    return plan.hosts.compactMap { site.hosts.first(named: $0) }.flatMap { host -> [String] in
      guard let box = host.appliance else { return [] }
      let isRetry = booted.contains(host.name) && box.failedVersions.contains(image.version)
      return
        ((isRetry ? ["it has fallen back from \(image) before"] : [])
        + (host.status.cluster == nil ? box.warnings : []))
        .map { "\(host.name): \($0)" }
    }
  }

  /// What the first operation of a restored site means for all hosts, and for operations that were under way in the backup.
  private static func takeOver(_ admitted: Admitted, of site: SiteSnapshot) -> [String] {
    guard admitted.submission.operation != nil, let sentence = site.site.takeOver else { return [] }
    let open = site.operations.filter { !$0.status.phase.isFinal }.map(\.name)
    return [sentence] + (open.isEmpty ? [] : ["operations from the backup continue: \(open.joined(separator: ", "))"])
  }

  /// What is left of a cluster that is deleted.
  private static func backupLeft(_ operation: Operation, _ site: SiteSnapshot) -> [String] {
    guard operation.spec.verb == .deleteCluster else { return [] }
    let name = operation.spec.target.name
    let newest = site.objects[Backup.self].filter { $0.spec.cluster == name }.min(by: Backup.isPreferred)
    guard let newest, newest.status.damage == nil else { return ["the site has no backup of \(name)"] }
    return ["the site keeps a copy of etcd and its keys: backup \(newest.name)"]
  }

  /// What an operation has stopped or waits at, each in a sentence.
  private static func obstacles(of operation: Operation) -> [String] {
    guard !operation.status.phase.isFinal else {
      return operation.status.phase == .succeeded ? [] : [operation.status.message]
    }
    let items = operation.status.steps.flatMap(\.items).filter { $0.state == .stopped || $0.state == .blocked }
    guard !items.isEmpty else { return [operation.status.message] }
    return items.map { item in
      let text = item.message.withoutSkipping
      return item.name == operation.spec.target.name || text.hasPrefix("host ") ? text : "\(item.name): \(text)"
    }
  }

  /// Skips what an operation has stopped at in the copy; false where it may not be skipped.
  private static func passOver(_ operation: Operation, _ copy: SimulatedSite) throws -> Bool {
    var hasSkipped = false
    for step in operation.status.steps where step.skippable {
      for item in step.items where item.state == .stopped {
        do {
          try copy.submit(.skip(operation: operation.name, step: step.name, item: item.name))
          hasSkipped = true
        } catch let error as EaselError where error.is(.notSkippable) { continue }
      }
    }
    return hasSkipped
  }

  private static func isNew(_ intent: Intent) -> Bool {
    switch intent {
    case .retry, .skip, .abort, .approve, .setMaintenance, .setHostKey, .setSiteKey, .setContent, .setDownloads,
      .setHistory,
      .setBackupInterval, .configureSite, .addAccount, .removeAccount, .addManagement,
      .removeManagement,
      .setKubeconfig:
      false
    default: true
    }
  }

  /// The part of the site that the engine needs, in a store of its own, on simulated hosts without faults.
  private static func copy(of site: SiteSnapshot, changing target: UID?) throws -> SimulatedSite {
    let store = MemoryStore()
    var simulated = site.site
    if simulated.spec.simulation == nil { simulated.spec.simulation = Site.Simulation() }
    simulated.spec.simulation?.faultRate = 0
    simulated.restoredFrom = nil
    try store.write(epoch: nil) { writer in
      try writer.put(simulated, expecting: 0)
      for object in site.profiles { try writer.put(object, expecting: 0) }
      for object in site.accounts { try writer.put(object, expecting: 0) }
      for object in site.objects[Backup.self] { try writer.put(object, expecting: 0) }
      for object in site.objects[VolumeBackup.self] where object.spec.cluster.uid == target {
        try writer.put(object, expecting: 0)
      }
      for object in site.hosts { try writer.put(object, expecting: 0) }
      for object in site.clusters { try writer.put(object, expecting: 0) }
      for object in site.machines { try writer.put(object, expecting: 0) }
      for object in site.operations where object.status.phase.isFinal {
        try writer.put(object, expecting: 0)
      }
      for claim in site.claims.values { try writer.insert(claim) }
    }
    var world = try SimulatedWorld(seed: simulated.spec.simulation?.seed ?? 1, now: site.now)
    world.tellsProgress = false
    world.mirror(site, target: target)
    let copy = try SimulatedSite(store: store, world: world, now: site.now)
    copy.keepsTranscript = false
    copy.remembersTasks = true
    copy.decidesTwice = false
    return copy
  }

  private static func describe(
    _ operation: Operation, _ copy: SimulatedSite, from site: SiteSnapshot, message: String, obstacles: [String],
    content: ContentIndex?, tellsPlans: Bool
  ) throws -> PlanPreview {
    let hosts = try copy.snapshot().hosts
    let tasks = copy.handedOut.filter { $0.spec.operation?.uid == operation.uid }
    let titles = Dictionary(
      operation.status.steps.flatMap { step in step.items.map { ("\(step.name)/\($0.name)", step.title) } },
      uniquingKeysWith: { first, _ in first })
    var planes = site.machines.filter { $0.spec.cluster.uid == operation.spec.target.uid && $0.isControlPlane }.count
    var interruptions: [String] = []
    var steps: [PlanPreview.Step] = []
    for (index, task) in tasks.enumerated() {
      let ended = copy.ended[task.uid] ?? copy.now
      let pause = interruption(task, planes: planes)
      if let pause { interruptions.append(pause.message) }
      if task.spec.context?.member.role == .controlPlane, task.spec.verb == .join || task.spec.verb == .initialize {
        planes += 1
      }
      if task.spec.verb == .removeEtcdMember { planes -= 1 }
      var place = task.spec.target.host?.name ?? PlanPreview.engineHost
      if case .kubernetes = task.spec.target { place = task.spec.item }
      // What is fetched first is there when the hosts' plans are made.
      let plan = TaskPlan(
        task, inventory: task.spec.target.host.flatMap { hosts.first($0.uid) }?.status.inventory,
        content: operation.spec.fetches == nil ? content : nil,
        addOnImages: task.spec.verb == .importImages ? content?.items.flatMap(\.images) ?? [] : [])
      steps.append(
        PlanPreview.Step(
          number: index + 1, host: place, item: task.spec.item,
          verb: task.spec.verb,
          title: task.spec.verb.words, reason: reason(task, titles), effect: task.spec.verb.type.effect,
          risk: task.spec.verb.type.risk(task, planes), interruptionSeconds: pause?.seconds,
          secrets: task.spec.secrets.map { String($0.split(separator: "/").last ?? "") },
          startsAfterSeconds: Int(task.metadata.createdAt.seconds(since: operation.spec.requestedAt)),
          lastsSeconds: Int(ended.seconds(since: task.metadata.createdAt)),
          inside: plan?.titles ?? [], text: tellsPlans ? plan?.text : nil,
          overwrites: (plan?.overwrittenFiles).flatMap { $0.isEmpty ? nil : $0 }))
    }
    let ended = operation.status.phase == .succeeded && obstacles.isEmpty
    // The copy's clock runs on while an operation is blocked.
    let seconds =
      operation.status.finishedAt.map { Int($0.seconds(since: operation.spec.requestedAt)) }
      ?? steps.map { $0.startsAfterSeconds + $0.lastsSeconds }.max() ?? 0
    let present = site.clusters.first(operation.spec.target.uid)
    let after = try copy.snapshot()
    let cluster = after.clusters.first(operation.spec.target.uid) ?? present
    // The change may import its profile, and the simulation has no applications.
    var known = site
    known.profiles = after.profiles
    return PlanPreview(
      summary: message, operation: operation.spec.verb, steps: steps,
      permanent: WorkflowIndex.permanent(operation, cluster, in: known) + backupLeft(operation, site),
      interruptions: interruptions, obstacles: obstacles,
      hosts: Set(tasks.compactMap(\.spec.target.host?.name)).sorted(by: NaturalOrder.precedes),
      credentials: credentials(for: steps, hosts: hosts),
      expectedSeconds: seconds,
      completes: ended, timing: operation.status.timing, losses: losses(steps, in: site),
      machines: Dictionary(
        (Array(site.machines) + Array(try copy.snapshot().machines)).compactMap { machine in
          machine.host.map { ($0.name, machine.name) }
        }, uniquingKeysWith: { _, new in new }))
  }

  /// What a change without an operation will do. Admission words its message for when it is done.
  private static func announcement(of admitted: Admitted) -> String {
    var message = admitted.submission.message
    if admitted.writes.isEmpty, admitted.deletes.isEmpty, !message.contains(" was ") { return message }
    let tenses = [" was ": " will be ", " is now ": " will be ", " now has": " will have", " are: ": " will be: "]
    // Only the first verb is Easel's own: a user's text may follow it.
    let verbs = tenses.compactMap { done, planned in message.firstRange(of: done).map { (range: $0, planned: planned) }
    }
    if let verb = verbs.min(by: { $0.range.lowerBound < $1.range.lowerBound }) {
      message.replaceSubrange(verb.range, with: verb.planned)
    }
    return "at once: \(message)"
  }

  /// The hosts that are reset with what a member has kept on them.
  private static func losses(_ steps: [PlanPreview.Step], in site: SiteSnapshot) -> [PlanPreview.Loss] {
    let members = Dictionary(
      site.machines.filter { $0.status.joinedAt != nil }.compactMap { machine in
        machine.host.map { ($0.name, machine.name) }
      }, uniquingKeysWith: { first, _ in first })
    var seen: Set<String> = []
    return steps.filter { $0.verb == .reset && seen.insert($0.host).inserted }.compactMap { step in
      members[step.host].map { PlanPreview.Loss(host: step.host, machine: $0) }
    }.sorted { NaturalOrder.precedes($0.host, $1.host) }
  }

  /// Where etcd or the API must pause, with the expected length.
  private static func interruption(_ task: DurableTask, planes: Int) -> (seconds: Int, message: String)? {
    isControlPlane(task) || task.spec.verb == .removeEtcdMember
      ? task.spec.verb.type.pause(task.spec.item, planes) : nil
  }

  private static func isControlPlane(_ task: DurableTask) -> Bool {
    task.spec.context?.member.role == .controlPlane
  }

  private static func reason(_ task: DurableTask, _ titles: [String: String]) -> String {
    titles.filter { $0.key.hasSuffix("/\(task.spec.item)") }
      .first { _, title in Self.steps[task.spec.step]?.contains(title) ?? false }?.value
      ?? Self.steps[task.spec.step]?.first ?? task.spec.step
  }

  /// The titles of the workflow steps that a stage may belong to.
  private static let steps: [String: [String]] = WorkflowIndex.titlesByStage
}
