package import EaselModel
package import EaselPlans

/// What an accepted intent writes; committed in one transaction by who submits.
package struct Admitted: Sendable {
  package var writes: [Record] = []
  package var deletes: [(kind: Kind, uid: UID)] = []
  /// Prefixes of the names of secrets that go.
  package var forgottenSecrets: [String] = []
  /// Secrets that were part of the intent, by name.
  package var newSecrets: [String: Secret] = [:]
  package var newClaims: [Claim] = []
  /// Hosts whose claims go, before new ones come.
  package var releasedClaims: [UID] = []
  /// Whoever leads gives way to an engine that reads all anew, claims too, and leads under a higher epoch than this; nil for no change.
  package var leastEpoch: Int64?
  package var events: [Event] = []
  /// For the audit log: what was asked for, in words; never a secret.
  package var auditVerb: String = ""
  package var auditObject: ObjectReference
  package var auditDetail: String = ""
  package var submission: Submission

  package init(auditObject: ObjectReference, submission: Submission) {
    (self.auditObject, self.submission) = (auditObject, submission)
  }

  /// What needs no operation; the message is also what the audit log says.
  static func nothing(_ object: ObjectReference, _ verb: String, _ message: String) -> Admitted {
    var admitted = Admitted(auditObject: object, submission: Submission(operation: nil, message: message))
    (admitted.auditVerb, admitted.auditDetail) = (verb, message)
    return admitted
  }
}

/// The rules at the door: whether an intent is accepted, and what it becomes. Pure.
package enum Admission {
  /// - Parameters:
  ///   - content: what can be staged; nil where there is none to check against, as on a simulated site.
  ///   - sealed: the masked variables and registry logins that get a value with the intent; nil where that is not known, as in a preview.
  ///   - isTaken: whether an ended operation has a name, where the site was read without them.
  ///   - newUID: gives a fresh identity at each call.
  /// - Throws: `EaselError`; nothing has changed then.
  package static func admit(
    _ intent: Intent, as actor: Actor, in site: SiteSnapshot, content: ContentIndex? = nil,
    sealed: Set<String>? = nil, now: Timestamp, isTaken: @escaping (String) -> Bool = { _ in false }, newUID: () -> UID
  ) throws -> Admitted {
    let logins = sealed?.filter { $0.hasSuffix(Cluster.Settings.Registry.loginSuffix) }
    let rules = IntentRules(
      site: site, actor: actor, content: content, sealed: sealed?.subtracting(logins ?? []), now: now, isTaken: isTaken,
      sealedLogins: logins)
    let admitted = try rules.interruptingHeld(for: intent) { try admit(intent, by: $0, newUID: newUID) }
    try rules.requireWorkflows(admitted)
    return admitted
  }

  private static func admit(_ intent: Intent, by rules: IntentRules, newUID: () -> UID) throws -> Admitted {
    switch intent {
    case .createCluster(let name, let spec, let labels):
      return try rules.create(name, spec, labels, clusterUID: newUID(), operationUID: newUID())
    case .changeCluster(let name, let spec, let expecting, let deleteData):
      return try rules.change(
        name, to: spec, expecting: expecting, deletingDataOf: deleteData, operationUID: newUID())
    case .removeMachine(let cluster, let machine):
      return try rules.remove(machine, from: cluster, operationUID: newUID())
    case .setLabels(let cluster, let labels, let expecting):
      return try rules.setLabels(of: cluster, labels, expecting: expecting)
    case .deleteCluster(let name): return try rules.delete(name, operationUID: newUID())
    case .run(let verb, let cluster, let machine, let arguments):
      return try rules.run(verb, on: cluster, about: machine, arguments, operationUID: newUID())
    case .addHost(let name, let spec, let labels):
      return try rules.add(host: name, spec, labels, hostUID: newUID(), operationUID: newUID())
    case .removeHost(let name, let force): return try rules.remove(host: name, force: force, operationUID: newUID())
    case .adoptCluster(let adoption): return try rules.adopt(adoption, operationUID: newUID(), newUID: newUID)
    case .adoptObjects(let adoption):
      return try rules.adopt(adoption, clusterUID: newUID(), operationUID: newUID())
    case .adoptHost(let name, let spec, let labels, let epoch):
      return try rules.adopt(
        host: name, spec, labels, ownerEpoch: epoch, hostUID: newUID(), operationUID: newUID())
    case .forgetCluster(let name): return try rules.forget(name, operationUID: newUID())
    case .setSiteKey(let host, let on): return try rules.setSiteKey(host, on)
    case .setMaintenance(let host, let on): return try rules.setMaintenance(host, on)
    case .setContent(let folder): return try rules.setContent(folder)
    case .setDownloads(let downloads): return try rules.setDownloads(downloads)
    case .setHistory(let operations, let days): return try rules.setHistory(operations, days)
    case .setBackupInterval(let hours): return try rules.setBackupInterval(hours: hours)
    case .configureSite(let spec, let expecting): return try rules.configureSite(spec, expecting: expecting)
    case .setHostKey(let host, let key): return try rules.setHostKey(host, key)
    case .changeAddresses(let specs): return try rules.changeAddresses(specs, operationUID: newUID())
    case .host(let action, let names): return try rules.hosts(names, action, operationUID: newUID())
    case .importProfile(let name, let spec): return try rules.importProfile(name, spec, uid: newUID())
    case .deleteProfile(let name): return try rules.deleteProfile(name)
    case .rollOut(let profile, let cluster, let after, let wave):
      return try rules.rollOut(profile, to: cluster, after: after, wave: wave, operationUID: newUID())
    case .addAccount(let name, let spec): return try rules.addAccount(name, spec, uid: newUID())
    case .removeAccount(let name): return try rules.removeAccount(name)
    case .addManagement(let name, let spec): return try rules.addManagement(name, spec, uid: newUID())
    case .removeManagement(let name): return try rules.removeManagement(name)
    case .setKubeconfig(let name): return try rules.setKubeconfig(of: name)
    case .retry(let operation, let step, let item): return try rules.retry(operation, step: step, item: item)
    case .skip(let operation, let step, let item): return try rules.skip(operation, step: step, item: item)
    case .abort(let operation): return try rules.abort(operation)
    case .scheduled(_, let schedule):
      return try rules.schedule(admit(intent.unscheduled, by: rules, newUID: newUID), at: schedule)
    case .approve(let operation): return try rules.approve(operation)
    }
  }
}

