import EaselKube
import EaselModel

/// What a move would do.
package struct MovePlan: Sendable {
  /// What is done, in one sentence.
  package var summary: String
  /// Whether it continues a move, so that the source is paused.
  package var isInterrupted = false
  /// Kind and name of what is moved, owners first.
  package var objects: [(kind: String, name: String)] = []
  /// What others use too: copied where it is missing, and kept.
  package var shared: [(kind: String, name: String)] = []
  /// Why the cluster cannot be moved; nil if it can.
  package var refusal: EaselError?
}

extension ClusterMove {
  /// Reads both sides and changes nothing.
  package func plan() async throws -> MovePlan {
    func names(_ waves: [[KubeObject]]) -> [(kind: String, name: String)] {
      waves.flatMap { $0.map { ($0.kind.name, $0.name) } }
    }
    switch try await stage() {
    case .whole(let journal):
      let objects = try await objects(on: source)
      var plan = MovePlan(
        summary: (journal == nil ? "move" : "continue the interrupted move of")
          + " \(name) from \(source.name) to \(target.name): \(objects.own.count) objects")
      plan.isInterrupted = journal != nil
      (plan.objects, plan.shared) = (names(objects.waves), names(objects.shared))
      do { try await check(objects) } catch let error as EaselError { plan.refusal = error }
      return plan
    case .deleting:
      var plan = MovePlan(summary: "finish the interrupted move of \(name): delete what is left on \(source.name)")
      plan.objects = names(try await objects(on: source).waves)
      return plan
    case .deleted: return MovePlan(summary: "finish the interrupted move of \(name): resume it on \(target.name)")
    case .moved: return MovePlan(summary: "nothing: \(name) is already on \(target.name)")
    }
  }

  /// - Throws: every reason why the cluster cannot travel, together.
  func check(_ objects: ClusterObjects) async throws {
    var problems = try objects.problems(on: source.name)
    let kinds = Set((objects.own + objects.shared.joined()).map(\.kind)).filter { $0.apiVersion.contains("/") }
    let missing = kinds.filter { kind in !target.kinds.contains { $0.serves(kind) } }
    for kind in missing.sorted(by: { $0.name < $1.name }) {
      problems.append(
        EaselError(
          .refused, .kindMissing, "\(target.name) has no \(kind) of \(kind.apiVersion)",
          advice: "install the same provider there, at least in the same version"))
    }
    problems += try await taken(objects.own, except: missing)
    if let error = EaselError.all(problems) { throw error }
  }

  /// The names that exist on the target and belong to something else.
  private func taken(_ objects: [KubeObject], except missing: Set<KubeKind>) async throws -> [EaselError] {
    func problem(_ object: KubeObject) -> EaselError {
      EaselError(
        .refused, .nameTaken, "\(target.name) has another \(object)",
        advice: "a move overwrites nothing: delete or rename it")
    }
    if let copy = try await cluster(on: target) {
      // Copies of an interrupted run are removed before new ones are created.
      let journal = try Journal(of: copy)
      return journal?.phase == .copying && journal?.isBetween(source, target) == true ? [] : [problem(copy)]
    }
    return try await existing(objects.filter { !missing.contains($0.kind) }).map(problem)
  }

  /// Those whose names exist on the target.
  func existing(_ objects: [KubeObject]) async throws -> [KubeObject] {
    let found = try await inParallel(Array(Set(objects.map(\.kind)))) {
      try await target.client.list($0, in: namespace).objects.map(\.description)
    }
    let names = Set(found.joined())
    return objects.filter { names.contains($0.description) }
  }
}

extension ClusterObjects {
  /// What the objects themselves say against a move.
  func problems(on side: String) throws -> [EaselError] {
    var problems: [EaselError] = []
    func refuse(_ code: ErrorCode, _ message: String, _ advice: Advice) {
      problems.append(EaselError(.refused, code, message, advice: advice))
    }
    let status = cluster.status
    let isInitialized =
      status.initialization.controlPlaneInitialized == true
      || status.conditions.array?.contains { $0.type == "ControlPlaneInitialized" && $0.status == "True" } == true
    if !isInitialized {
      refuse(.notInitialized, "\(cluster) has no control plane yet", "wait until its first control plane runs")
    } else if cluster.pausedCondition == nil {
      refuse(
        .noAcknowledgement, "the controllers of \(side) do not tell when they have paused",
        "upgrade Cluster API there to 1.9 or later")
    }
    if cluster.spec.paused == true, try Journal(of: cluster) == nil {
      refuse(
        .paused, "\(cluster) was paused by someone else",
        "after an interrupted clusterctl move, find out first which side has all objects; then set spec.paused to false"
      )
    }
    if own.count > Journal.mostObjects {
      refuse(.tooManyObjects, "\(cluster) has \(own.count) objects", "at most \(Journal.mostObjects) can be moved")
    }
    let known = uids.union(shared.joined().map(\.uid))
    for object in own {
      if object.isBeingDeleted {
        refuse(.beingDeleted, "\(object) is being deleted on \(side)", "wait until it is gone")
      }
      for owner in object.owners where !known.contains(owner.uid.string ?? "") {
        let owner = "\(owner.kind.string ?? "") \(owner.name.string ?? "")"
        refuse(
          .foreignOwner, "\(object) belongs to \(owner), which cannot be moved",
          "remove the owner reference, or label the owner's definition for clusterctl")
      }
    }
    return problems
  }
}
