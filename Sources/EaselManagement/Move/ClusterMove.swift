import EaselKube
import EaselModel

/// Moves a cluster's Cluster API objects from one management cluster to another.
///
/// It can be killed at any moment: the same move continues, from any machine. Two rules hold all the time, because breaking them creates
/// or destroys machines: the cluster is never active on both sides, and never on a side that has only a part of its objects.
/// - Controllers act on what they saw a moment ago. So nothing is copied from the source before its controllers have acknowledged the
///   pause on every object, and nothing is deleted there before those of the target have.
/// - A paused controller puts finalizers back, but cannot on an object that is being deleted. So objects are deleted first, and then
///   lose their finalizers.
/// - The Cluster is created first and deleted last: a side without it has nothing of it.
/// - An object whose controller ignores the pause is created last and deleted first.
/// - Another run may have taken over while this one was suspended. So every step that cannot be undone depends on the journal, and
///   objects are deleted by their UIDs.
package struct ClusterMove: Sendable {
  /// For a controller that ignores the pause: to take in the other objects, or to finish a pass that it has begun.
  static let cacheDelay = Duration.seconds(2)

  package let name: String
  package let namespace: String
  package let source: ManagementCluster
  package let target: ManagementCluster
  /// Seconds for the controllers of a side to acknowledge the pause. After their API server has restarted they need up to a minute.
  package var patience = 300.0
  /// After this time, objects that no controller has acknowledged are changed to wake it.
  package var wakeDelay = Duration.seconds(2)
  /// Is told each step as it begins.
  package var report: @Sendable (String) -> Void = { _ in }

  /// - Parameter namespace: of the cluster, on both sides.
  package init(
    _ name: String, in namespace: String, from source: ManagementCluster, to target: ManagementCluster
  ) throws {
    guard source.uid != target.uid else {
      throw EaselError(
        .usage, .sameCluster, "\(source.name) and \(target.name) are the same management cluster",
        advice: "name another target")
    }
    (self.name, self.namespace, self.source, self.target) = (name, namespace, source, target)
  }

  /// Moves the cluster, or continues a move that was interrupted.
  ///
  /// - Throws: what prevents it, and where the cluster is active now.
  package func run() async throws {
    switch try await stage() {
    case .whole(let old):
      let (journal, objects) = try await copyAll(over: old)
      try await deleteAll(journal, objects)
      try await resume(journal)
    case .deleting(let journal):
      try await deleteAll(journal)
      try await resume(journal)
    case .deleted(let journal): try await resume(journal)
    case .moved: return report("\(name) is already on \(target.name)")
    }
    report("\(name) has moved to \(target.name)")
  }

  /// Ends an interrupted move: removes the copies and resumes the cluster on the source.
  ///
  /// - Throws: `NotAbortable` once the source has begun to lose objects.
  package func abort() async throws {
    guard case .whole(let old) = try await stage() else {
      throw EaselError(
        .refused, .notAbortable, "\(source.name) no longer has all objects of \(name), so the move can only continue",
        advice: "continue it without --abort")
    }
    guard let old else { throw EaselError(.notFound, .notMoving, "no move of \(name) was interrupted") }
    let journal = Journal(source: source.uid, target: target.uid)
    try await write(journal, over: old, on: source)
    try await giveBack(journal)
    report("\(name) is active on \(source.name)")
  }

  // MARK: The steps

  /// All steps that can be undone; when one fails, the source is given back.
  private func copyAll(over old: Journal?) async throws -> (Journal, ClusterObjects) {
    var objects = try await objects(on: source)
    if old == nil {
      try await check(objects)
      try await wait(for: objects.pausing, on: source, paused: false)
    }
    var journal = Journal(source: source.uid, target: target.uid)
    report("pausing \(name) on \(source.name)")
    try await write(journal, over: old, on: source)
    do {
      objects = try await settled(objects)
      try await removeCopies()
      try await check(objects)
      report("copying \(objects.own.count) objects to \(target.name)")
      let copies = try await copy(objects)
      report("waiting for the controllers of \(target.name)")
      async let fieldOwners: Void = copyFieldOwners(of: objects)
      try await wait(for: objects.pausing, on: target, paused: true)
      try await fieldOwners
      try await verify(copies, of: objects)
      let copying = journal
      journal.phase = .deleting
      journal.objects = objects.own.map(\.uid)
      try await write(journal, over: copying, on: source)
      return (journal, objects)
    } catch let error as EaselError {
      throw await givingBack(journal, after: error)
    }
  }

  /// Waits for the controllers of the source, and lists what they have left: also what they created in their last moment.
  private func settled(_ first: ClusterObjects) async throws -> ClusterObjects {
    report("waiting for the controllers of \(source.name)")
    var objects = first
    while true {
      try await wait(for: objects.pausing, on: source, paused: true)
      let next = try await self.objects(on: source)
      if next.uids.isSubset(of: objects.uids) { return next }
      objects = next
    }
  }

  /// The source has no Cluster any more, so the copy may be active.
  private func resume(_ journal: Journal) async throws {
    report("resuming \(name) on \(target.name)")
    try await write(nil, over: journal, on: target)
  }

  // MARK: Giving the source back

  private func giveBack(_ journal: Journal, removingCopies: Bool = true) async throws {
    // The copies of a run that has taken over are not removed.
    guard let cluster = try await cluster(on: source), try Journal(of: cluster) == journal else { throw takenOver }
    if removingCopies { try await removeCopies() }
    try await write(nil, over: journal, on: source)
  }

  private func givingBack(_ journal: Journal, after error: EaselError) async -> EaselError {
    var error = error
    // What a target that does not respond keeps is paused, and the next move removes it.
    let outcome: String
    do {
      try await giveBack(journal, removingCopies: !error.isPassing)
      outcome = "\(name) is active on \(source.name) as before"
    } catch let failure as EaselError where failure.code == takenOver.code {
      return takenOver
    } catch {
      outcome = "\(name) may still be paused: repeat the move to continue it, or add --abort to end it"
    }
    error.remedy = "\(error.remedy)\(error.advice.isEmpty ? "" : "; ")\(outcome)"
    return error
  }
}