extension Admitted {
  /// Writes it with its audit record.
  package func commit(to writer: any StoreWriter, auditedAs actor: Actor, at time: Timestamp) throws {
    try commit(to: writer)
    try writer.append(
      AuditRecord(at: time, actor: actor.name, verb: auditVerb, object: auditObject, detail: auditDetail))
  }

  /// Writes all of it in the transaction of `writer`; the audit record is the caller's.
  ///
  /// A higher epoch ends whoever leads now: it is refused at its next commit.
  package func commit(to writer: any StoreWriter) throws {
    for host in releasedClaims { try writer.deleteClaim(host: host) }
    for claim in newClaims { try writer.insert(claim) }
    for record in writes { try writer.put(record, expecting: record.version) }
    for (kind, uid) in deletes { try writer.delete(kind, uid: uid) }
    for prefix in forgottenSecrets { try writer.deleteSecrets(prefix: prefix) }
    for (name, value) in newSecrets { try writer.setSecret(name, value, expiresAt: nil) }
    for event in events { try writer.append(event) }
    if let leastEpoch {
      let epoch = max(try writer.lease().epoch + 1, leastEpoch)
      try writer.setLease(Lease(epoch: epoch, holder: "", expiresAt: .zero))
    }
  }
}

/// The rules for intents, and what each of them looks at.
struct IntentRules {
  var site: SiteSnapshot
  let actor: Actor
  let content: ContentIndex?
  /// See `Admission.admit`.
  let sealed: Set<String>?
  let now: Timestamp
  /// See `Admission.admit`.
  var isTaken: (String) -> Bool = { _ in false }
  /// The names of the logins among the secrets; they are not in `sealed`.
  var sealedLogins: Set<String>?

  func cluster(_ name: String) throws -> Cluster {
    if let cluster = site.clusters.first(named: name) { return cluster }
    throw EaselError(
      .notFound, .unknownCluster, "there is no cluster \"\(name)\"",
      advice: site.clusters.isEmpty ? "create one first" : "there are: \(list(site.clusters.names))")
  }

  func host(_ name: String) throws -> Host {
    if let host = site.hosts.first(named: name) { return host }
    throw EaselError(
      .notFound, .unknownHost, "there is no host \"\(name)\"",
      advice: site.hosts.isEmpty ? "add one first" : "there are: \(list(site.hosts.names))")
  }

  func machine(_ name: String, of cluster: Cluster) throws -> Machine {
    let own = site.machines.of(cluster.uid)
    if let machine = own.first(where: { $0.name == name || $0.spec.nodeName == name }) { return machine }
    throw EaselError(
      .notFound, .unknownMachine, "cluster \(cluster.name) has no machine \"\(name)\"",
      advice: "there are: \(list(own.map(\.name)))")
  }

  func operation(_ name: String) throws -> Operation {
    if let operation = site.operations.first(named: name) { return operation }
    throw EaselError(.notFound, .unknownOperation, "there is no operation \"\(name)\"")
  }

  func list(_ names: [String]) -> String { abridged(names.sorted(by: NaturalOrder.precedes), limit: 8) }

  func running(on target: UID) -> Operation? {
    site.operations.active(on: target)
  }

  /// At most one operation changes a cluster, or a host, at a time.
  func requireIdle(_ target: ObjectReference) throws {
    if let operation = running(on: target.uid) { throw busy(target.name, operation) }
  }

  func busy(_ target: String, _ operation: Operation) -> EaselError {
    if operation.abortedAt != nil {
      return EaselError(
        .refused, .operationRunning, "operation \(operation.name) is being aborted",
        advice: operation.status.phase == .stopped ? operation.stoppedAdvice : "wait until it has ended")
    }
    if operation.heldAt == .schedule {
      return EaselError(
        .refused, .operationRunning,
        "operation \(operation.name) holds \(target) while it waits for its \(operation.spec.schedule?.rawValue ?? "time")",
        advice:
          "let it run now: \(easel: "approve \(operation.name)"); or abort it: \(easel: "abort \(operation.name)")")
    }
    let hasStopped = operation.status.phase == .stopped
    return EaselError(
      .refused, .operationRunning,
      hasStopped
        ? "operation \(operation.name) has stopped and still holds \(target)"
        : "operation \(operation.name) is still changing \(target)",
      advice: hasStopped ? operation.stoppedAdvice : "wait for it, or abort it: \(easel: "abort \(operation.name)")")
  }

  /// `create-edge-1`: what, whom, and a number that grows with each change of the same target.
  func operationName(_ word: String, _ target: String) -> String {
    var highest = 0
    for operation in site.operations where operation.spec.target.name == target {
      if let dash = operation.name.lastIndex(of: "-"),
        let number = Int(operation.name[operation.name.index(after: dash)...])
      {
        highest = max(highest, number)
      }
    }
    var name = ""
    repeat {
      highest += 1
      name = "\(word)-\(target)-\(highest)"
    } while site.operations.first(named: name) != nil || isTaken(name)
    return name
  }

  func makeOperation(
    _ verb: Operation.Verb, _ word: String, on target: ObjectReference, subjects: [ObjectReference] = [],
    generation: Int64, before: Cluster.Spec? = nil, uid: UID
  ) -> Operation {
    var operation = Operation(
      metadata: Metadata(name: operationName(word, target.name), uid: uid, createdAt: now),
      spec: Operation.Spec(
        verb: verb, target: target, subject: subjects.first, targetGeneration: generation, actor: actor.name,
        requestedAt: now, before: before))
    if subjects.count > 1 { operation.spec.subjects = subjects }
    return operation
  }

  /// A new operation.
  func accept(_ operation: Operation, _ verb: String, _ detail: String, writing: [Record]) -> Admitted {
    admit(
      operation, verb, detail, about: operation.spec.target, message: "\(detail) (operation \(operation.name))",
      writing: writing)
  }

  /// What the operator says about an operation that is there.
  func control(_ operation: Operation, _ verb: String, _ detail: String) -> Admitted {
    admit(operation, verb, detail, about: ObjectReference(operation), message: detail, writing: [])
  }

  private func admit(
    _ operation: Operation, _ verb: String, _ detail: String, about object: ObjectReference, message: String,
    writing: [Record]
  ) -> Admitted {
    var admitted = Admitted(
      auditObject: object, submission: Submission(operation: ObjectReference(operation), message: message))
    admitted.writes = writing + [Record(operation)]
    admitted.auditVerb = verb
    admitted.auditDetail = detail
    admitted.events = [
      Event(
        at: now, reason: "Requested", message: "\(actor.name) requested: \(detail)", object: operation.spec.target,
        operation: operation.name)
    ]
    return admitted
  }

  /// Throws all that is wrong as one error; nothing when nothing is.
  func throwAll(_ problems: [EaselError]) throws { if let all = EaselError.all(problems) { throw all } }

  func nothing(_ object: ObjectReference, _ verb: String, _ message: String) -> Admitted {
    .nothing(object, verb, message)
  }
}
